package dev.lockstep.debug;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Futures;
import dev.lockstep.story.Recording;
import dev.lockstep.trace.Dispatch;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Walks through a run, forward and backward. It stands behind the last event that was dispatched; event 0 is the beginning.
 *
 * <p>Backward is cheap, as long as only events are looked at, which are remembered; for the state of nodes the run is carried
 * out again, up to the event in question, and is the same.
 *
 * <p>To stop in an IDE at the event that matters, let {@link #breakAt} call you right before it, and put a breakpoint there;
 * those in the protocol's code are then best made to depend on this one.
 */
public final class Debugger implements AutoCloseable {

    private final Scenario scenario;
    private final long seed;
    private final @Nullable Violation expected;
    private Passage passage;
    /** Where the reader is; the passage may be further on. */
    private long event;

    private Debugger(Scenario scenario, long seed, @Nullable Violation expected) {
        this.scenario = scenario;
        this.seed = seed;
        this.expected = expected;
        this.passage = new Passage(scenario, seed, dispatch -> {});
    }

    /** Stands at the beginning of the run of a capsule. */
    public static Debugger of(Capsule capsule) {
        capsule.requireCompatibleJdk();
        return new Debugger(capsule.resolvedScenario(), capsule.seed(), capsule.violation());
    }

    /** Stands at the beginning of a run. */
    public static Debugger of(Scenario scenario, long seed) {
        return new Debugger(scenario, seed, null);
    }

    /** Number of the event behind which it stands. */
    public long event() {
        return event;
    }

    /** The event behind which it stands, or null at the beginning. */
    public @Nullable Step here() {
        if (event == 0) {
            return null;
        }
        Step step = passage.step(event);
        if (step == null) {
            goAgain();
            step = passage.step(event);
        }
        return step;
    }

    /** Whether it stands at the end of the run. */
    public boolean isAtEnd() {
        return event == passage.event() && !advance();
    }

    /** What ended the run, once it was seen; else null. */
    public @Nullable InvariantViolation violation() {
        return passage.violation();
    }

    /** Goes one event on; false if there is none. */
    public boolean step() {
        if (event == passage.event() && !advance()) {
            return false;
        }
        event++;
        return true;
    }

    /** Goes one event back; false at the beginning. */
    public boolean back() {
        if (event == 0) {
            return false;
        }
        event--;
        return true;
    }

    /** Goes to an event, before or behind this one, or to the last one if there are not so many. */
    public void toEvent(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("event=" + number + " must be at least 0");
        }
        while (passage.event() < number && advance()) {
            // each turn dispatches an event
        }
        event = Math.min(number, passage.event());
    }

    /** Goes to the last event up to this time. */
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

    /** Goes on to the next event of a node; false if there is none, at the end of the run. */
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

    /** Nodes, timers and messages as they are here. */
    public RunState state() {
        goAgainIfAhead();
        return passage.state();
    }

    /** The object of a node as it is here, or null if the node is down. */
    public @Nullable Object node(int node) {
        goAgainIfAhead();
        return passage.node(node);
    }

    /** The storage of a node after the current event. */
    @Internal
    public StorageState storage(int node) {
        goAgainIfAhead();
        return passage.storage(node);
    }

    /** A message that a node has handed to its host. */
    @Internal
    public record Sent(int to, Message message) {}

    /** The messages that the current event sent. */
    @Internal
    public List<Sent> sent() {
        goAgainIfAhead();
        return passage.sent();
    }

    /**
     * Carries the run out from its beginning, and calls somebody right before an event is dispatched, on this thread: a
     * breakpoint there stops in time to step into the event.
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

    /** The faults of the run, for {@link #withoutFault}. */
    public FaultPlan faults() {
        return scenario.faults();
    }

    /**
     * Leaves one fault out, and compares what becomes of the run.
     *
     * @param index its place in {@link #faults}, from 0
     */
    public Futures withoutFault(int index, ProgressListener progress) {
        if (index < 0 || index >= faults().size()) {
            throw new IllegalArgumentException("fault=" + index + " must be from 0 to " + (faults().size() - 1));
        }
        Scenario instead = scenario.toBuilder().faults(faults().without(index)).build();
        return Futures.of(record(scenario, progress), record(instead, progress));
    }

    /** Has a node hear nothing of one event, a message or a timer, and compares what becomes of the run. */
    public Futures withoutEvent(long number, ProgressListener progress) {
        Recording instead = Recording.without(number, scenario, seed, atEnd(), Recording.USUAL_EVENTS, progress);
        return Futures.of(record(scenario, progress), instead);
    }

    /** Frees what the nodes hold outside the heap, such as the threads of a hosted library. */
    @Override
    public void close() {
        passage.close();
    }

    private Recording record(Scenario run, ProgressListener progress) {
        return Recording.of(run, seed, atEnd(), Recording.USUAL_EVENTS, progress);
    }

    /** Runs are compared up to their ends, so a recording must not stop at a violation that occurred earlier. */
    private @Nullable Violation atEnd() {
        return expected == null || expected.facts().occurredNanos() != null ? null : expected;
    }

    private boolean advance() {
        return passage.advance();
    }

    private void goAgainIfAhead() {
        if (passage.event() != event) {
            goAgain();
        }
    }

    private void goAgain() {
        rewind(dispatch -> {});
        toEvent(event);
    }

    private void rewind(Consumer<Dispatch> before) {
        passage.close();
        passage = new Passage(scenario, seed, before);
    }
}
