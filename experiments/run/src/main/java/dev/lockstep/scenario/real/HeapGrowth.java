package dev.lockstep.scenario.real;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ProbeSchedule;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.scenario.RealResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.regression.SimpleRegression;

/**
 * The trend of the live heap in a run on real threads or processes. On threads, it excludes the memory that grows by design: checks, metrics,
 * the nodes' storage and the workload's data. The trend is a linear regression over the last three quarters of the
 * measurement.
 *
 * @param mebibytesPerMinute the slope
 * @param error the part of the slope that may not be a leak, which covers its 95 % confidence interval, the resolution,
 *     and any decline in the second half
 * @param collections the number of forced garbage collections to which the line is fitted
 */
public record HeapGrowth(double mebibytesPerMinute, double error, int collections) {

    /** The shortest measurement in which the heap is probed. */
    @Internal
    public static final int MIN_SECONDS = ProbeSchedule.MIN_SECONDS;

    /** The time from the start of the measurement to the first probe. */
    @Internal
    public static final int FIRST_PROBE_SECONDS = ProbeSchedule.FIRST_SECONDS;

    /** The entry that a result's {@code measures} have if the heap has a trend, but the leak check could not decide. */
    @Internal
    public static final String IN_DOUBT = "leak.undecided";

    private static final double SECONDS_PER_MINUTE = 60;

    /** With fewer points, the confidence interval is too wide to be useful. */
    private static final int MIN_PROBES = 5;

    /** Caches, tables and queues reach their working size in this fraction of the run. */
    private static final double SETTLING_FRACTION = 0.25;

    /** Total growth below this may be due to class loading, spare capacity in collections or messages in flight. */
    private static final double RESOLUTION_MEBIBYTES = 3;

    /**
     * The growth of the run's own time series. One second of resource samples and latencies takes about 2 KiB; the rest
     * is a margin.
     */
    private static final double SERIES_MEBIBYTES_PER_MINUTE = 0.2;

    private record Probe(double minutes, double liveMebibytes, double retainedMebibytes) {

        double restMebibytes() {
            return liveMebibytes - retainedMebibytes;
        }
    }

    /**
     * Returns the heap growth of a run, or empty if the run was too short or its heap was not probed. On real processes,
     * it is that of the server that grows most, and empty unless every server has one.
     */
    public static Optional<HeapGrowth> of(RealResult result) {
        if (!result.ranOnProcesses()) {
            return of(result.samples(), result.measuredFromSeconds());
        }
        List<Optional<HeapGrowth>> servers = ProcessMetric.heapGrowths(result);
        return servers.contains(Optional.<HeapGrowth>empty())
                ? Optional.empty()
                : worst(servers.stream().flatMap(Optional::stream));
    }

    /** Returns the growth of a heap from which nothing is excluded, given its MiB by the seconds since measuring began. */
    @Internal
    public static Optional<HeapGrowth> ofSeries(SortedMap<Double, Double> mebibytes) {
        List<Probe> probes = new ArrayList<>();
        mebibytes.forEach((seconds, live) -> probes.add(new Probe(seconds / SECONDS_PER_MINUTE, live, 0)));
        return trend(settled(probes));
    }

    /** Returns the growth that exceeds its error by most. */
    @Internal
    public static Optional<HeapGrowth> worst(Stream<HeapGrowth> growths) {
        return growths.max(Comparator.comparingDouble(growth -> growth.mebibytesPerMinute - growth.error));
    }

    /** Returns the time of the probe that follows one at this time, since measuring began. */
    @Internal
    public static double nextProbeSeconds(double seconds) {
        return ProbeSchedule.nextSeconds(seconds);
    }

    /** Returns the {@link #margin} of a measurement of this length without noise, or empty if it is too short. */
    @Internal
    public static Optional<Double> smallestLeakIn(double seconds) {
        SortedMap<Double, Double> flat = new TreeMap<>();
        for (double at = FIRST_PROBE_SECONDS; seconds >= MIN_SECONDS && at < seconds; at = nextProbeSeconds(at)) {
            flat.put(at, 0.0);
        }
        return ofSeries(flat).map(HeapGrowth::margin);
    }

    /**
     * Returns whether the slope would be a leak in a measurement of this length if it were steady. A buffer that doubles
     * grows in steps, so its error can exceed its slope.
     */
    @Internal
    public boolean isSuspect(double seconds) {
        return mebibytesPerMinute > smallestLeakIn(seconds).orElse(Double.POSITIVE_INFINITY);
    }

    /** Returns the slope of the memory that {@link #of} excludes, in MiB per minute; NaN without probes. */
    @Internal
    public static double ofRetained(RealResult result) {
        return fit(settled(result.samples(), result.measuredFromSeconds()), Probe::retainedMebibytes)
                .getSlope();
    }

    static Optional<HeapGrowth> of(List<ResourceSample> samples, double fromSeconds) {
        return trend(settled(samples, fromSeconds));
    }

    private static Optional<HeapGrowth> trend(List<Probe> probes) {
        int count = probes.size();
        if (count < MIN_PROBES) {
            return Optional.empty();
        }
        SimpleRegression line = fit(probes, Probe::restMebibytes);
        double resolution = RESOLUTION_MEBIBYTES / (probes.get(count - 1).minutes - probes.get(0).minutes);
        // the growth of a bounded structure slows down as it fills, and that of a leak does not
        double decline = line.getSlope()
                - fit(probes.subList(count / 2, count), Probe::restMebibytes).getSlope();
        double error = line.getSlopeConfidenceInterval() + Math.max(resolution, decline);
        return Optional.of(new HeapGrowth(line.getSlope(), error, count));
    }

    /**
     * Returns whether the growth is a leak: the slope exceeds the error plus the growth of the run's own time series.
     */
    public boolean isCertain() {
        return mebibytesPerMinute > margin();
    }

    /** Returns the slope up to which growth is no certain leak: the smallest leak that the run could have seen. */
    @Internal
    public double margin() {
        return error + SERIES_MEBIBYTES_PER_MINUTE;
    }

    /** Returns the growth that has this {@link #margin}. */
    static HeapGrowth withMargin(double mebibytesPerMinute, double margin, int collections) {
        return new HeapGrowth(mebibytesPerMinute, margin - SERIES_MEBIBYTES_PER_MINUTE, collections);
    }

    private static List<Probe> settled(List<ResourceSample> samples, double fromSeconds) {
        List<Probe> probes = new ArrayList<>();
        for (ResourceSample sample : samples) {
            Double live = sample.figures().get(ResourceFigure.LIVE_HEAP);
            Double retained = sample.figures().get(ResourceFigure.RETAINED_HEAP);
            if (live != null && retained != null) {
                double minutes = (sample.atNanos() / NANOS_PER_SECOND - fromSeconds) / SECONDS_PER_MINUTE;
                probes.add(new Probe(minutes, live, retained));
            }
        }
        return settled(probes);
    }

    private static List<Probe> settled(List<Probe> probes) {
        double settledMinutes = probes.isEmpty() ? 0 : SETTLING_FRACTION * probes.getLast().minutes;
        return probes.stream().filter(probe -> probe.minutes >= settledMinutes).toList();
    }

    private static SimpleRegression fit(List<Probe> probes, ToDoubleFunction<Probe> mebibytes) {
        SimpleRegression line = new SimpleRegression();
        probes.forEach(probe -> line.addData(probe.minutes, mebibytes.applyAsDouble(probe)));
        return line;
    }
}
