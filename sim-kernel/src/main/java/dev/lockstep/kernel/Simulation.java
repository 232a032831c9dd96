package dev.lockstep.kernel;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.SyncedData;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.machine.SimulatedStorage;
import dev.lockstep.machine.Traffic;
import dev.lockstep.machine.TrafficCounter;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.trace.DispatchListener;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs nodes in virtual time, on the calling thread. What happens is a function of the seed, the nodes that were added,
 * the network, and the actions that were scheduled: the same again gives the same {@link #fingerprint()}.
 *
 * <p>Nodes are added with {@link #addNode}; then {@link #run}, {@link #runUntil} or {@link #step} dispatch events in the
 * order of (time, sequence). A broken invariant surfaces from these as an {@link InvariantViolation} that says where in
 * the run it happened, also if a node caught it on its way; the simulation cannot go on after that, nor after any other
 * exception, which leaves an event half done.
 *
 * <p>What nodes hold outside the heap is freed when the run ends. A caller that abandons it earlier calls {@link #close}.
 */
public final class Simulation implements Host, AutoCloseable {

    private final long seed;
    private final long eventLimit;
    private final long timeLimitNanos;
    private final long watchdogNanos;
    private final SharedState shared;
    private final NodeTable nodes;
    private final Position position;
    private final EventLoop loop;

    /** The partition of the global actions; the only one unless the simulation is partitioned. */
    private final Partition control;

    private @Nullable StopReason stopReason;
    private @Nullable TriggerPoints points;

    /** Whether an event is being dispatched; stays so if that ended in an exception. */
    private boolean dispatching;

    Simulation(SimulationBuilder builder) {
        seed = builder.seed;
        eventLimit = builder.eventLimit;
        timeLimitNanos = builder.timeLimitNanos;
        watchdogNanos = builder.watchdogNanos;
        shared = new SharedState(builder);
        nodes = shared.nodes;
        position = shared.position;
        Partitioning partitioning = builder.partitioning;
        if (partitioning != null && watchdogNanos < Long.MAX_VALUE) {
            throw new IllegalArgumentException("a partitioned simulation must not have a watchdog");
        }
        loop = partitioning == null
                ? new Partition(builder, shared, builder.network, builder.checkpointEvery)
                : new Partitions(builder, partitioning, shared);
        control = loop.all().get(0);
        control.control(this, loop);
    }

    /** Starts to describe a simulation. */
    public static SimulationBuilder builder() {
        return new SimulationBuilder();
    }

    /** Adds a node that costs nothing and has an instant disk; it boots now. Returns its id. */
    public int addNode(NodeFactory factory) {
        return addNode(factory, CostModel.FREE, DiskModel.INSTANT);
    }

    /** Adds a node; it boots now. Returns its id: nodes are numbered from 0. */
    public int addNode(NodeFactory factory, CostModel costs, DiskModel disk) {
        int node = nodes.add(factory, costs, disk);
        loop.enter(node).adopt(node);
        control.agenda.add(position.nowNanos, Agenda.START, node);
        return node;
    }

    /**
     * Dispatches events until the run ends. At its end the invariants that speak of the end are checked.
     *
     * @throws InvariantViolation if an invariant does not hold
     * @throws IllegalStateException if the run is under way, or was ended by an exception
     */
    public StopReason run() {
        dispatchUntil(timeLimitNanos);
        StopReason reason = endedAt(loop.nextNanos());
        // where nothing is left to happen, all stays as it is until the time limit
        boolean isAsAtLimit = reason == StopReason.IDLE && timeLimitNanos < SimulationBuilder.NO_TIME_LIMIT;
        control.observers.finish(isAsAtLimit ? timeLimitNanos : position.nowNanos);
        return reason;
    }

    /**
     * Dispatches the events up to and including this time, unless the run ends before. Afterwards it is that time.
     *
     * @throws IllegalArgumentException if the time has passed
     * @throws InvariantViolation if an invariant does not hold
     * @throws IllegalStateException if the run is under way, or was ended by an exception
     */
    public void runUntil(long timeNanos) {
        position.requireNotPast(timeNanos);
        long until = Math.min(timeNanos, timeLimitNanos);
        dispatchUntil(until);
        long next = loop.nextNanos();
        if (next <= until) {
            endedAt(next);
        } else if (stopReason == null) {
            position.nowNanos = until;
        }
    }

    /**
     * Dispatches the next event; an action together with what it makes nodes do at once. Returns false if the run has
     * ended and nothing was dispatched.
     *
     * @throws InvariantViolation if an invariant does not hold
     * @throws IllegalStateException if the run is under way, or was ended by an exception
     */
    public boolean step() {
        long before = position.events;
        beginDispatching();
        boolean more = true;
        while (more && position.events == before) {
            more = advance(timeLimitNanos);
        }
        dispatching = false;
        if (!more) {
            endedAt(loop.nextNanos());
        }
        return more;
    }

    /**
     * Dispatches the next event if it is due by this time. Otherwise it is that time afterwards, and the result is false.
     * Unlike {@link #step()}, it does not end a run that has no events left, because the caller may add some.
     */
    @Internal
    public boolean stepUntil(long timeNanos) {
        position.requireNotPast(timeNanos);
        beginDispatching();
        boolean dispatched = advance(timeNanos);
        dispatching = false;
        if (!dispatched) {
            runUntil(timeNanos);
        }
        return dispatched;
    }

    /** Dispatches an action now, before other events of this instant. */
    @Internal
    public void perform(HostAction action) {
        beginDispatching();
        try {
            control.perform(action);
            performFollowUps();
        } catch (Throwable failure) {
            close();
            throw failure;
        }
        dispatching = false;
    }

    /**
     * Offers each message that arrives from another node to an interceptor. If that returns true, it has taken the message
     * over, and delivers or drops it when it wants.
     */
    @Internal
    public void intercept(Predicate<Arrival> interceptor) {
        for (Partition partition : loop.all()) {
            partition.processor.intercept(
                    entry -> interceptor.test(new Arrival(entry, partition.slab, partition.processor, this::nowNanos)));
        }
    }

    /** The storage of a node, whether it is up or down. */
    @Internal
    public Storage storage(int node) {
        nodes.require(node);
        return loop.of(node).callback.storageOf(node);
    }

    /** Ends the run after the current event. */
    public void stop() {
        stopReason = StopReason.STOPPED;
    }

    /** Frees what nodes hold outside the heap, such as threads. The run cannot continue afterwards, but can be inspected. */
    @Override
    public void close() {
        dispatching |= stopReason == null;
        loop.all().forEach(partition -> partition.callback.exitActions().runAll());
    }

    /** Whether a running node holds something outside the heap. */
    @Internal
    public boolean hasExitActions() {
        return loop.all().stream()
                .anyMatch(partition -> !partition.callback.exitActions().isEmpty());
    }

    /** Whether a node has declared that only the same JDK reproduces the run. */
    @Internal
    public boolean dependsOnJdk() {
        return loop.all().stream().anyMatch(partition -> partition.callback.isJdkDependent());
    }

    /** Why the run ended, or null if it has not. */
    public @Nullable StopReason stopReason() {
        return stopReason;
    }

    /** The chained hash of all events dispatched so far, message content included. */
    public long fingerprint() {
        return loop.fingerprint();
    }

    /** What the invariants have observed so far. */
    @Internal
    public CheckActivity checkActivity() {
        return new CheckActivity() {
            @Override
            public long deliveredTo(Invariant invariant) {
                return loop.all().stream()
                        .mapToLong(partition -> partition.observers.deliveredTo(invariant))
                        .sum();
            }

            @Override
            public boolean hasThrown(Invariant invariant) {
                return loop.all().stream().anyMatch(partition -> partition.observers.hasThrown(invariant));
            }
        };
    }

    /** Number of events dispatched so far: boots, messages handled, timers expired, actions. */
    public long events() {
        return position.events;
    }

    /** The node whose callback runs now, or -1; for a watch on another thread. */
    @Internal
    public int runningNode() {
        Callback callback = loop.current().callback;
        return callback.isRunning() ? callback.id() : -1;
    }

    /** A callback in progress: its node, and the number of its event. */
    @Internal
    public record Running(int node, long event) {}

    /** The callback that a dispatching thread is in, or null; for a watch on another thread. */
    @Internal
    public @Nullable Running runningOn(Object thread) {
        for (Partition partition : loop.all()) {
            Object ahead = partition.thread();
            int node = partition.callback.id();
            if (node >= 0 && (ahead == null || ahead.equals(thread))) {
                return new Running(node, partition.callback.eventNumber());
            }
        }
        return null;
    }

    /** Prepares to advance on several threads. All nodes must have been added. */
    @Internal
    public RunAhead runAhead(RunAhead.Workers workers) {
        if (loop instanceof Partitions) {
            nodes.allocateAll();
        }
        return new RunAhead(this, loop, shared, eventLimit, workers);
    }

    /**
     * Ends the run with this violation as soon as the callback that runs now gives control back, whatever it throws or returns.
     * For a watch on another thread.
     */
    @Internal
    public void giveUp(InvariantViolation violation) {
        shared.breach.keep(control.observers.at(violation, position.nowNanos, runningNode()));
    }

    /** The fingerprint at regular points of the run so far. */
    public List<Checkpoint> checkpoints() {
        return loop.checkpoints();
    }

    /** What was sent so far. */
    public Traffic traffic() {
        TrafficCounter total = new TrafficCounter();
        loop.all().forEach(partition -> total.add(partition.sender.traffic()));
        return total.snapshot();
    }

    /** Lets nodes wait for cores from now on; without this each has its own. */
    @Internal
    public void shareCores(Scheduler scheduler) {
        loop.all().forEach(partition -> partition.processor.shareCores(scheduler));
    }

    /** CPU time that a node has spent, in nanoseconds. */
    @Override
    public long cpuNanos(int node) {
        nodes.require(node);
        return nodes.cpuNanos(node);
    }

    /**
     * Times that messages and expired timers have waited in a node's inbox so far, added up, in nanoseconds. Divided by the
     * time of the run, that is the mean length of the inbox.
     */
    public long inboxNanos(int node) {
        nodes.require(node);
        return nodes.inboxes.waitedNanos(node, position.nowNanos);
    }

    /** How many messages and timers have waited in a node's inbox and left it. Wraps around: only differences are meaningful. */
    @Internal
    public int inboxDepartures(int node) {
        nodes.require(node);
        return nodes.inboxes.departures(node);
    }

    /** The most messages and expired timers that waited in a node's inbox at a time. */
    public int longestInbox(int node) {
        nodes.require(node);
        return nodes.inboxes.longest(node);
    }

    /** Time that a node's disk has spent writing, in nanoseconds. */
    @Override
    public long diskNanos(int node) {
        nodes.require(node);
        SimulatedStorage storage = nodes.storage(node);
        return storage == null ? 0 : storage.busyNanos();
    }

    /** The number of syncs that a node has started. */
    @Internal
    public long syncs(int node) {
        SimulatedStorage storage = nodes.storage(node);
        return storage == null ? 0 : storage.syncs();
    }

    /** The size of everything on a node's disk. */
    @Internal
    public long storedBytes(int node) {
        SimulatedStorage storage = nodes.storage(node);
        return storage == null ? 0 : storage.storedBytes();
    }

    /** The object of a node, for tests and debuggers, or null if it is down. */
    public @Nullable Node node(int node) {
        nodes.require(node);
        return nodes.node(node);
    }

    /** The timers of a node that are set, each with the time in nanoseconds at which it expires; for debuggers. */
    public Map<Timer, Long> timers(int node) {
        nodes.require(node);
        return loop.of(node).timers.deadlines(node);
    }

    /** Tells this listener of each event from now on, or nobody if null. Recording costs time and memory. */
    public void listen(@Nullable DispatchListener listener) {
        loop.all().forEach(partition -> partition.processor.listen(listener));
    }

    /** Passes the name and condition of each "sometimes" assertion that a node evaluates to this listener. */
    @Internal
    public void onSometimes(BiConsumer<String, Boolean> listener) {
        loop.all().forEach(partition -> partition.callback.onSometimes(listener));
    }

    @Override
    public int nodeCount() {
        return nodes.count();
    }

    @Override
    public long nowNanos() {
        return position.nowNanos;
    }

    @Override
    public long seed() {
        return seed;
    }

    @Override
    public void schedule(long atNanos, HostAction action) {
        loop.scheduleGlobal(atNanos, action);
    }

    /** The simulation must not {@linkplain #runAhead run ahead} in several partitions afterwards. */
    @Internal
    @Override
    public void addTriggerListener(TriggerListener listener) {
        triggerPoints().add(listener);
    }

    @Internal
    @Override
    public void followUp(HostAction action) {
        triggerPoints().followUp(action);
    }

    private TriggerPoints triggerPoints() {
        if (points == null) {
            points = new TriggerPoints();
            for (Partition partition : loop.all()) {
                partition.processor.reportTo(points);
            }
        }
        return points;
    }

    /**
     * The host for actions that touch only this node's partition. Actions that are scheduled on the simulation itself may touch
     * any node, so all partitions wait for each of them.
     */
    @Internal
    public Host partitionOf(int node) {
        nodes.require(node);
        return loop.enter(node);
    }

    @Override
    public void input(int node, Message message) {
        nodes.require(node);
        loop.enter(node).input(node, message, runningNode() >= 0);
    }

    @Override
    public void publish(int node, ProtocolEvent event) {
        loop.publish(node, event);
    }

    @Override
    public boolean isUp(int node) {
        nodes.require(node);
        return nodes.isUp(node);
    }

    @Override
    public void crash(int node, DiskFate fate) {
        outside(node).crash(node, fate);
    }

    @Override
    public void restart(int node) {
        outside(node).restart(node);
    }

    @Override
    public void pause(int node) {
        outside(node).pause(node);
    }

    @Override
    public void resume(int node) {
        outside(node).resume(node);
    }

    @Override
    public void setCpuFactor(int node, double factor) {
        outside(node).setCpuFactor(node, factor);
    }

    @Override
    public void setDiskFactor(int node, double factor) {
        outside(node).setDiskFactor(node, factor);
    }

    @Override
    public void setDiskFailing(int node, boolean failing) {
        outside(node).setDiskFailing(node, failing);
    }

    @Internal
    @Override
    public SyncedData syncedData(int node) {
        return outside(node).syncedData(node);
    }

    @Override
    public void stepClock(int node, long nanos) {
        outside(node).stepClock(node, nanos);
    }

    @Override
    public void setClockDrift(int node, double partsPerMillion) {
        outside(node).setClockDrift(node, partsPerMillion);
    }

    /**
     * Runs as {@link #runUntil} does, but dispatches at most {@code count} events.
     *
     * @return whether it got to that time or the run has stopped
     */
    @Internal
    public boolean runSome(long untilNanos, int count) {
        beginDispatching();
        int left = count;
        while (left > 0 && advance(Math.min(untilNanos, timeLimitNanos))) {
            left--;
        }
        dispatching = false;
        if (left > 0) {
            runUntil(untilNanos);
        }
        return left > 0;
    }

    private void dispatchUntil(long untilNanos) {
        beginDispatching();
        while (advance(untilNanos)) {
            // each turn dispatches an event
        }
        dispatching = false;
    }

    private void beginDispatching() {
        if (dispatching) {
            throw new IllegalStateException(
                    "the simulation cannot advance: it is already running, or an exception ended it, or it is closed");
        }
        dispatching = true;
    }

    /** Takes one event from the agenda and acts on it; false if there is none up to this time or the run has ended. */
    private boolean advance(long untilNanos) {
        long next = loop.nextNanos();
        if (next > untilNanos || stopReason != null || position.events >= eventLimit || isStuck(next)) {
            return false;
        }
        try {
            loop.dispatchNext(next);
            performFollowUps();
        } catch (Throwable failure) {
            close();
            throw failure;
        }
        return true;
    }

    private void performFollowUps() {
        if (points != null) {
            for (HostAction action = points.nextFollowUp(); action != null; action = points.nextFollowUp()) {
                control.perform(action);
            }
        }
    }

    private boolean isStuck(long nextNanos) {
        return nextNanos - control.observers.lastProgressNanos() > watchdogNanos;
    }

    /** Says why the run has ended, when its next event would be at the given time. */
    private StopReason endedAt(long nextNanos) {
        StopReason reason = stopReason;
        if (reason == null) {
            if (nextNanos == Long.MAX_VALUE && loop.all().stream().allMatch(partition -> partition.agenda.isEmpty())) {
                reason = StopReason.IDLE;
            } else if (position.events >= eventLimit) {
                reason = StopReason.EVENT_LIMIT;
            } else if (nextNanos > timeLimitNanos) {
                reason = StopReason.TIME_LIMIT;
                position.nowNanos = timeLimitNanos;
            } else {
                reason = StopReason.NO_PROGRESS;
            }
            stopReason = reason;
        }
        close();
        return reason;
    }

    /** The partition of a node on which the caller wants to act. */
    private Partition outside(int node) {
        nodes.require(node);
        if (runningNode() >= 0) {
            throw new IllegalStateException(
                    "an observer must not act on node " + node + " during a callback: schedule an action instead");
        }
        return loop.enter(node);
    }
}
