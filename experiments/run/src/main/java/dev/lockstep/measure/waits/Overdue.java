package dev.lockstep.measure.waits;

import dev.lockstep.check.InvariantViolation;
import java.util.BitSet;
import java.util.function.Supplier;

/**
 * A wait that has exceeded its limit, and is a violation unless an excuse covers it.
 *
 * @param sinceNanos when the wait began
 * @param fromNanos when the limit last started. Any earlier part of the wait has been excused
 */
public record Overdue(
        TimeLimit limit,
        long limitNanos,
        long sinceNanos,
        long fromNanos,
        long untilNanos,
        Facts facts,
        Supplier<InvariantViolation> violation) {

    /**
     * What a rule knows about a wait.
     *
     * @param client the client that waits, or -1 for any
     * @param faulty the replicas whose queues a fault explains
     * @param activity the fraction of the wait in which an operation can have been in progress
     * @param hasFailed whether operations have failed, as opposed to staying pending
     * @param hasCompetitors whether operations that compete with its own were admitted
     * @param rulesOutOverload whether the group has responded promptly meanwhile
     */
    public record Facts(
            int client,
            BitSet faulty,
            double activity,
            boolean hasFailed,
            boolean hasCompetitors,
            boolean rulesOutOverload) {

        /** Returns the facts of a wait about which no more is known. */
        public static Facts of(BitSet faulty, boolean hasFailed) {
            return new Facts(-1, faulty, 1, hasFailed, false, false);
        }
    }

    long nanos() {
        return untilNanos - sinceNanos;
    }

    /** Requires an excuse for each stretch of the limit's length, for a rule that reports a wait only after its end. */
    void requireThroughout(Excuses excuses) {
        for (long endNanos = sinceNanos; endNanos < untilNanos; ) {
            endNanos = Math.min(untilNanos, endNanos + limitNanos);
            excuses.require(
                    new Overdue(limit, limitNanos, sinceNanos, endNanos - limitNanos, endNanos, facts, violation));
        }
    }
}
