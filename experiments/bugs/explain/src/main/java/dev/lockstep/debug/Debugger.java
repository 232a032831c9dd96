package dev.lockstep.debug;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Digests;
import dev.lockstep.state.FieldTree;
import dev.lockstep.state.StorageState;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Futures;
import dev.lockstep.story.Recording;
import dev.lockstep.trace.Dispatch;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A time-travel debugger that steps forward and backward through a run. Its position is just after the current event;
 * event 0 is the start of the run.
 *
 * <p>Stepping backward is cheap because recent events are cached. Inspecting node state at an earlier event re-executes
 * the run up to that event, which deterministically yields the same state.
 *
 * <p>To stop in an IDE at a particular event, set a breakpoint in the callback passed to {@link #breakAt}, and make the
 * breakpoints in the protocol's code depend on it.
 */
public final class Debugger implements AutoCloseable {

    private final Scenario scenario;
    private final long seed;
    private final @Nullable Violation expected;
    private final Digests digests = new Digests(this::unreadMessages);

    /** The last event whose message was passed to {@link #digests}. */
    private long lastRead;

    private RunExecution execution;
    /** The current position. The underlying execution may be ahead of it. */
    private long event;

    private Debugger(Scenario scenario, long seed, @Nullable Violation expected) {
        this.scenario = scenario;
        this.seed = seed;
        this.expected = expected;
        this.execution = newExecution();
    }

    /** Returns a debugger at the start of a capsule's run. */
    public static Debugger of(Capsule capsule) {
        return new Debugger(capsule.resolvedScenario(), capsule.seed(), capsule.violation());
    }

    /** Returns a debugger at the start of the run with the given scenario and seed. */
    public static Debugger of(Scenario scenario, long seed) {
        return new Debugger(scenario, seed, null);
    }

    /** Returns the number of the current event, or 0 at the start of the run. */
    public long event() {
        return event;
    }

    /** Returns the current event, or null at the start of the run. */
    public @Nullable Step here() {
        if (event == 0) {
            return null;
        }
        Step step = execution.step(event);
        if (step == null) {
            reExecute();
            step = execution.step(event);
        }
        return step;
    }

    /** Returns whether the current event is the last one of the run. */
    public boolean isAtEnd() {
        return event == execution.event() && !advance();
    }

    /** Returns the violation that ended the run, or null if execution has not reached one. */
    public @Nullable InvariantViolation violation() {
        return execution.violation();
    }

    /** Steps forward by one event. Returns false at the end of the run. */
    public boolean step() {
        if (event == execution.event() && !advance()) {
            return false;
        }
        event++;
        return true;
    }

    /** Steps backward by one event. Returns false at the start of the run. */
    public boolean back() {
        if (event == 0) {
            return false;
        }
        event--;
        return true;
    }

    /** Moves forward or backward to the given event, or to the last event if the run is shorter. */
    public void toEvent(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("event=" + number + " must be at least 0");
        }
        while (execution.event() < number && advance()) {
            // each iteration dispatches one event
        }
        event = Math.min(number, execution.event());
    }

    /** Moves to the last event at or before the given virtual time. */
    public void toTime(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("time=" + time + " must not be negative");
        }
        long nanos = time.toNanos();
        Step now = here();
        if (now != null && now.dispatch().timeNanos() > nanos) {
            event = 0;
            rewind(dispatch -> {});
        }
        while (step()) {
            Step reached = here();
            if (reached != null && reached.dispatch().timeNanos() > nanos) {
                back();
                return;
            }
        }
    }

    /** Steps forward to the next event of a node. If there is none, stops at the end of the run and returns false. */
    public boolean toNodesNextEvent(int node) {
        if (node < 0 || node >= scenario.cluster().size()) {
            throw new IllegalArgumentException(
                    "node=" + node + " must be from 0 to " + (scenario.cluster().size() - 1));
        }
        while (step()) {
            Step reached = here();
            if (reached != null && reached.dispatch().node() == node) {
                return true;
            }
        }
        return false;
    }

    /** Returns the nodes, timers and in-flight messages after the current event. */
    public RunState state() {
        reExecuteIfAhead();
        return execution.state();
    }

    /** Returns the protocol's object for a node after the current event, or null if the node is down. */
    public @Nullable Object node(int node) {
        reExecuteIfAhead();
        return execution.node(node);
    }

    /** Returns the storage of a node after the current event. */
    @Internal
    public StorageState storage(int node) {
        reExecuteIfAhead();
        return execution.storage(node);
    }

    /** Returns the display name of a node. */
    @Internal
    public String name(int node) {
        return execution.words().name(node);
    }

    /** Returns the nodes of the run. */
    @Internal
    public Cluster cluster() {
        return scenario.cluster();
    }

    /** Describes an event with its content. */
    @Internal
    public String describe(Dispatch dispatch) {
        return execution.words().describe(dispatch);
    }

    /** Describes what Byzantine nodes did to the messages of an event, as far as the run has been executed. */
    @Internal
    public List<String> deviations(Dispatch dispatch) {
        return execution.words().deviations(dispatch);
    }

    /** Describes the Byzantine behaviours of a node after the current event; empty if it has none. */
    @Internal
    public String behaviours(int node) {
        return execution.words().behaviours(node, event);
    }

    /** Formats a message or another value. */
    @Internal
    public String text(@Nullable Object value) {
        return ContentText.of("", value, ContentText.MAX_LENGTH, digests);
    }

    /** Returns the fields of a node after the current event; none if it is down. */
    @Internal
    public FieldTree fields(int node) {
        return FieldTree.of(node(node), digests);
    }

    /** A message that a node passed to its context for sending. */
    @Internal
    public record Sent(int to, Message message) {}

    /** Returns the messages sent during the current event. */
    @Internal
    public List<Sent> sent() {
        reExecuteIfAhead();
        return execution.sent();
    }

    /**
     * Re-executes the run up to the given event, and invokes the callback on the calling thread just before that event
     * is dispatched. From an IDE breakpoint in the callback you can step into the event.
     */
    public void breakAt(long number, Consumer<Dispatch> breakpoint) {
        rewind(dispatch -> {
            if (dispatch.event() == number) {
                breakpoint.accept(dispatch);
            }
        });
        event = 0;
        toEvent(number);
    }

    /** Returns the faults of the run, in the order that {@link #withoutFault} indexes them. */
    public FaultPlan faults() {
        return scenario.faults();
    }

    /**
     * Repeats the run without one fault and compares the two outcomes.
     *
     * @param index the zero-based index of the fault in {@link #faults}
     */
    public Futures withoutFault(int index, ProgressListener progress) {
        if (index < 0 || index >= faults().size()) {
            throw new IllegalArgumentException("fault=" + index + " must be from 0 to " + (faults().size() - 1));
        }
        Scenario variant = scenario.toBuilder().faults(faults().without(index)).build();
        return Futures.of(record(scenario, progress), record(variant, progress));
    }

    /** Repeats the run with one message delivery or timeout suppressed and compares the two outcomes. */
    public Futures withoutEvent(long number, ProgressListener progress) {
        Recording variant = Recording.without(number, scenario, seed, atEnd(), Recording.USUAL_EVENTS, progress);
        return Futures.of(record(scenario, progress), variant);
    }

    /** Releases the nodes' external resources, such as the threads of a hosted library. */
    @Override
    public void close() {
        execution.close();
    }

    private Recording record(Scenario run, ProgressListener progress) {
        return Recording.of(run, seed, atEnd(), Recording.USUAL_EVENTS, progress);
    }

    /** Runs are compared up to their ends, so a recording must not stop at a violation that occurred earlier. */
    private @Nullable Violation atEnd() {
        return expected == null || expected.facts().occurredNanos() != null ? null : expected;
    }

    Digests digests() {
        return digests;
    }

    RunExecution newExecution() {
        return new RunExecution(scenario, seed, digests, dispatch -> {});
    }

    private List<Object> unreadMessages() {
        List<Object> messages = execution.contentsAfter(lastRead);
        lastRead = Math.max(lastRead, execution.event());
        return messages;
    }

    private boolean advance() {
        return execution.advance();
    }

    private void reExecuteIfAhead() {
        if (execution.event() != event) {
            reExecute();
        }
    }

    private void reExecute() {
        rewind(dispatch -> {});
        toEvent(event);
    }

    private void rewind(Consumer<Dispatch> before) {
        execution.close();
        execution = new RunExecution(scenario, seed, digests, before);
    }
}
