package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.measure.cluster.LeaderMeasure;
import dev.lockstep.metric.MachineMetrics;
import dev.lockstep.page.Block;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Prose;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The part of a report on shared machines and unavailable groups. */
public final class MachineReport {

    private static final int MAX_ROWS = 16;

    private final RunResult result;
    private final List<MachineUse> machines;

    public MachineReport(RunResult result) {
        this.result = result;
        this.machines = new MeasuredRun(result).machines();
    }

    boolean hasMachines() {
        return !machines.isEmpty();
    }

    /** Adds nothing if the run has neither groups nor machines. */
    public void addTo(Report report, TimeCharts time) {
        ClusterOverTime overTime = result.clusterOverTime();
        unavailable().ifPresent(text -> report.section("Groups").pageOnly(() -> new Prose("Groups: " + text + ".")));
        if (overTime != null && !overTime.unavailableGroups().isEmpty()) {
            report.section("Groups").pageOnly(() -> time.unavailableGroups(overTime));
        }
        if (hasMachines()) {
            report.section("Machines");
            imbalance().ifPresent(text -> report.pageOnly(() -> new Prose("Imbalance: " + text + ".")));
            report.table(table());
            if (overTime != null) {
                report.charts(() -> heatMaps(overTime, time));
            }
        }
    }

    /** Describes the unavailable groups, if they were measured. */
    Optional<String> unavailable() {
        Number max = result.measures().get(LeaderMeasure.UNAVAILABLE_MAX);
        Number seconds = result.measures().get(LeaderMeasure.UNAVAILABLE_SECONDS);
        if (max == null || seconds == null) {
            return Optional.empty();
        }
        return Optional.of(
                max.longValue() == 0
                        ? "none was unavailable after its first election"
                        : "up to " + ReportNumbers.integer(max.longValue()) + " unavailable at once, for "
                                + ReportNumbers.above(seconds) + ReportNumbers.thousandths(seconds.doubleValue())
                                + " group-seconds in all");
    }

    /** Describes the imbalance of the machines, if it was measured. */
    Optional<String> imbalance() {
        Map<String, Number> values = MachineMetrics.of(machines);
        List<String> parts = new ArrayList<>();
        addRatio(parts, "leaders", values.get(MachineMetrics.LEADER_IMBALANCE));
        addRatio(parts, "load", values.get(MachineMetrics.LOAD_IMBALANCE));
        addRatio(parts, "CPU", values.get(MachineMetrics.CPU_IMBALANCE));
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts) + " (highest machine / mean)");
    }

    private static void addRatio(List<String> parts, String name, @Nullable Number ratio) {
        if (ratio != null) {
            parts.add(name + " " + ReportNumbers.hundredths(ratio.doubleValue()));
        }
    }

    /** Returns all machines by id if they fit, and otherwise the busiest first. */
    private TextTable table() {
        boolean fits = machines.size() <= MAX_ROWS;
        List<Column> columns = columns();
        TextTable table = new TextTable()
                .text(fits ? "machine" : "busiest of " + ReportNumbers.integer(machines.size()))
                .figures(columns.stream().map(Column::header).toArray(String[]::new));
        for (MachineUse machine : fits ? machines : busiest(MAX_ROWS)) {
            List<String> cells = new ArrayList<>(List.of("machine " + machine.machine()));
            columns.forEach(column -> cells.add(column.text(machine)));
            table.row(cells.toArray(String[]::new));
        }
        return table;
    }

    private List<MachineUse> busiest(int count) {
        return machines.stream()
                .sorted(Comparator.<MachineUse>comparingDouble(machine -> -orZero(machine.cpu()))
                        .thenComparingDouble(machine -> -orZero(machine.operationsPerSecond()))
                        .thenComparingDouble(machine -> -orZero(machine.leaders())))
                .limit(count)
                .toList();
    }

    private static double orZero(@Nullable Number value) {
        return value == null ? 0 : value.doubleValue();
    }

    /** Returns the columns that were measured. A NIC with unlimited bandwidth is not. */
    private List<Column> columns() {
        List<Column> columns = new ArrayList<>(List.of(
                new Column("replicas", MachineUse::replicas, false),
                new Column("leaders", MachineUse::leaders, false),
                new Column("operations/s", MachineUse::operationsPerSecond, false),
                new Column("CPU", MachineUse::cpu, true),
                new Column("top replica, of a core", MachineUse::busiestReplicaCpu, true),
                new Column("disk", MachineUse::disk, true)));
        if (machines.stream().anyMatch(machine -> orZero(machine.networkCard()) > 0)) {
            columns.add(new Column("NIC", MachineUse::networkCard, true));
        }
        columns.removeIf(column -> column.value.apply(machines.get(0)) == null);
        return columns;
    }

    private record Column(String header, Function<MachineUse, @Nullable Number> value, boolean isFraction) {

        String text(MachineUse machine) {
            double number = orZero(value.apply(machine));
            return isFraction ? NumberFormats.fixed(100 * number, 1) + " %" : ReportNumbers.integer(Math.round(number));
        }
    }

    private List<Block> heatMaps(ClusterOverTime overTime, TimeCharts time) {
        List<Block> maps = new ArrayList<>();
        addHeatMap(maps, "CPU utilization, %", overTime.cpu(), 100, overTime, time);
        addHeatMap(maps, "Leaders", overTime.leaders(), 1, overTime, time);
        addHeatMap(maps, "Operations/s served by leaders", overTime.operationsPerSecond(), 1, overTime, time);
        return maps;
    }

    private void addHeatMap(
            List<Block> maps,
            String measure,
            List<List<Double>> rows,
            double scale,
            ClusterOverTime overTime,
            TimeCharts time) {
        if (rows.isEmpty()) {
            return;
        }
        int perRow = overTime.machinesPerRow();
        List<List<@Nullable Double>> values = new ArrayList<>();
        for (List<Double> row : rows) {
            List<@Nullable Double> cells = new ArrayList<>();
            row.forEach(value -> cells.add(Math.rint(value * scale * 100) / 100));
            values.add(cells);
        }
        maps.add(new HeatMap(
                measure + (perRow == 1 ? "" : ": the highest of every " + perRow + " machines"),
                time.intervals(rows.get(0).size(), overTime.machineIntervalSeconds()),
                ChartAxis.categories(
                        "machine",
                        IntStream.range(0, rows.size())
                                .mapToObj(row -> String.valueOf(row * perRow))
                                .toList()),
                measure,
                values));
    }
}
