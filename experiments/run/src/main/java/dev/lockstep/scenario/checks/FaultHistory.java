package dev.lockstep.scenario.checks;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * When a run had faults. Read it at the end, because triggers add faults.
 *
 * @param healing returns when some faults have healed, if they do
 */
record FaultHistory(Supplier<FaultPlan> faults, Function<FaultPlan, Optional<Duration>> healing) {

    static final FaultHistory NONE =
            new FaultHistory(() -> new FaultPlan(List.of()), none -> Optional.of(Duration.ZERO));

    /** A period in which no fault has an effect. */
    record Calm(long fromNanos, long untilNanos) {}

    Optional<Duration> healed() {
        return healing.apply(faults.get());
    }

    /** Returns the start times of the faults that begin before this time, in order. */
    LongStream startsBefore(long timeNanos) {
        return faults.get().faults().stream()
                .filter(fault -> !FaultType.of(fault).injectsFaults())
                .mapToLong(fault -> fault.at().toNanos())
                .filter(nanos -> nanos < timeNanos)
                .sorted();
    }

    /** Returns the calm periods of at least this length, the latest first. */
    List<Calm> calmPeriods(long minNanos, long endNanos) {
        List<Calm> periods = new ArrayList<>();
        long previousNanos = 0;
        for (long untilNanos : LongStream.concat(startsBefore(endNanos), LongStream.of(endNanos))
                .toArray()) {
            if (untilNanos - previousNanos >= minNanos) {
                healing.apply(new FaultPlan(faults.get().faults().stream()
                                .filter(fault -> fault.at().toNanos() < untilNanos)
                                .toList()))
                        .filter(healed -> untilNanos - healed.toNanos() >= minNanos)
                        .ifPresent(healed -> periods.add(0, new Calm(healed.toNanos(), untilNanos)));
            }
            previousNanos = untilNanos;
        }
        return periods;
    }
}
