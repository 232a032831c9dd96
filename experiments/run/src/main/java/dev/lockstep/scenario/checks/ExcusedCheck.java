package dev.lockstep.scenario.checks;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.waits.Excuses;
import dev.lockstep.measure.waits.Overdue;
import dev.lockstep.measure.waits.TimeLimit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.scenario.liveness.RunExcuses;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;

/**
 * Applies the excuses to a check of the protocol, in one group. Such a check cannot start its limit again, so it stays undecided after
 * an excused violation.
 */
final class ExcusedCheck extends InterceptingCheck {

    private final TimeLimit limit;
    private final Excuses excuses;
    private final long loadEndNanos;

    private ExcusedCheck(Invariant check, TimeLimit limit, Excuses excuses, Duration loadEnd) {
        super(check);
        this.limit = limit;
        this.excuses = excuses;
        this.loadEndNanos = loadEnd.toNanos();
    }

    /** Wraps the check of each group. */
    static Invariant of(Invariant check, TimeLimit limit, RunExcuses excuses, Duration loadEnd) {
        return GroupIds.wrapEach(
                check,
                (part, group, asReported) -> new ExcusedCheck(part, limit, excuses.of(Math.max(0, group)), loadEnd));
    }

    /** Returns false, because the excuses read the queues of the simulation. */
    @Override
    public boolean isDeferrable() {
        return false;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        excuses.follow(timeNanos, node, event);
        super.observe(timeNanos, node, event);
    }

    @Override
    Undecided intercept(InvariantViolation violation, long nowNanos) {
        long fromNanos = nowNanos;
        if (limit == TimeLimit.FINAL_READS) {
            if (!List.of(ExternalSystem.UNAVAILABLE, ExternalSystem.NOT_RECOVERED)
                    .contains(violation.facts().rule())) {
                throw violation;
            }
            fromNanos = Math.min(nowNanos, loadEndNanos);
        }
        Overdue.Facts facts = Overdue.Facts.of(new BitSet(), false);
        excuses.require(
                new Overdue(limit, nowNanos - fromNanos, fromNanos, fromNanos, nowNanos, facts, () -> violation));
        return excuses.undecided().get(0);
    }
}
