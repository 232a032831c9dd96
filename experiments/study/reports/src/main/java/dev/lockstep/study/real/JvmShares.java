package dev.lockstep.study.real;

import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.realtime.ResourceUse;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.RealCell;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Divides the heap and the CPU time of runs on real threads between the replicas and Lockstep. Several runs give ranges. */
final class JvmShares {

    private final List<RealResult> runs;

    private JvmShares(List<RealResult> runs) {
        this.runs = runs;
    }

    /** Returns a line for each resource that all runs have measured. */
    static List<String> lines(List<RealCell> cells) {
        JvmShares shares = new JvmShares(cells.stream()
                .flatMap(cell -> cell.runs().stream())
                .map(run -> run.real())
                .toList());
        List<String> lines = new ArrayList<>();
        if (shares.runs.stream().noneMatch(RealResult::ranOnProcesses)) {
            shares.add(
                    lines,
                    "live heap (MiB): replicas %s, their storage %s, Lockstep %s",
                    "%,.1f",
                    List.of(
                            metric(ResourceValues.REPLICAS_HEAP),
                            metric(ResourceValues.STORAGE_HEAP),
                            metric(ResourceValues.OTHER_HEAP)));
            shares.add(
                    lines,
                    "CPU (cores): replicas %s (the busiest %s), Lockstep and JVM %s",
                    "%.3f",
                    List.of(
                            real -> replicaCores(real).getSum(),
                            real -> replicaCores(real).getMax(),
                            JvmShares::otherCores));
            shares.add(
                    lines,
                    "decoding and socket I/O for all nodes (cores): %s, counted for Lockstep",
                    "%.3f",
                    List.of(JvmShares::tcpCores));
            if (cells.size() > 1) {
                // a single cell has these in its table
                shares.add(
                        lines,
                        "heap growth per replica (MiB/min): %s",
                        "%,.1f",
                        List.of(metric(ResourceValues.HEAP_GROWTH_PER_REPLICA)));
                shares.add(
                        lines,
                        "GC pauses (ms): %s in a run, the longest %s",
                        "%,.0f",
                        List.of(metric(ResourceValues.PAUSED), metric(ResourceValues.LONGEST_PAUSE)));
            }
        }
        return lines;
    }

    private void add(List<String> lines, String line, String number, List<ToDoubleFunction<RealResult>> parts) {
        List<String> ranges = new ArrayList<>();
        for (ToDoubleFunction<RealResult> part : parts) {
            DoubleSummaryStatistics values = runs.stream().mapToDouble(part).summaryStatistics();
            if (!Double.isFinite(values.getMax())) {
                return;
            }
            String low = String.format(Locale.ROOT, number, values.getMin());
            String high = String.format(Locale.ROOT, number, values.getMax());
            ranges.add(low.equals(high) ? low : low + " to " + high);
        }
        lines.add(String.format(Locale.ROOT, line, ranges.toArray()));
    }

    private static ToDoubleFunction<RealResult> metric(String name) {
        return real -> real.value(ResourceMetrics.find(name).orElseThrow()).orElse(Double.NaN);
    }

    private static DoubleSummaryStatistics replicaCores(RealResult real) {
        DoubleSummaryStatistics cores = new DoubleSummaryStatistics();
        ResourceUse use = real.resources();
        if (use != null) {
            for (ResourceUse.NodeUse replica : use.replicas()) {
                Long nanos = replica.use().cpuNanos();
                cores.accept(nanos == null ? Double.NaN : (double) nanos / use.measuredNanos());
            }
        }
        return cores;
    }

    private static double tcpCores(RealResult real) {
        ResourceUse use = real.resources();
        Long nanos = use == null || !real.ranOverTcp() ? null : use.network().cpuNanos();
        return use == null || nanos == null ? Double.NaN : (double) nanos / use.measuredNanos();
    }

    private static double otherCores(RealResult real) {
        ResourceUse use = real.resources();
        Long nanos = use == null ? null : use.processCpuNanos();
        return use == null || nanos == null
                ? Double.NaN
                : Math.max(
                        0,
                        (double) nanos / use.measuredNanos()
                                - replicaCores(real).getSum());
    }
}
