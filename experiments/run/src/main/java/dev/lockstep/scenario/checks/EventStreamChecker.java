package dev.lockstep.scenario.checks;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Audiences;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the events of a run on real threads as the host streams them, up to the first violation. Methods other than
 * {@link #observe} are called after the run, when the host has joined the streaming thread.
 */
public final class EventStreamChecker implements Observer, CheckActivity {

    private final List<Invariant> invariants;
    private final long seed;
    private final Audiences audiences;
    private volatile @Nullable Epilogue epilogue;
    private long events;
    private @Nullable Observer thrower;
    private @Nullable InvariantViolation first;

    private record Epilogue(long fromNanos, Audiences audiences) {}

    public EventStreamChecker(List<Invariant> invariants, long seed) {
        this.invariants = invariants;
        this.seed = seed;
        this.audiences = new Audiences(List.copyOf(invariants));
    }

    /** Delivers the events from a time on to these checks alone. Any thread may call this, before it publishes such an event. */
    public void continueWith(List<Invariant> remaining, long fromNanos) {
        epilogue = new Epilogue(fromNanos, new Audiences(List.copyOf(remaining)));
    }

    /**
     * Completes the checks, and returns the first violation or null.
     *
     * @param isComplete whether the run ended normally, so that the end-of-run checks apply
     */
    public @Nullable InvariantViolation finish(long endNanos, boolean isComplete) {
        if (isComplete) {
            for (Invariant invariant : invariants) {
                check(invariant, endNanos, -1, () -> invariant.finish(endNanos));
            }
        }
        return first;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (first != null) {
            return;
        }
        events++;
        Epilogue after = epilogue;
        for (Observer invariant :
                (after != null && timeNanos >= after.fromNanos ? after.audiences : audiences).of(event)) {
            check(invariant, timeNanos, node, () -> invariant.observe(timeNanos, node, event));
        }
    }

    @Override
    public long deliveredTo(Invariant invariant) {
        return audiences.deliveredTo(invariant);
    }

    @Override
    public boolean hasThrown(Invariant invariant) {
        return invariant.equals(thrower);
    }

    private void check(Observer invariant, long timeNanos, int node, Runnable step) {
        if (first != null) {
            return;
        }
        try {
            step.run();
        } catch (InvariantViolation violation) {
            thrower = invariant;
            first = violation.at(seed, timeNanos, events, node);
        } catch (Throwable thrown) {
            thrower = invariant;
            first = FailedCode.ofObserver(invariant, thrown).at(seed, timeNanos, events, node);
        }
    }
}
