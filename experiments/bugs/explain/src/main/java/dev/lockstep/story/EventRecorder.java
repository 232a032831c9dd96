package dev.lockstep.story;

import com.google.common.math.IntMath;
import dev.lockstep.check.ViolationFacts;
import dev.lockstep.host.DropReason;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.LoggedException;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ConnectionNotice;
import dev.lockstep.protocol.PeerConnection;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Records the most recent dispatched events of a run, the protocol events emitted during them, and notable earlier
 * events. Memory use is bounded by the capacity, regardless of the length of the run.
 */
final class EventRecorder implements DispatchListener, Observer, TriggerListener {

    private static final int MAX_LOSSES = 20_000;
    private static final int MAX_DEPARTURES = 20_000;

    /** The number of events retained after the time of a violation that is detected later. */
    static final int EVENTS_AFTER_FOCUS = 200;

    private final int capacity;
    private final RingBuffer<Dispatch> dispatches;
    private final RingBuffer<ObservedEvent> observedEvents;
    private final RingBuffer<Loss> losses = new RingBuffer<>(MAX_LOSSES);
    private final RingBuffer<EventGraph.Transmission> departures = new RingBuffer<>(MAX_DEPARTURES);
    private final RingBuffer<Held> held = new RingBuffer<>(MAX_DEPARTURES);
    private final RingBuffer<DepartureTimes.Departure> departureTimes;
    private final RingBuffer<Long> syncs;
    private final TreeSet<Long> crashesAndRestarts = new TreeSet<>();
    private final LibraryLog log;
    private final NotableEvents notables;
    private final DeviationLog deviations = new DeviationLog();
    private final WaitLog waits = new WaitLog();
    private final List<RoleChange> roleChanges = new ArrayList<>();
    private final TreeMap<String, Integer> holders = new TreeMap<>();

    private Roles roles = Roles.NONE;
    private long event;
    private long observedCount;
    private @Nullable OperationLog operations;
    private long focusNanos = Long.MAX_VALUE;
    private int afterFocus;
    private boolean isStopped;

    /** A lost message. */
    record Loss(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {

        String name() {
            return message.kindName();
        }
    }

    /** A message that an in-order link began to hold for retransmission, after the given event. */
    record Held(long event, long sentNanos, int from, int to, Message message) {}

    /**
     * A change in the holder of a role.
     *
     * @param node the new holder, or -1 if there is none
     */
    record RoleChange(long event, long timeNanos, String role, int node) {}

    /**
     * Creates an empty recorder.
     *
     * @param capacity the maximum number of events to retain
     */
    EventRecorder(int capacity, NotableEvents notables) {
        this.capacity = capacity;
        this.dispatches = new RingBuffer<>(capacity);
        this.observedEvents = new RingBuffer<>(capacity);
        // each retained event may handle a message, and others are lost or still on their way
        this.departureTimes = new RingBuffer<>(IntMath.saturatedAdd(capacity, MAX_LOSSES + MAX_DEPARTURES));
        this.syncs = new RingBuffer<>(capacity);
        this.log = new LibraryLog(capacity);
        this.notables = notables;
    }

    /** Attaches to a run, whose role tracker must observe each event before this recorder does. */
    void follow(Run run) {
        roles = run.roles();
        run.listen(this);
        run.listenToDeviations(deviations);
    }

    /**
     * Prepares for a violation that is detected only at the end of the run. Once the buffer is full, later events do
     * not displace those that led to the violation.
     *
     * @param expected the known facts of the violation
     */
    void focusOn(Scenario scenario, ViolationFacts expected) {
        focusNanos = Objects.requireNonNullElse(expected.occurredNanos(), Long.MAX_VALUE);
        if (scenario.checksLinearizability()) {
            operations = new OperationLog(capacity, expected.keys(), focusNanos);
        }
    }

    /** Returns the recorded operations on a key; none if linearizability is not checked. */
    List<LoggedOperation> operationsOn(String key) {
        return operations == null ? List.of() : operations.on(key);
    }

    @Override
    public void dispatched(Dispatch dispatch) {
        event = dispatch.event();
        waits.add(dispatch);
        isStopped |= dispatch.timeNanos() > focusNanos && ++afterFocus > EVENTS_AFTER_FOCUS && event > capacity;
        if (isStopped) {
            deviations.stop();
        } else {
            dispatches.add(dispatch);
            deviations.dispatched(dispatch);
        }
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent payload) {
        if (payload instanceof LogLine line) {
            log.add(event, timeNanos, node, line, !isStopped);
            // a whole server announces its role in its log
            if (!isStopped) {
                addRoleChanges(timeNanos);
            }
            return;
        } else if (payload instanceof LoggedException
                || payload instanceof ConnectionNotice.Subscribed
                || payload instanceof PeerConnection) {
            return;
        }
        // the kernel announces a start just before it counts that event
        long number = payload instanceof NodeLifecycle.Started ? event + 1 : event;
        ObservedEvent observed = new ObservedEvent(++observedCount, number, timeNanos, node, payload);
        waits.add(observed);
        if (operations != null) {
            operations.add(observed);
        }
        if (isStopped) {
            return;
        }
        observedEvents.add(observed);
        deviations.observe(timeNanos, node, payload);
        if (isCrashOrRestart(payload)) {
            crashesAndRestarts.add(observed.number());
        }
        notables.add(observed);
        addRoleChanges(timeNanos);
    }

    private void addRoleChanges(long timeNanos) {
        for (String role : roles.names()) {
            int holder = roles.nodeIn(role);
            Integer before = holders.put(role, holder);
            if (before == null ? holder >= 0 : before != holder) {
                roleChanges.add(new RoleChange(event, timeNanos, role, holder));
            }
        }
    }

    @Override
    public void lost(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {
        Loss loss = new Loss(sentNanos, from, to, message, reason, cause);
        waits.add(loss);
        if (!isStopped) {
            losses.add(loss);
            departureTimes.add(new DepartureTimes.Departure(cause, to, message, sentNanos));
        }
    }

    @Override
    public void held(long sentNanos, int from, int to, Message message) {
        waits.held(sentNanos, from, to, message.kindName());
        if (!isStopped) {
            held.add(new Held(event, sentNanos, from, to, message));
        }
    }

    @Override
    public void sent(long sentNanos, long arrivesNanos, int from, int to, Message message, long cause) {
        waits.sent(sentNanos, from, to, message.kindName());
        if (!isStopped) {
            departures.add(new EventGraph.Transmission(cause, from, to, message, arrivesNanos, 0, null));
            departureTimes.add(new DepartureTimes.Departure(cause, to, message, sentNanos));
        }
    }

    @Override
    public void reached(TriggerPoint point, String type, Object subject, int node, int peer, long timeNanos) {
        if (point == TriggerPoint.SYNC && type.equals("sync") && !isStopped) {
            syncs.add(event);
        }
    }

    static boolean isCrashOrRestart(ProtocolEvent event) {
        return event instanceof NodeLifecycle.Crashed
                || (event instanceof NodeLifecycle.Started started && started.restart());
    }

    /** Returns a number that two events have in common only if no node crashed or restarted between them. */
    long periodOf(ObservedEvent observed) {
        return Objects.requireNonNullElse(crashesAndRestarts.floor(observed.number()), 0L);
    }

    /** Returns the recent events in which a node started a sync without waiting for it, in order. */
    List<Long> syncs() {
        return syncs.inOrder();
    }

    List<Held> held() {
        return held.inOrder();
    }

    /** Returns the most recent messages that the network accepted for delivery, oldest first. */
    List<EventGraph.Transmission> departures() {
        return departures.inOrder();
    }

    DepartureTimes departureTimes() {
        return new DepartureTimes(departureTimes.inOrder());
    }

    /** Returns the latest activity of each node. */
    WaitLog waits() {
        return waits;
    }

    /** Frees the memory of the recorded events. */
    void clear() {
        dispatches.clear();
        observedEvents.clear();
        departureTimes.clear();
        log.clear();
    }

    DeviationLog deviations() {
        return deviations;
    }

    LibraryLog log() {
        return log;
    }

    /** Returns the recently lost messages, oldest first. */
    List<Loss> losses() {
        return losses.inOrder();
    }

    /** Returns the number of the event that is being dispatched. */
    long event() {
        return event;
    }

    /** Returns the most recent dispatched events, oldest first. */
    List<Dispatch> dispatches() {
        return dispatches.inOrder();
    }

    /** Returns the most recent protocol events, oldest first. */
    List<ObservedEvent> observedEvents() {
        return observedEvents.inOrder();
    }

    NotableEvents notables() {
        return notables;
    }

    /** Returns all role changes in chronological order. */
    List<RoleChange> roleChanges() {
        return roleChanges;
    }
}
