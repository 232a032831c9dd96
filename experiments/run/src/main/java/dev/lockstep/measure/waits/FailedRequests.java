package dev.lockstep.measure.waits;

import static dev.lockstep.measure.waits.DisturbedTimes.SECOND;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.protocol.OperationKind;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code requests-fail} rule of {@code progress}: at least ten undisturbed requests failed, and they are over 1 % plus the
 * network's loss. Under loss, timeouts do not count.
 *
 * <p>Requests are counted by the second, so a long run needs little memory.
 */
final class FailedRequests {

    private static final int MIN_FAILURES = 10;
    private static final double ALLOWED_FRACTION = 0.01;

    private final ProgressLimits limits;
    private final Map<Miss, Integer> misses = new LinkedHashMap<>();
    private int[] sentBySecond = new int[1];

    private record Miss(int client, @Nullable OperationKind kind, long sentSecond, long endedSecond) {}

    FailedRequests(ProgressLimits limits) {
        this.limits = limits;
    }

    void sent(long nowNanos) {
        int second = (int) (nowNanos / SECOND);
        if (second >= sentBySecond.length) {
            sentBySecond = Arrays.copyOf(sentBySecond, second + second / 2 + 1);
        }
        sentBySecond[second]++;
    }

    void failed(int client, AwaitedOperation request, long nowNanos, boolean isAbandoned) {
        boolean isTimeout = isAbandoned || nowNanos - request.startNanos > SECOND;
        if (!limits.rejectsRequests() && !(isTimeout && mayTimeOutByChance())) {
            misses.merge(
                    new Miss(client, request.kind(), request.startNanos / SECOND, nowNanos / SECOND), 1, Integer::sum);
        }
    }

    /** A link model may have a long tail. */
    private boolean mayTimeOutByChance() {
        return limits.loss() > 0 || limits.worstCaseLimit().compareTo(limits.limit()) > 0;
    }

    /** Returns the violation, if any. The record of disturbances must be complete. */
    Optional<InvariantViolation> violation(DisturbedTimes disturbances, Predicate<@Nullable OperationKind> counts) {
        List<Map.Entry<Miss, Integer>> undisturbed = misses.entrySet().stream()
                .filter(entry -> counts.test(entry.getKey().kind) && wasQuiet(entry.getKey(), disturbances))
                .toList();
        long failed = undisturbed.stream().mapToLong(Map.Entry::getValue).sum();
        if (failed < MIN_FAILURES) {
            return Optional.empty();
        }
        long sent = IntStream.range(0, sentBySecond.length)
                .filter(second -> disturbances.wasQuiet(second * SECOND, (second + 1) * SECOND))
                .mapToLong(second -> sentBySecond[second])
                .sum();
        long allowed = (long) ((ALLOWED_FRACTION + limits.loss()) * (double) sent);
        if (failed <= allowed) {
            return Optional.empty();
        }
        Miss first = undisturbed.getFirst().getKey();
        String detail = String.format(
                Locale.ROOT,
                "%,d of %,d requests failed while nothing disturbed the cluster, the first at about %ds; a pass allows %,d",
                failed,
                sent,
                first.sentSecond,
                Math.max(MIN_FAILURES - 1, allowed));
        return Optional.of(new InvariantViolation(Service.NAME, detail)
                .rule("requests-fail")
                .nodes(first.client));
    }

    private static boolean wasQuiet(Miss miss, DisturbedTimes disturbances) {
        return disturbances.wasQuiet(miss.client, miss.sentSecond * SECOND, (miss.endedSecond + 1) * SECOND);
    }
}
