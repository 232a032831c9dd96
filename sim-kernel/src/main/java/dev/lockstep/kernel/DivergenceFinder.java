package dev.lockstep.kernel;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.trace.CauseLog;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.Divergence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the first event at which two simulations diverge, by stepping them in lockstep. */
public final class DivergenceFinder {

    private static final int CAUSE_LOG_EVENTS = 1 << 16;
    private static final int MAX_CAUSES = 20;

    private final Side left;
    private final Side right;

    /** Creates a finder for two simulations that have not yet run. */
    public DivergenceFinder(Simulation left, Simulation right) {
        this.left = new Side(left);
        this.right = new Side(right);
    }

    /**
     * Runs both simulations until they diverge, and closes them. Returns the divergence, or empty if they are identical
     * to the end.
     */
    public Optional<Divergence> find() {
        try (left.simulation;
                right.simulation) {
            return stepBoth();
        }
    }

    private Optional<Divergence> stepBoth() {
        while (true) {
            boolean leftContinues = left.step();
            boolean rightContinues = right.step();
            int common = Math.min(left.lastStep.size(), right.lastStep.size());
            for (int i = 0; i < common; i++) {
                if (!left.lastStep.get(i).isSameAs(right.lastStep.get(i))) {
                    return Optional.of(divergence(i));
                }
            }
            if (left.lastStep.size() != right.lastStep.size()) {
                return Optional.of(divergence(common));
            }
            if (!leftContinues && !rightContinues) {
                return Optional.empty();
            }
        }
    }

    private Divergence divergence(int index) {
        Dispatch leftItem = left.dispatchAt(index);
        Dispatch rightItem = right.dispatchAt(index);
        return new Divergence(leftItem, rightItem, left.causesOf(leftItem), right.causesOf(rightItem));
    }

    /** One of the two runs. */
    private static final class Side {
        private final Simulation simulation;
        private final CauseLog log = new CauseLog(CAUSE_LOG_EVENTS);
        /** The events that the last step dispatched. */
        private final List<Dispatch> lastStep = new ArrayList<>();

        private boolean ended;

        Side(Simulation simulation) {
            this.simulation = simulation;
            simulation.listen(dispatch -> {
                log.dispatched(dispatch);
                lastStep.add(dispatch);
            });
        }

        boolean step() {
            lastStep.clear();
            try {
                ended = ended || !simulation.step();
            } catch (InvariantViolation endsTheRun) {
                ended = true;
            }
            return !ended;
        }

        @Nullable
        Dispatch dispatchAt(int index) {
            return index < lastStep.size() ? lastStep.get(index) : null;
        }

        List<Dispatch> causesOf(@Nullable Dispatch dispatch) {
            return dispatch == null ? List.of() : log.causesOf(dispatch, MAX_CAUSES);
        }
    }
}
