package dev.lockstep.measure.waits;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.measure.waits.KeyStreaks.Streak;
import dev.lockstep.protocol.OperationKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The rule {@code key-starved}, for one group. Only operations that are owed progress can fail it, but any can leave it undecided. */
final class KeyStarvation {

    private final ProgressLimits limits;
    private final StablePeriod period;
    private final Map<OperationKind, KeyStreaks> ofRun = new EnumMap<>(OperationKind.class);
    private final Map<OperationKind, KeyStreaks> owed = new EnumMap<>(OperationKind.class);
    private final Map<Streak, Overdue> overdue = new LinkedHashMap<>();

    KeyStarvation(ProgressLimits limits, StablePeriod period) {
        this.limits = limits;
        this.period = period;
    }

    void served(AwaitedOperation operation, OperationKind kind) {
        if (ofRun.containsKey(kind)) {
            ofRun.computeIfAbsent(kind, KeyStreaks::new).served(operation);
            owed.computeIfAbsent(kind, KeyStreaks::new).served(operation);
        }
    }

    /** Adds an operation that has failed, or has had no prompt response. */
    void unserved(long timeNanos, AwaitedOperation operation, boolean hasFailed) {
        OperationKind kind = operation.kind();
        if (kind == null) {
            return;
        }
        boolean isRejection = hasFailed
                && timeNanos - operation.startNanos <= limits.promptFailure().toNanos();
        boolean isOwed = operation.startNanos >= period.owedNanos() && period.owesProgressTo(operation.client);
        boolean isUnexplained = isOwed && !period.hasFaults();
        ofRun.computeIfAbsent(kind, KeyStreaks::new).unserved(timeNanos, operation, isRejection, isUnexplained);
        if (isOwed) {
            owed.computeIfAbsent(kind, KeyStreaks::new)
                    .unserved(timeNanos, operation, isRejection, isUnexplained)
                    .forEach(this::addIfOverdue);
        }
    }

    private void addIfOverdue(Streak streak) {
        long nanos = streak.lastNanos - streak.firstNanos;
        if (streak.count < Wait.MIN_FAILURES_OF_KIND
                || streak.chance >= Wait.NEGLIGIBLE
                || nanos <= period.limit(true).toNanos()) {
            return;
        }
        String conditions =
                ", although " + period.describe() + "; the limit is " + DurationText.format(period.limit(true));
        Supplier<InvariantViolation> violation =
                () -> new InvariantViolation(Watchdog.NAME, streak.describe() + conditions)
                        .rule("key-starved")
                        .nodes(streak.lastClient)
                        .key(streak.lastKey)
                        .occurredAt(streak.lastNanos);
        long gapNanos = nanos / streak.count;
        long limitNanos = Math.max(period.limit(true).toNanos(), Wait.MIN_FAILURES_OF_KIND * gapNanos);
        Overdue.Facts facts =
                new Overdue.Facts(-1, period.faultyReplicas(), limits.activity(gapNanos), true, true, streak.isPrompt);
        overdue.put(
                streak,
                new Overdue(
                        TimeLimit.STARVATION,
                        limitNanos,
                        streak.firstNanos,
                        streak.firstNanos,
                        streak.lastNanos,
                        facts,
                        violation));
    }

    void endPeriod() {
        owed.clear();
    }

    Collection<Overdue> overdue() {
        return overdue.values();
    }

    /** Returns the oldest streak that has not ended and may be a starvation. */
    Optional<Streak> suspicion(long endNanos) {
        return Stream.concat(ofRun.values().stream(), owed.values().stream())
                .flatMap(streaks ->
                        Stream.concat(streaks.unlikely(), streaks.unexamined(1 - limits.deliveryProbability())))
                .filter(streak -> streak.lastNanos - streak.firstNanos
                        > Math.min(endNanos / 2, limits.suspicious().toNanos()))
                .min(Comparator.comparingLong(streak -> streak.firstNanos));
    }
}
