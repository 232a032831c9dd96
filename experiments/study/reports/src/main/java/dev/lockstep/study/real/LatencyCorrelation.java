package dev.lockstep.study.real;

import dev.lockstep.node.Internal;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.scenario.RealResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Which resources rise with latency, over the measured seconds of a run on real threads. A resource rises if both series
 * vary, their rank correlation is strong, and it stays significant after AR(1) prewhitening, for all pairs together.
 *
 * @param seconds the number of measured samples in which an operation succeeded
 * @param resources the resources that were measured in enough of them, most strongly correlated first
 */
@Internal
public record LatencyCorrelation(int seconds, List<Resource> resources) {

    static final int MIN_SECONDS = 10;

    private static final double MIN_COEFFICIENT = 0.5;
    private static final double SIGNIFICANCE_LEVEL = 0.05;
    private static final double NANOS_PER_SECOND = 1e9;

    /** A resource that varies by less than this fraction of its highest value is steady, whatever the order of its values. */
    private static final double MIN_RANGE = 0.1;

    /** A short pause shows only in the maximum, and a uniform slowdown best in the mean. */
    private static final List<ResourceFigure> LATENCIES =
            List.of(ResourceFigure.LATENCY_MEAN, ResourceFigure.LATENCY_MAX);

    private static final List<Signal> SIGNALS = List.of(
            new Signal("GC", ResourceFigure.PAUSED, "pause time"),
            new Signal("CPU", ResourceFigure.PROCESS_CPU, "use by the JVM"),
            new Signal("CPU", ResourceFigure.WAITING_THREADS, "run-queue delay"),
            new Signal("disk", ResourceFigure.SYNC_LATENCY, "sync latency"));

    private record Signal(String resource, ResourceFigure figure, String label) {}

    /**
     * The strongest correlation of one resource.
     *
     * @param resource {@code GC}, {@code CPU} or {@code disk}
     * @param signal what was measured of it
     * @param latency the latency statistic that it was compared with
     * @param coefficient Spearman's rank correlation
     * @param probability the one-sided p-value of their relation, with Bonferroni's correction for all pairs of signal and statistic
     * @param rises whether the correlation is both strong and significant
     */
    public record Resource(
            String resource, String signal, String latency, double coefficient, double probability, boolean rises) {}

    public LatencyCorrelation {
        resources = List.copyOf(resources);
    }

    /** Analyses the samples after the warm-up. */
    public static LatencyCorrelation of(RealResult result) {
        return of(result.samples(), result.measuredFromSeconds());
    }

    static LatencyCorrelation of(List<ResourceSample> samples, double fromSeconds) {
        List<Map<ResourceFigure, Double>> measured = new ArrayList<>();
        double beganSeconds = 0;
        for (ResourceSample sample : samples) {
            if (beganSeconds >= fromSeconds && sample.figures().keySet().containsAll(LATENCIES)) {
                measured.add(sample.figures());
            }
            beganSeconds = sample.atNanos() / NANOS_PER_SECOND;
        }
        Comparator<Resource> strongestFirst = Comparator.comparing(Resource::rises)
                .thenComparingDouble(Resource::coefficient)
                .reversed();
        Map<String, Resource> strongest = new LinkedHashMap<>();
        for (Signal signal : SIGNALS) {
            List<Map<ResourceFigure, Double>> seconds = measured.stream()
                    .filter(second -> second.containsKey(signal.figure))
                    .toList();
            if (seconds.size() >= MIN_SECONDS) {
                LATENCIES.forEach(latency -> strongest.merge(
                        signal.resource, compare(signal, latency, seconds), BinaryOperator.minBy(strongestFirst)));
            }
        }
        return new LatencyCorrelation(
                measured.size(),
                strongest.values().stream().sorted(strongestFirst).toList());
    }

    private static Resource compare(Signal signal, ResourceFigure latency, List<Map<ResourceFigure, Double>> seconds) {
        double[] used = series(seconds, signal.figure);
        double[] waited = series(seconds, latency);
        RankCorrelation correlation = RankCorrelation.of(used, waited);
        double probability = Math.min(1, correlation.probability() * SIGNALS.size() * LATENCIES.size());
        boolean rises = correlation.coefficient() >= MIN_COEFFICIENT
                && probability < SIGNIFICANCE_LEVEL
                && varies(used)
                && varies(waited);
        return new Resource(
                signal.resource, signal.label, latency.label(), correlation.coefficient(), probability, rises);
    }

    private static double[] series(List<Map<ResourceFigure, Double>> seconds, ResourceFigure figure) {
        return seconds.stream()
                .mapToDouble(second -> Objects.requireNonNull(second.get(figure)))
                .toArray();
    }

    private static boolean varies(double[] values) {
        DoubleSummaryStatistics range = Arrays.stream(values).summaryStatistics();
        return range.getMax() - range.getMin() > MIN_RANGE * range.getMax();
    }

    /** Describes the result in a few sentences. */
    String text() {
        if (resources.isEmpty()) {
            return "No verdict on which resource rises with latency: it requires " + MIN_SECONDS
                    + " sampled seconds with successful operations.";
        }
        String untested = SIGNALS.stream()
                .map(Signal::resource)
                .distinct()
                .filter(name -> resources.stream().noneMatch(one -> one.resource.equals(name)))
                .map(name -> " There are too few samples of " + name + ".")
                .collect(Collectors.joining());
        String rising = resources.stream()
                .filter(Resource::rises)
                .map(one -> String.format(
                        Locale.ROOT,
                        "%s %s rises with %s (rank correlation %.2f)",
                        one.resource,
                        one.signal,
                        one.latency,
                        one.coefficient))
                .collect(Collectors.joining("; "));
        if (rising.isEmpty()) {
            return "No resource ("
                    + resources.stream().map(Resource::resource).sorted().collect(Collectors.joining(", "))
                    + ") rises with latency clearly enough to rule out chance in " + seconds + " samples." + untested;
        }
        return "In " + seconds + " samples, " + rising + ". That is a correlation, not necessarily a cause." + untested;
    }
}
