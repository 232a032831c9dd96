package dev.lockstep.bench;

import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How throughput scales with the number of nodes, over cases that differ only in size.
 *
 * @param name the name of the group
 * @param rows the cases, from the smallest cluster to the largest
 */
public record ScalingGroup(String name, List<Row> rows) {

    public ScalingGroup {
        rows = List.copyOf(rows);
    }

    /**
     * One case of a scaling group.
     *
     * @param name the name of the case
     * @param nodes the number of replicas
     * @param operationsPerSecond successful operations per second, averaged over seeds
     * @param speedup the throughput relative to that of the smallest cluster
     * @param efficiency the speedup divided by the relative cluster size: 1 for linear scaling, and 1/n if n times as
     *     many nodes add no throughput (Eager, Zahorjan and Lazowska, "Speedup versus efficiency in parallel systems",
     *     IEEE Transactions on Computers 38(3), 1989)
     * @param messagesPerOperation network messages per successful operation
     * @param latencyP50Millis the median latency, averaged over seeds; null if no operation succeeded
     */
    public record Row(
            String name,
            int nodes,
            double operationsPerSecond,
            double speedup,
            double efficiency,
            double messagesPerOperation,
            @Nullable Double latencyP50Millis) {}

    /**
     * Returns the scaling groups of a suite, in suite order. A group is omitted unless at least two of its cases have
     * run with nonzero throughput.
     *
     * @param result the result of a sweep over {@link BenchSuite#arms}
     */
    public static List<ScalingGroup> of(BenchSuite suite, SweepResult result) {
        Map<String, List<CellResult>> cells = new LinkedHashMap<>();
        for (int index = 0; index < suite.cases().size(); index++) {
            String group = suite.cases().get(index).scaling();
            CellResult cell = result.cells().get(index);
            if (group != null && throughput(cell) > 0) {
                cells.computeIfAbsent(group, name -> new ArrayList<>()).add(cell);
            }
        }
        List<ScalingGroup> groups = new ArrayList<>();
        cells.forEach((name, ofGroup) -> {
            if (ofGroup.size() > 1) {
                groups.add(new ScalingGroup(name, rows(ofGroup)));
            }
        });
        return groups;
    }

    private static List<Row> rows(List<CellResult> cells) {
        List<CellResult> sorted = new ArrayList<>(cells);
        sorted.sort(Comparator.comparingInt(ScalingGroup::nodes));
        CellResult smallest = sorted.get(0);
        List<Row> rows = new ArrayList<>();
        for (CellResult cell : sorted) {
            double speedup = throughput(cell) / throughput(smallest);
            rows.add(new Row(
                    cell.cell().scenario().name(),
                    nodes(cell),
                    throughput(cell),
                    speedup,
                    speedup * nodes(smallest) / nodes(cell),
                    mean(cell, "messages", 0) / mean(cell, "operationsSucceeded", 1),
                    latency(cell)));
        }
        return rows;
    }

    private static int nodes(CellResult cell) {
        return cell.cell().scenario().nodes();
    }

    private static double throughput(CellResult cell) {
        return mean(cell, RunFigures.OPERATIONS_PER_SECOND, 0);
    }

    private static @Nullable Double latency(CellResult cell) {
        Estimate estimate = cell.measures().get(RunFigures.LATENCY_P50);
        return estimate == null ? null : estimate.mean();
    }

    private static double mean(CellResult cell, String metric, double otherwise) {
        Estimate estimate = cell.measures().get(metric);
        return estimate == null ? otherwise : estimate.mean();
    }
}
