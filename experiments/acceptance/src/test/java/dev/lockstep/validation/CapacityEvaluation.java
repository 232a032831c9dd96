package dev.lockstep.validation;

import dev.lockstep.calibration.fit.Benchmark;
import dev.lockstep.calibration.fit.BenchmarkScenarios;
import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.TextFiles;
import dev.lockstep.host.CostModel;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.network.Topology;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.syntax.FormatHeader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.math3.stat.StatUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compares the held-out rows of a table with long simulations, and with {@link CapacityArithmetic}. Lower bounds count as exact. */
@Command(name = "CapacityEvaluation", mixinStandardHelpOptions = true)
public final class CapacityEvaluation implements Runnable {

    /** A slow benchmark runs longer, because its requests complete in bursts. */
    private static final int MIN_REQUESTS_PER_CLIENT = 20;

    private enum Column {
        FITTED,
        DEFAULT,
        ARITHMETIC,
        RANGE
    }

    @Parameters(index = "0", paramLabel = "CSV")
    private Path table = Path.of("");

    @Parameters(index = "1", paramLabel = "COSTFILE")
    private String costFile = "";

    @Option(
            names = "--columns",
            split = ",",
            defaultValue = "fitted,default,arithmetic",
            description = "Any of ${COMPLETION-CANDIDATES}. RANGE runs every fit.")
    private Set<Column> columns = EnumSet.noneOf(Column.class);

    @Option(names = "--rows", split = ",", description = "Numbers of held-out rows, from 1. Default: all.")
    private List<Integer> rows = new ArrayList<>();

    @Option(names = "--seconds", description = "The minimum length of the load. Default: ${DEFAULT-VALUE}.")
    private double seconds = 20;

    private final Map<String, List<Double>> errors = new LinkedHashMap<>();
    private final List<Boolean> isInRange = new ArrayList<>();

    public static void main(String[] args) {
        System.exit(new CommandLine(new CapacityEvaluation())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .execute(args));
    }

    @Override
    public void run() {
        FittedCosts model = LockstepMapper.yaml()
                .bind(
                        FormatHeader.COSTS.removeFrom(
                                costFile, LockstepMapper.yaml().readTree(TextFiles.read("costs", costFile))),
                        FittedCosts.class);
        List<BenchmarkPoint> points = Measurements.read(List.of(table), null).points();
        List<BenchmarkPoint> heldOut =
                points.stream().filter(BenchmarkPoint::isHeldOut).toList();
        CapacityArithmetic arithmetic = new CapacityArithmetic(
                points.stream().filter(point -> !point.isHeldOut()).toList());
        for (int row = 1; row <= heldOut.size(); row++) {
            if (rows.isEmpty() || rows.contains(row)) {
                print("%d", row);
                evaluate(heldOut.get(row - 1), model, arithmetic);
            }
        }
        errors.forEach((name, all) -> print(
                "%s: median %.2f, worst %.2f, %d of %d within 2%n",
                name,
                StatUtils.percentile(
                        all.stream().mapToDouble(Double::doubleValue).toArray(), 50),
                Collections.max(all),
                all.stream().filter(error -> error <= 2).count(),
                all.size()));
        if (!isInRange.isEmpty()) {
            print("range: contains %d of %d%n", Collections.frequency(isInRange, true), isInRange.size());
        }
    }

    private void evaluate(BenchmarkPoint point, FittedCosts model, CapacityArithmetic arithmetic) {
        print(
                " | %s | measured %s%.1f",
                Benchmark.of(point).description(), point.isLowerBound() ? ">=" : "", point.throughput());
        Optional.ofNullable(point.latency()).ifPresent(latency -> print(", %.2f ms", latency.toNanos() / 1e6));
        Scenario scenario = scenario(point, model.fittedFor());
        DoubleSummaryStatistics range = new DoubleSummaryStatistics();
        if (columns.contains(Column.FITTED) || columns.contains(Column.RANGE)) {
            RunResult result = simulate(scenario, model.costs(), model.disk(), model.topology());
            compare("fitted", point, result);
            range.accept(requests(result).operationsPerSecond());
        }
        if (columns.contains(Column.RANGE)) {
            model.alternatives()
                    .forEach(fit -> range.accept(requests(simulate(scenario, fit.costs(), fit.disk(), fit.topology()))
                            .operationsPerSecond()));
            isInRange.add(range.getMin() <= point.throughput() && point.throughput() <= range.getMax());
            print(" | range %.1f to %.1f", range.getMin(), range.getMax());
        }
        if (columns.contains(Column.DEFAULT)) {
            compare("default", point, Runner.run(scenario, 1));
        }
        if (columns.contains(Column.ARITHMETIC)) {
            compare(
                    "arithmetic",
                    point,
                    arithmetic.throughput(point),
                    1e3 * point.clients() / arithmetic.throughput(point));
        }
        print("%n");
    }

    private Scenario scenario(BenchmarkPoint point, String system) {
        Scenario base = Scenario.fromYaml((Presets.names().contains(system) ? "preset: " : "protocol: ") + system);
        double load = Math.max(seconds, MIN_REQUESTS_PER_CLIENT * point.clients() / point.throughput());
        return new BenchmarkScenarios(base)
                .scenario(Benchmark.of(point), Duration.ofMillis(Math.round(1e3 * load))).toBuilder()
                        .checks(Checks.none())
                        .build();
    }

    private static RunResult simulate(Scenario scenario, CostModel costs, Disk disk, Topology topology) {
        return Runner.run(
                scenario.toBuilder()
                        .costs(costs)
                        .disk(disk)
                        .network(scenario.network().withTopology(topology))
                        .build(),
                1);
    }

    private static WindowRequests requests(RunResult result) {
        return Objects.requireNonNull(result.window()).requests();
    }

    private void compare(String name, BenchmarkPoint point, RunResult result) {
        compare(
                name,
                point,
                requests(result).operationsPerSecond(),
                requests(result).latency().meanMillis());
        print(", %s leader changes", result.measures().getOrDefault("leaderChanges", Double.NaN));
    }

    private void compare(String name, BenchmarkPoint point, double throughput, double latencyMillis) {
        print(
                " | %s %.1f (%.2fx), %.2f ms",
                name, throughput, recordError(name + " throughput", throughput / point.throughput()), latencyMillis);
        Optional.ofNullable(point.latency())
                .ifPresent(latency -> recordError(name + " mean latency", 1e6 * latencyMillis / latency.toNanos()));
    }

    private double recordError(String name, double ratio) {
        double error = Math.max(ratio, 1 / ratio);
        errors.computeIfAbsent(name, unused -> new ArrayList<>()).add(error);
        return error;
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private static void print(String format, Object... values) {
        System.out.printf(Locale.ROOT, format, values);
    }
}
