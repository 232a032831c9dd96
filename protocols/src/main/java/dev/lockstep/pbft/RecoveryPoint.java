package dev.lockstep.pbft;

import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import org.jspecify.annotations.Nullable;

/**
 * The result of a recovery request. It is stored in the reply cache and so is part of the replicated state, which lets
 * a replica learn of recoveries through state transfer.
 *
 * @param incarnation the incarnation of the recovering replica
 * @param view the view in which that replica resumed
 * @param sequence the sequence number of the recovery request (n_R)
 * @param point the recovery point (H): recovery completes when this checkpoint is stable
 */
record RecoveryPoint(int incarnation, long view, long sequence, long point) {

    /**
     * Computes the recovery point of an executed request as max(H_R, H_M), where H_R is the highest sequence number for
     * which a message from before the reboot may have been accepted. H_M is capped at the largest value that a correct
     * replica could report, so a faulty one cannot make the others order null requests forever.
     */
    static RecoveryPoint of(Recover recover, long sequence, LogOptions log) {
        int interval = log.checkpointInterval();
        long reached = bound(sequence / interval * interval, log);
        long highest = bound(reached, log) + interval;
        return new RecoveryPoint(
                recover.incarnation(), recover.view(), sequence, Math.max(reached, Math.min(recover.bound(), highest)));
    }

    /** Returns the first checkpoint at or above the high watermark: {@code stable + ceil(L / K) * K}. */
    static long bound(long stable, LogOptions log) {
        long interval = log.checkpointInterval();
        return stable + Math.ceilDiv(log.watermarkDistance(), interval) * interval;
    }

    /** Encodes this recovery point as the result of a request. */
    Outcome toOutcome() {
        return new Outcome(true, Value.of(incarnation + " " + view + " " + sequence + " " + point));
    }

    /** Decodes the result of a recovery request, or returns null if there is none. */
    static @Nullable RecoveryPoint read(@Nullable Outcome outcome) {
        Value value = outcome == null ? null : outcome.value();
        if (value == null) {
            return null;
        }
        String[] parts = value.text().split(" ", -1);
        return new RecoveryPoint(
                Integer.parseInt(parts[0]),
                Long.parseLong(parts[1]),
                Long.parseLong(parts[2]),
                Long.parseLong(parts[3]));
    }
}
