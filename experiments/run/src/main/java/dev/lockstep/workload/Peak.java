package dev.lockstep.workload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * An interval of increased arrival rate: a {@link Rate.Spike}, or one period of a {@link Rate.Burst}.
 *
 * @param fromNanos the start of the peak
 * @param untilNanos the end of the peak
 */
public record Peak(long fromNanos, long untilNanos) {

    /**
     * Returns, in time order, the peaks of a workload that have baseline load before them and end before the workload
     * does.
     *
     * @param runTime the duration of the run, used if the workload has no stop time
     */
    public static List<Peak> of(Workload workload, Duration runTime) {
        List<Peak> peaks = new ArrayList<>();
        Workload load = Renewals.mainLoad(workload);
        List<Workload> phases = load instanceof Phases several ? several.phases() : List.of(load);
        for (Workload phase : phases) {
            if (phase instanceof OpenLoop open) {
                Duration stop = open.stop() == null ? runTime : open.stop();
                addAll(open.rate(), open.start().toNanos(), stop.toNanos(), peaks);
            }
        }
        return List.copyOf(peaks);
    }

    private static void addAll(Rate rate, long startNanos, long stopNanos, List<Peak> peaks) {
        if (rate instanceof Rate.Spike spike && spike.peak() > spike.base()) {
            add(startNanos + spike.at().toNanos(), spike.lasts(), startNanos, stopNanos, peaks);
        } else if (rate instanceof Rate.Burst burst && burst.peak() > burst.base()) {
            // Skip the first burst, which has no baseline before it.
            long everyNanos = burst.every().toNanos();
            for (long at = startNanos + everyNanos; at < stopNanos; at += everyNanos) {
                add(at, burst.lasts(), startNanos, stopNanos, peaks);
            }
        }
    }

    private static void add(long fromNanos, Duration lasts, long startNanos, long stopNanos, List<Peak> peaks) {
        long untilNanos = fromNanos + lasts.toNanos();
        if (fromNanos > startNanos && untilNanos < stopNanos) {
            peaks.add(new Peak(fromNanos, untilNanos));
        }
    }
}
