package dev.lockstep.measure.waits;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code client-starved} rule of {@code progress} and {@code liveness}: a client has no success for one kind of request for longer
 * than the limit.
 *
 * <p>For {@code progress}, twice the time for which the client was disturbed is added. Twice, because a protocol that backs off may stay idle for as long as it was disturbed.
 * With a limit of 21 s, an outage from 10 s to 40 s must be over by 91 s.
 */
final class Starvation {

    /** A client that sends nothing for this long after its last failure has stopped waiting. */
    private static final long IDLE_NANOS = 2 * DisturbedTimes.SECOND;

    private static final int ROWS_PER_CLIENT = OperationKind.values().length + 1;

    private final int firstClient;
    private final ProgressLimits limits;
    private final long shortestLimitNanos;
    private final @Nullable Row[] rows;
    private final long[] servedNanos;
    private final List<LongWait> longWaits = new ArrayList<>();
    private long firstServedNanos = Long.MAX_VALUE;

    /**
     * A wait that may be too long.
     *
     * @param idleNanos the long gaps between its requests
     * @param isBlocked whether the client neither had another success meanwhile, nor sent a request after such a gap
     * @param isFirst whether the wait began before the first success of the group
     * @param hasFailures whether any of its requests failed or was given up
     */
    private record LongWait(
            SentRequest first,
            long lastSentNanos,
            long untilNanos,
            long idleNanos,
            boolean isBlocked,
            boolean isFirst,
            boolean hasFailures) {}

    /** A violation, which proves nothing if it is within the protocol's own bound. */
    record Finding(InvariantViolation violation, boolean isWithinBound, boolean hasFailures) {}

    Starvation(Cluster group, ProgressLimits limits) {
        this.firstClient = group.replicas();
        this.limits = limits;
        this.shortestLimitNanos =
                limits.chosenLimit().orElse(ProgressLimits.MIN_LIMIT).toNanos();
        this.rows = new Row[group.clients() * ROWS_PER_CLIENT];
        this.servedNanos = new long[group.clients()];
    }

    /** The requests of one client and kind since its last success. */
    private final class Row {
        final int client;

        @Nullable
        AwaitedOperation first;

        @Nullable
        AwaitedOperation last;

        int pending;
        long failedNanos;
        long idleNanos;

        Row(int client) {
            this.client = client;
        }

        long untilNanos(long nowNanos) {
            return pending > 0 ? nowNanos : failedNanos;
        }

        void recordIfLong(long nowNanos) {
            if (first != null && last != null && untilNanos(nowNanos) - first.startNanos > shortestLimitNanos) {
                boolean isBlocked = idleNanos == 0 && servedNanos[client - firstClient] <= last.startNanos;
                longWaits.add(new LongWait(
                        new SentRequest(client, first),
                        last.startNanos,
                        untilNanos(nowNanos),
                        idleNanos,
                        isBlocked,
                        first.startNanos < firstServedNanos,
                        failedNanos > first.startNanos));
            }
        }

        void end(long nowNanos) {
            recordIfLong(nowNanos);
            first = null;
            last = null;
            pending = 0;
            idleNanos = 0;
        }
    }

    void sent(int client, AwaitedOperation request) {
        Row row = rowOf(client, request);
        if (row.first != null && row.pending == 0 && request.startNanos - row.failedNanos > IDLE_NANOS) {
            row.end(request.startNanos);
        } else if (row.last != null && request.startNanos - row.last.startNanos > IDLE_NANOS && row.pending > 0) {
            row.idleNanos += request.startNanos - row.last.startNanos;
        }
        row.first = row.first == null ? request : row.first;
        row.last = request;
        row.pending++;
    }

    void succeeded(int client, AwaitedOperation request, long nowNanos) {
        rowOf(client, request).end(nowNanos);
        servedNanos[client - firstClient] = nowNanos;
        firstServedNanos = Math.min(firstServedNanos, nowNanos);
    }

    void failed(int client, AwaitedOperation request, long nowNanos) {
        Row row = rowOf(client, request);
        if (row.first != null && request.startNanos >= row.first.startNanos && row.pending > 0) {
            row.pending--;
            row.failedNanos = nowNanos;
        }
    }

    /** Ends the waits of a client that has crashed or become Byzantine. */
    void forget(int client, long nowNanos) {
        int from = (client - firstClient) * ROWS_PER_CLIENT;
        Arrays.stream(rows, from, from + ROWS_PER_CLIENT)
                .filter(Objects::nonNull)
                .forEach(row -> row.end(nowNanos));
    }

    private Row rowOf(int client, AwaitedOperation request) {
        OperationKind kind = request.kind();
        int index = (client - firstClient) * ROWS_PER_CLIENT + (kind == null ? 0 : kind.ordinal() + 1);
        Row row = rows[index];
        if (row == null) {
            row = new Row(client);
            rows[index] = row;
        }
        return row;
    }

    private Stream<Row> openRows() {
        return Arrays.stream(rows).filter(row -> row != null && row.first != null);
    }

    /** A wait that has not ended, with its first and its latest request. */
    record OpenWait(SentRequest first, SentRequest last, long untilNanos) {

        long nanos() {
            return untilNanos - first.sentNanos();
        }
    }

    /** Returns the waits that have not ended, oldest first. */
    List<OpenWait> open(long nowNanos) {
        return openRows()
                .map(row -> new OpenWait(
                        new SentRequest(row.client, Objects.requireNonNull(row.first)),
                        new SentRequest(row.client, Objects.requireNonNull(row.last)),
                        row.untilNanos(nowNanos)))
                .sorted(Comparator.comparingLong(wait -> wait.first.sentNanos()))
                .toList();
    }

    /** Ends the run, and returns whether any wait for a request that counts may have been too long. */
    boolean finish(long endNanos, Predicate<SentRequest> counts) {
        openRows().forEach(row -> row.recordIfLong(endNanos));
        longWaits.removeIf(wait -> !counts.test(wait.first));
        return !longWaits.isEmpty();
    }

    /** Returns the waits that were too long. The record of disturbances must be complete. */
    Stream<Finding> findings(DisturbedTimes disturbances) {
        return longWaits.stream().flatMap(wait -> Stream.ofNullable(judge(wait, disturbances)));
    }

    private @Nullable Finding judge(LongWait wait, DisturbedTimes disturbances) {
        int client = wait.first.client();
        long fromNanos = wait.first.sentNanos();
        // Many clients never retry a request that a fault has interrupted. Their wait ends with the last one that they
        // send.
        boolean isAnswerOwed = disturbances.answersEverything()
                || (wait.isBlocked && disturbances.claimsTolerance())
                || (limits.loss() == 0 && disturbances.wasQuiet(client, fromNanos, wait.untilNanos));
        long untilNanos = isAnswerOwed ? wait.untilNanos : wait.lastSentNanos;
        long nanos = untilNanos
                - fromNanos
                - (isAnswerOwed ? 0 : wait.idleNanos)
                - 2 * disturbances.disturbedNanos(client, fromNanos, untilNanos);
        Duration limit = limits.chosenLimit().orElseGet(limits::limit);
        // a derived limit is long enough for the start-up
        long startUpNanos = wait.isFirst && limits.chosenLimit().isPresent()
                ? Math.max(0, limits.reactionTime().toNanos() - fromNanos)
                : 0;
        if (nanos - startUpNanos <= limit.toNanos()) {
            return null;
        }
        InvariantViolation violation = new InvariantViolation(
                        Service.NAME,
                        "no " + wait.first.operation().kind() + " of client " + client + " succeeded from "
                                + DurationText.formatNanos(fromNanos) + " to " + DurationText.formatNanos(untilNanos)
                                + "; the limit is " + DurationText.format(limit) + ", which checks.watchdog sets")
                .rule("client-starved")
                .nodes(client)
                .operation(wait.first.id())
                .occurredAt(untilNanos);
        return new Finding(
                violation,
                limits.chosenLimit().isEmpty()
                        && nanos <= disturbances.limitNanos(limits.worstCaseLimit(), client, fromNanos, untilNanos),
                wait.hasFailures);
    }
}
