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
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the excuses to a check of the protocol, in one group. Such a check cannot start its limit again, so it stays undecided after
 * an excused violation.
 */
final class ExcusedCheck extends InterceptingCheck {

    private final TimeLimit limit;
    private final Excuses excuses;
    private final @Nullable Duration loadEnd;

    private ExcusedCheck(Invariant check, TimeLimit limit, Excuses excuses, @Nullable Duration loadEnd) {
        super(check);
        this.limit = limit;
        this.excuses = excuses;
        this.loadEnd = loadEnd;
    }

    /** Wraps the check of each group. */
    static Invariant of(Invariant check, TimeLimit limit, IntFunction<Excuses> excuses) {
        return GroupIds.wrapEach(
                check, (part, group, _) -> new ExcusedCheck(part, limit, excuses.apply(Math.max(0, group)), null));
    }

    /** Wraps the final reads of each group, of whose rules only those about waits have excuses. */
    static Invariant ofFinalReads(Invariant check, IntFunction<Excuses> excuses, Duration loadEnd) {
        return GroupIds.wrapEach(
                check,
                (part, group, _) ->
                        new ExcusedCheck(part, TimeLimit.DERIVED, excuses.apply(Math.max(0, group)), loadEnd));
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
        if (loadEnd != null) {
            if (!List.of(ExternalSystem.UNAVAILABLE, ExternalSystem.NOT_RECOVERED)
                    .contains(violation.facts().rule())) {
                throw violation;
            }
            fromNanos = Math.min(nowNanos, loadEnd.toNanos());
        }
        excuses.require(new Overdue(
                limit, nowNanos - fromNanos, fromNanos, fromNanos, nowNanos, new BitSet(), false, () -> violation));
        Undecided excused = excuses.undecided().getFirst();
        return loadEnd == null
                ? excused
                : new Undecided(
                        excused.check(), excused.about(), 0, excused.reason() + "; increase options.finalReads");
    }
}
