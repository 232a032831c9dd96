package dev.lockstep.study.real;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.metric.RowKey;
import dev.lockstep.metric.RowKeys;
import dev.lockstep.metric.Split;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.realtime.ThreadUse;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RoleUse;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.RealCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The resources of the replicas on real threads, with a row for each cell, seed, and node or value of a label. */
@Internal
public final class ReplicaResources {
    private static final double MEBIBYTE = 1 << 20;
    private static final List<String> PER_OPERATION =
            List.of(ResourceValues.CPU_PER_REPLICA, ResourceValues.ALLOCATED_PER_REPLICA);
    private static final List<String> PER_SECOND =
            List.of(ResourceValues.CORES_PER_REPLICA, ResourceValues.ALLOCATION_RATE_PER_REPLICA);

    /** A run of a cell, whose parameters are only those that vary. */
    public record Run(Map<String, String> parameters, Scenario scenario, RealResult result) {}

    private ReplicaResources() {}

    /** Returns the runs of some cells. */
    public static List<Run> runsOf(List<RealCell> cells) {
        Map<String, String> shared = Frame.of(List.of(), List.of(), List.of())
                .sharing(Lists.transform(cells, RealCell::cell))
                .shared();
        return cells.stream()
                .flatMap(cell -> cell.runs().stream()
                        .map(run -> new Run(
                                Maps.filterKeys(cell.cell().parameters(), name -> !shared.containsKey(name)),
                                cell.cell().scenario(),
                                run.real())))
                .toList();
    }

    /** Returns CPU time and allocation per operation, or per second if none succeeded, and the heap. */
    public static Frame of(List<Run> runs, Split split) {
        split.requireApplicable(Lists.transform(runs, Run::scenario));
        boolean hasOperations =
                runs.stream().anyMatch(run -> run.result.operations().succeeded() > 0);
        List<Metric> metrics =
                Frame.plus(hasOperations ? PER_OPERATION : PER_SECOND, ResourceValues.HEAP_PER_REPLICA).stream()
                        .map(name -> ResourceMetrics.find(name).orElseThrow())
                        .toList();
        List<String> parameters = runs.stream()
                .flatMap(run -> run.parameters.keySet().stream())
                .distinct()
                .toList();
        List<Frame.Row> rows = new ArrayList<>();
        for (Run run : runs) {
            RowKeys keys = new RowKeys(split, run.scenario);
            String verdict = RunValues.verdict(
                    run.result.verdict(), run.result.whyInvalid().isPresent(), List.of());
            run.result.roles().stream()
                    .collect(Collectors.groupingBy(
                            use -> keys.inRole(use.node(), use.role()),
                            () -> new TreeMap<>(RowKey.ORDER),
                            Collectors.toList()))
                    .forEach((key, uses) -> rows.add(new Frame.Row(
                            labels(
                                    split,
                                    Lists.transform(parameters, name -> run.parameters.getOrDefault(name, "")),
                                    key,
                                    run),
                            metrics.stream()
                                    .<@Nullable Record>map(metric -> value(metric.name(), uses, run.result))
                                    .toList(),
                            verdict)));
        }
        List<String> columns = Frame.plus(split.columnsAfter(parameters), Frame.SEED);
        return Frame.of(split.isByNode() ? Frame.plus(columns, "node") : columns, metrics, rows);
    }

    private static List<String> labels(Split split, List<String> cell, RowKey key, Run run) {
        List<String> labels = new ArrayList<>(cell);
        labels.addAll(key.labels());
        labels.add(String.valueOf(run.result.seed()));
        return split.isByNode() ? Frame.plus(labels, String.valueOf(key.node())) : labels;
    }

    /** A part has a value only if the whole run has one, and passed its checks. */
    private static @Nullable Measured value(String metric, List<RoleUse> uses, RealResult run) {
        if (!run.held() || !ResourceValues.of(run).containsKey(metric)) {
            return null;
        }
        ThreadUse total = uses.stream().map(RoleUse::use).reduce(new ThreadUse(0L, 0L), ThreadUse::plus);
        double operations = uses.stream().mapToDouble(RoleUse::operations).sum();
        double seconds = uses.stream().mapToDouble(RoleUse::seconds).sum();
        List<Long> heaps =
                uses.stream().flatMap(use -> Stream.ofNullable(use.heapBytes())).toList();
        return switch (metric) {
            case ResourceValues.CPU_PER_REPLICA -> ratio(total.cpuNanos(), 1e3 * operations);
            case ResourceValues.ALLOCATED_PER_REPLICA -> ratio(total.allocatedBytes(), operations);
            case ResourceValues.CORES_PER_REPLICA -> ratio(total.cpuNanos(), 1e9 * seconds);
            case ResourceValues.ALLOCATION_RATE_PER_REPLICA -> ratio(total.allocatedBytes(), MEBIBYTE * seconds);
            default -> ratio(heaps.stream().mapToLong(Long::longValue).sum(), MEBIBYTE * heaps.size());
        };
    }

    private static @Nullable Measured ratio(@Nullable Long total, double per) {
        return total == null || per == 0 ? null : Measured.of(total / per);
    }
}
