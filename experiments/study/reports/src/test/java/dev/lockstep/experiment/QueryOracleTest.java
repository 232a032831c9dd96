package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.BYTES;
import static dev.lockstep.metric.Metrics.CPU_UTILIZATION;
import static dev.lockstep.metric.Metrics.DISK_BYTES;
import static dev.lockstep.metric.Metrics.DISK_UTILIZATION;
import static dev.lockstep.metric.Metrics.FAILED;
import static dev.lockstep.metric.Metrics.LATENCY_MAX;
import static dev.lockstep.metric.Metrics.LATENCY_MEAN;
import static dev.lockstep.metric.Metrics.LATENCY_P50;
import static dev.lockstep.metric.Metrics.LATENCY_P99;
import static dev.lockstep.metric.Metrics.MESSAGES;
import static dev.lockstep.metric.Metrics.NIC_UTILIZATION;
import static dev.lockstep.metric.Metrics.OFFERED;
import static dev.lockstep.metric.Metrics.SUCCESS_RATIO;
import static dev.lockstep.metric.Metrics.THROUGHPUT;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.metric.Split;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.study.query.RecordedRuns;
import java.util.Collection;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares recordings with the built-in metrics of the same run without a recorder, on generated scenarios. */
class QueryOracleTest {
    private static final Metric SUCCESSES =
            Signal.of(Request.class).where(Request::succeeded).sum("ownSuccesses");
    private static final Metric INVOCATIONS =
            Signal.of(ClientEvent.Invoked.class).sum("wholeRun.invocations");
    private static final List<Metric> BUILT_IN = List.of(
            THROUGHPUT, FAILED, SUCCESS_RATIO, LATENCY_P50, LATENCY_P99, LATENCY_MEAN, LATENCY_MAX, MESSAGES, BYTES);
    private static final List<Metric> ADDITIVE = List.of(THROUGHPUT, OFFERED, MESSAGES, BYTES, SUCCESSES, INVOCATIONS);

    private static final List<Metric> USAGE = List.of(CPU_UTILIZATION, NIC_UTILIZATION, DISK_UTILIZATION, DISK_BYTES);

    private static final Signal<Request> MILLIS =
            Signal.of(Request.class, Request::millis).in(Metric.Unit.MILLIS);
    private static final Map<Metric, Metric> RESTATED = Map.of(
            LATENCY_P50, MILLIS.percentile("ownP50", 50),
            LATENCY_P99, MILLIS.percentile("ownP99", 99),
            LATENCY_MEAN, MILLIS.statistic("ownMean", DoubleSummaryStatistics::getAverage),
            LATENCY_MAX, MILLIS.statistic("ownMax", DoubleSummaryStatistics::getMax),
            SUCCESS_RATIO, Signal.of(Request.class).share("ownSucceeded", Request::succeeded),
            OFFERED, Signal.of(Request.class).rate("ownOffered"),
            MESSAGES, Signal.of(Sent.class).sum("wholeRun.ownMessages"));
    private static final Metric INVOCATION_RATE =
            Signal.of(ClientEvent.Invoked.class).rate("ownInvocationRate");

    /** The bins of both kinds of metric are 0.1 % wide. */
    private static final double PRECISION = 0.003;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("scenarios", 30));
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("seeds")
    void theWindowEqualsTheBuiltInMetricsAndThePartsAddUp(long seed) {
        String yaml = generated(new SplittableRandom(seed));
        Scenario scenario = ScenarioTree.parse(yaml).bind();
        RecordedRuns window = new RecordedRuns(Split.NONE, BUILT_IN);
        RecordedRuns whole = new RecordedRuns(Split.NONE, ADDITIVE);
        RecordedRuns parts = new RecordedRuns(Split.NONE.byNode().byKind(), ADDITIVE);
        RecordedRuns periods =
                new RecordedRuns(Split.NONE.every(ofMillis(250)).byNode().byKind(), ADDITIVE);

        RunResult plain = Runner.run(scenario, seed);
        RunResult recorded = record(Runner.prepare(scenario, seed), List.of(window, whole, parts, periods));

        assertThat(recorded.fingerprint()).isEqualTo(plain.fingerprint());
        assertThat(recorded.checks()).isEqualTo(plain.checks());
        for (Metric metric : BUILT_IN) {
            assertThat(new DataTable(window).column(metric))
                    .as("%s of%n%s", metric, yaml)
                    .containsExactly(new double[] {expected(plain, metric)}, within(1e-6));
        }
        double backlogPerSecond = plain.caveats().stream()
                .filter(note -> note.kind() == RunNote.Kind.STARTUP_BACKLOG)
                .mapToDouble(RunNote::value)
                .map(backlog -> backlog / seconds(Objects.requireNonNull(plain.window())))
                .sum();
        for (Metric metric : ADDITIVE) {
            assertThat(sum(parts, metric))
                    .as("%s of%n%s", metric, yaml)
                    .isCloseTo(sum(whole, metric) + (metric.equals(THROUGHPUT) ? backlogPerSecond : 0), within(1e-6));
        }
        assertThat(sum(periods, MESSAGES)).isEqualTo(sum(whole, MESSAGES));
        assertThat(sum(periods, BYTES)).isEqualTo(sum(whole, BYTES));
        assertThat(sum(periods, SUCCESSES))
                .isEqualTo((double) plain.operations().succeeded());
        assertThat(sum(periods, INVOCATIONS))
                .isEqualTo((double) plain.operations().invoked());
        assertThat(integral(periods, THROUGHPUT)).isCloseTo(sum(periods, SUCCESSES), within(1e-6));
        assertThat(integral(periods, OFFERED)).isCloseTo(sum(periods, INVOCATIONS), within(1e-6));
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("seeds")
    void aSignalThatRestatesABuiltInMetricEqualsIt(long seed) {
        String yaml = generated(new SplittableRandom(seed));
        Scenario scenario = ScenarioTree.parse(yaml).bind();
        List<Metric> metrics = Stream.of(RESTATED.keySet(), RESTATED.values(), List.of(INVOCATION_RATE))
                .flatMap(Collection::stream)
                .sorted(Comparator.comparing(Metric::name))
                .toList();
        List<Split> splits = List.of(Split.NONE, Split.NONE.byKind(), Split.NONE.every(ofMillis(700)));
        List<RecordedRuns> tables =
                splits.stream().map(split -> new RecordedRuns(split, metrics)).toList();

        record(Runner.prepare(scenario, seed), tables);

        for (RecordedRuns table : tables) {
            RESTATED.forEach((builtIn, own) -> assertEqual(
                    new DataTable(table).column(own), new DataTable(table).column(builtIn), own + " of " + yaml));
        }
        if (scenario.window() != null) {
            assertEqual(
                    new DataTable(tables.get(0)).column(INVOCATION_RATE),
                    new DataTable(tables.get(0)).column(OFFERED),
                    yaml);
        }
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("seeds")
    void aKeptRunGivesTheSameTablesAsASimulation(long seed) {
        String yaml = generated(new SplittableRandom(seed));
        Scenario scenario = ScenarioTree.parse(yaml).bind();
        Signal<Sent> bytes = Signal.of(Sent.class, Sent::bytes);
        List<Metric> metrics = Stream.of(
                        BUILT_IN, RESTATED.values(), List.of(bytes.rate("rate"), bytes.percentile("p80", 80)))
                .flatMap(Collection::stream)
                .sorted(Comparator.comparing(Metric::name))
                .toList();
        List<RecordedRuns> simulated = Stream.of(
                        Split.NONE.byKind(), Split.NONE.every(ofMillis(700)).byNode())
                .map(split -> new RecordedRuns(split, metrics))
                .toList();
        record(Runner.prepare(scenario, seed), simulated);
        Query query = Query.of(scenario, seed);
        query.table(THROUGHPUT);

        List<Query> reusing = List.of(query.byKind(), query.every(ofMillis(700)).byNode());
        for (int i = 0; i < reusing.size(); i++) {
            DataTable table = reusing.get(i).table(metrics.toArray(Metric[]::new));
            for (Metric metric : metrics) {
                assertThat(table.column(metric))
                        .as("%s of%n%s", metric, yaml)
                        .containsExactly(new DataTable(simulated.get(i)).column(metric));
            }
        }
    }

    @Tag("ci")
    @Test
    void requestsThatStillWaitCountInTheRunsOfAnExperiment() {
        Metric p99 = MILLIS.percentile("ownP99", 99).lowerIsBetter();
        Metric fast = Signal.of(Request.class)
                .share("fast", request -> request.millis() <= 60)
                .higherIsBetter();
        Scenario stopped = Scenario.fromYaml("{protocol: raft, nodes: 3, workload: {openLoop: {rate: 100}},"
                + " faults: [{crash: {nodes: 0-1, at: 5s}}], duration: 5900ms}");

        DataTable table = Query.of(stopped, 1).table(LATENCY_P99, p99, fast);
        ExperimentResult result = Experiment.of(stopped)
                .measure(p99)
                .threshold("ownP99<100ms")
                .seeds(1, 1)
                .run();

        assertThat(table.column(p99)[0]).isGreaterThan(800).isCloseTo(table.column(LATENCY_P99)[0], within(3.0));
        assertThat(table.column(fast)[0]).isBetween(0.7, 0.9);
        assertThatThrownBy(result::assertPassed).hasMessageContaining("ownP99");
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("seeds")
    @ValueSource(longs = 67) // retransmissions to a shared NIC
    void utilizationAddsUpAndStaysWithinCapacity(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        String yaml = withHardware(generated(random), random);
        Scenario scenario = ScenarioTree.parse(yaml).bind();
        RecordedRuns window = new RecordedRuns(Split.NONE, USAGE);
        RecordedRuns whole =
                new RecordedRuns(Split.NONE.every(scenario.duration()).byNode(), USAGE);
        RecordedRuns periods = new RecordedRuns(Split.NONE.every(ofMillis(7)), USAGE);
        RecordedRuns parts = new RecordedRuns(Split.NONE.every(ofMillis(7)).byNode(), USAGE);

        RunResult plain = Runner.run(scenario, seed);
        RunResult recorded = record(Runner.prepare(scenario, seed), List.of(window, whole, periods, parts));

        assertThat(recorded.fingerprint()).isEqualTo(plain.fingerprint());
        for (Metric metric : USAGE) {
            assertThat(new DataTable(window).column(metric)[0])
                    .as("%s of%n%s", metric, yaml)
                    .isCloseTo(expected(plain, metric), within(1e-6));
        }
        assertThat(sum(parts, DISK_BYTES)).isEqualTo(sum(periods, DISK_BYTES)).isEqualTo(expected(plain, DISK_BYTES));
        assertThat(integral(parts, DISK_UTILIZATION))
                .as(yaml)
                .isCloseTo(integral(whole, DISK_UTILIZATION), within(1e-6));
        // the busier direction and the busiest thread can change between periods
        double nic = integral(whole, NIC_UTILIZATION);
        assertThat(integral(parts, NIC_UTILIZATION)).as(yaml).isBetween(nic - 1e-6, 2 * nic + 1e-6);
        assertPartsOfMachines(scenario.cluster(), parts, periods, NIC_UTILIZATION, yaml);
        assertPartsOfMachines(scenario.cluster(), parts, periods, DISK_UTILIZATION, yaml);
        if (!yaml.contains("workerThreads")) {
            assertThat(integral(parts, CPU_UTILIZATION))
                    .as(yaml)
                    .isCloseTo(integral(whole, CPU_UTILIZATION), within(1e-6));
            assertPartsOfMachines(scenario.cluster(), parts, periods, CPU_UTILIZATION, yaml);
        }
    }

    private static void assertPartsOfMachines(
            Cluster cluster, RecordedRuns parts, RecordedRuns periods, Metric metric, String yaml) {
        double[] replicas = new DataTable(parts).column(metric);
        double[] busiest = new DataTable(periods).column(metric);
        for (int period = 0; period < busiest.length; period++) {
            double[] machines = new double[cluster.machines()];
            for (int node = 0; node < cluster.replicas(); node++) {
                machines[cluster.machineOf(node)] += replicas[period * cluster.replicas() + node];
            }
            assertThat(busiest[period])
                    .as("%s in period %d of%n%s", metric, period, yaml)
                    .isBetween(0.0, 1.0)
                    .isCloseTo(DoubleStream.of(machines).max().orElseThrow(), within(1e-5));
        }
    }

    private static String withHardware(String yaml, SplittableRandom random) {
        return String.join(
                "\n",
                yaml.replace("network: {", "network: {bandwidth: " + oneOf(random, "300kbps", "100Mbps") + ", "),
                "disk: {fsync: " + oneOf(random, "1ms", "30ms") + "}",
                "costs: {receiveMessage: " + oneOf(random, "20us", "3ms") + "}",
                yaml.contains("groups")
                        ? oneOf(random, "", "machines: {count: 3, cores: 1}", "machines: {count: 4, cores: 1}")
                        : "",
                yaml.contains("raft") ? oneOf(random, "", "", "options: {replication: {workerThreads: true}}") : "",
                yaml.contains("faults")
                        ? ""
                        : oneOf(
                                random,
                                "faults: [{slow: {node: 0-2, at: 900ms, lasts: 1s, cpuFactor: 9, diskFactor: 9}}]",
                                "faults: [{pause: {node: 0, at: 1s, lasts: 1s}}]"));
    }

    /** An absent value is NaN, and a lower bound is infinite. */
    private static void assertEqual(double[] own, double[] builtIn, String description) {
        assertThat(own).as(description).hasSameSizeAs(builtIn);
        for (int row = 0; row < own.length; row++) {
            if (Double.compare(own[row], builtIn[row]) != 0) {
                assertThat(own[row])
                        .as("row %d of %s", row, description)
                        .isCloseTo(builtIn[row], withinPercentage(100 * PRECISION));
            }
        }
    }

    private static RunResult record(Run run, List<RecordedRuns> tables) {
        List<MetricRecorder> recorders =
                tables.stream().map(RecordedRuns::newRecorder).toList();
        recorders.forEach(run::record);
        RunResult result = run.execute(ProgressListener.NONE);
        for (int i = 0; i < tables.size(); i++) {
            tables.get(i).add(Map.of(), run.scenario(), result, recorders.get(i));
        }
        return result;
    }

    private static double expected(RunResult result, Metric metric) {
        return Metrics.value(result, metric).orElse(Double.NaN);
    }

    private static double seconds(WindowResult window) {
        return window.untilSeconds() - window.fromSeconds();
    }

    private static double sum(RecordedRuns table, Metric metric) {
        return DoubleStream.of(new DataTable(table).column(metric))
                .filter(value -> !Double.isNaN(value))
                .sum();
    }

    private static double integral(RecordedRuns table, Metric rate) {
        double[] values = new DataTable(table).column(rate);
        List<String> from = new DataTable(table).labels("fromSeconds");
        List<String> until = new DataTable(table).labels("untilSeconds");
        return IntStream.range(0, values.length)
                .filter(row -> !Double.isNaN(values[row]))
                .mapToDouble(
                        row -> values[row] * (Double.parseDouble(until.get(row)) - Double.parseDouble(from.get(row))))
                .sum();
    }

    private static String generated(SplittableRandom random) {
        boolean isShort = random.nextInt(6) == 0;
        return String.join(
                "\n",
                oneOf(
                        random,
                        "protocol: raft\nnodes: 3",
                        "protocol: pbft\nnodes: 4",
                        "protocol: raft\nnodes: 6\ngroups: 2"),
                "clients: " + oneOf(random, "2", "4"),
                "duration: " + (isShort ? oneOf(random, "1050ms", "1300ms") : oneOf(random, "5s", "6100ms")),
                "workload: "
                        + oneOf(
                                random,
                                "{openLoop: {rate: 60}}",
                                "{openLoop: {rate: 150, start: 0s}}",
                                "{closedLoop: {}}"),
                "network: {topology: {mesh: {delay: " + oneOf(random, "5ms", "40ms", "150ms") + "}}, loss: "
                        + oneOf(random, "0", "0.05") + "}",
                isShort ? "" : oneOf(random, "", "", "window: {from: 2s, until: 4s}"),
                isShort
                        ? ""
                        : oneOf(
                                random,
                                "",
                                "faults: [{crash: {node: 0, at: 2s, restartAfter: 1s}}]",
                                "faults: [{crash: {node: [0, 1], at: 3s}}]",
                                "faults: [{crash: {node: [0, 1], at: 100ms, restartAfter: 2s}}]",
                                "faults: [{crash: {node: 4, at: 3s}}]"));
    }

    private static String oneOf(SplittableRandom random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
