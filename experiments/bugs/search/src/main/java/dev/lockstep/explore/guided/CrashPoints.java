package dev.lockstep.explore.guided;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.Tried;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;

/**
 * The steps after which a replica is yet to be crashed. A "sometimes" assertion marks a rare transition, and recovery from the middle
 * of one is rarer still, so the first runs that satisfy an assertion are repeated with a power failure at that step. The latest
 * discovery comes first, because it is likely to be the rarest.
 */
final class CrashPoints {

    private static final int RUNS_PER_ASSERTION = 3;

    /** Each crash keeps a random prefix of the step's writes. */
    private static final int CRASHES_PER_RUN = 6;

    private final Multiset<Long> runsByAssertion = HashMultiset.create();
    private final Deque<CrashPoint> pending = new ArrayDeque<>();

    record CrashPoint(PlannedRun run, BranchPoint point) {}

    void offer(Tried tried) {
        if (tried.failure() != null) {
            return;
        }
        for (BranchPoint point : tried.steps().branchPoints()) {
            if (point.isAssertion() && runsByAssertion.add(point.context(), 1) < RUNS_PER_ASSERTION) {
                pending.addAll(Collections.nCopies(
                        CRASHES_PER_RUN, new CrashPoint(new PlannedRun(tried.scenario(), tried.seed()), point)));
            }
        }
    }

    boolean hasNext() {
        return !pending.isEmpty();
    }

    CrashPoint next() {
        return pending.removeLast();
    }
}
