package dev.lockstep.measure.availability;

import dev.lockstep.random.Mix;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Workload;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The mean think time in each closed-loop phase of a workload. */
final class ThinkTimes {

    /** The marker for an open-loop phase, which has no think time. */
    static final long OPEN_LOOP = -1;

    private static final int SAMPLES = 256;

    private final long[] startNanos;
    private final long[] meanNanos;

    ThinkTimes(Workload workload) {
        Workload load = Renewals.mainLoad(workload);
        List<Workload> phases = load instanceof Phases several ? several.phases() : List.of(load);
        startNanos = phases.stream().mapToLong(phase -> phase.start().toNanos()).toArray();
        meanNanos = phases.stream()
                .mapToLong(phase -> phase instanceof ClosedLoop closed ? meanNanos(closed) : OPEN_LOOP)
                .toArray();
    }

    private static long meanNanos(ClosedLoop phase) {
        var thinkNanos = phase.thinkTime().nanos();
        return (long) LongStream.rangeClosed(1, SAMPLES)
                .mapToDouble(sample -> Math.max(0, thinkNanos.sample(Mix.mix64(sample))))
                .average()
                .orElseThrow();
    }

    /** Returns the mean think time of the phase at the given time, or {@link #OPEN_LOOP}. */
    long nanosAt(long timeNanos) {
        int found = Arrays.binarySearch(startNanos, timeNanos);
        return meanNanos[found >= 0 ? found : Math.max(0, -found - 2)];
    }
}
