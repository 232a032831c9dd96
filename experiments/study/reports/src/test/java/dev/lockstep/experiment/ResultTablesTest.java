package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.LATENCY_MEAN;
import static dev.lockstep.metric.Metrics.LATENCY_P50;
import static dev.lockstep.metric.Metrics.LATENCY_P99;
import static dev.lockstep.metric.Metrics.MESSAGES;
import static dev.lockstep.metric.Metrics.THROUGHPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.comparison.Difference;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.runner.JavaEntryPoint;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.runner.SweepTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.views.OutcomeJson;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Every result gives a table, whose means are the numbers of its summary. */
@Tag("ci")
class ResultTablesTest {

    /** A server that completes at most 100 operations per second. */
    private static final String YAML = """
            {name: server, protocol: queue, nodes: 1, clients: 2, options: {serviceTime: 10ms}, duration: 6s,
             network: {topology: {mesh: {delay: 5ms}}}, workload: {openLoop: {rate: 40, start: 0s}}}
            """;

    private static final Experiment SERVER =
            Experiment.of(Scenario.fromYaml(YAML)).seeds(1, 3);

    private static final Experiment FAULTY =
            Experiment.of(Scenario.fromYaml("""
            {name: faulty, protocol: faulty, nodes: 3, clients: 1, duration: 4s, options: {bug: NONE, at: 1},
             network: {topology: {mesh: {delay: 10ms}}}, workload: {openLoop: {rate: 20, start: 0s}}}
            """)).seeds(1, 2);

    private static final String RATE = "workload.openLoop.rate";
    private static final String DELAY = "network.topology.mesh.delay";

    @TempDir
    private Path folder;

    @Test
    void seedsAndSweepsHaveTheEstimatesOfTheirCells() {
        assertEstimatesOfCells(SERVER.seeds(1, 1).run());
        assertEstimatesOfCells(SERVER.vary(RATE, 10, 40).measure(LATENCY_MEAN).run());
        assertEstimatesOfCells(SERVER.vary(RATE, 10, 40)
                .seeds(1, 40)
                .until("latency.p50 +-20%")
                .run());
        assertEstimatesOfCells(SERVER.varyBetween("clients", 1, 2)
                .design(Design.Kind.RANDOM, 4)
                .run());
    }

    @Test
    void anOwnMetricMustHaveBeenMeasured() {
        Metric traffic = Signal.of(Sent.class).sum("traffic");
        ExperimentResult result = SERVER.measure(traffic).run();

        assertEstimatesOfCells(result);
        assertThat(result.table(traffic).means().column(traffic))
                .containsExactly(result.estimate(traffic).mean());
        assertThatThrownBy(() -> SERVER.run().table(traffic)).hasMessageContaining("must be passed to measure");
    }

    @Test
    void aResumedSweepHasTheSameTable() {
        Experiment saved = SERVER.vary(RATE, 10, 200).saveTo(folder.resolve("out"));
        String first = saved.run().table().toString();

        assertThat(saved.resume().run().table()).hasToString(first);
    }

    @Test
    void aParameterWithOneValueIsOnePoint() {
        Path file = folder.resolve("point.svg");
        DataTable table = SERVER.vary(RATE, 10).run().table(THROUGHPUT);
        table.quantile(0.5).plot(RATE).save(file);

        assertThat(file).content().contains("offered load (op/s)").doesNotContain("no value");
    }

    @Test
    void aRowHasTheCaveatOfItsCellAndTheVerdictOfItsRun() {
        ExperimentResult result =
                SERVER.vary(RATE, 10, 400).threshold("latency.p50<100ms").run();
        Frame table = result.frame();

        assertThat(table.where(RATE, "10").rows()).allMatch(row -> (row.verdict() + row.caveat()).isEmpty());
        Frame.Row overloaded = table.where(RATE, "400").rows().get(0);
        assertThat(overloaded.verdict()).isEqualTo("crossed threshold");
        List<String> marks = Splitter.on(", ").splitToList(overloaded.caveat());
        assertThat(marks).contains("unserved requests", "overload");
        String inSummary = marks.get(0) + " and " + (marks.size() - 1) + " more";
        assertThat(result.toString().lines())
                .anyMatch(
                        line -> line.strip().startsWith("400 ") && line.strip().endsWith(inSummary));
        assertThat(table.problems()).contains("A THRESHOLD WAS CROSSED");
    }

    @Test
    void aRunThatFailedHasNoValues() {
        Frame table = FAULTY.vary("options.bug", "NONE", "REPLICA").run().frame(MESSAGES);

        assertThat(table.rows()).extracting(Frame.Row::verdict).containsExactly("", "", "FAILED", "FAILED");
        assertThat(table.rows())
                .extracting(row -> row.values().get(0) == null)
                .containsExactly(false, false, true, true);
        assertThat(table.problems()).isNotEmpty();
    }

    @Test
    void anInterruptedSweepSaysSo() {
        SweepTask task = task(Seeds.range(1, 500));
        task.notifying(run -> task.stop());
        Frame table = StudyRunner.run(task, new JavaEntryPoint("experiment")).table(List.of());

        assertThat(table.rows()).isNotEmpty().allMatch(row -> row.verdict().equals("interrupted"));
        assertThat(table.problems()).anyMatch(problem -> problem.startsWith("interrupted"));
    }

    @Test
    void aLargeSweepRefusesAMetricThatItWouldNotKeepBeforeItRuns() {
        SweepTask task = task(Seeds.range(1, RunValues.MAX_RUNS_WITH_ALL_METRICS + 1));

        assertThat(task.tableColumns(List.of("latency.p99")).orElseThrow().metrics())
                .containsExactly(LATENCY_P99);
        assertThatThrownBy(() -> task.tableColumns(List.of("bytes"))).hasMessageContaining("--measure");
        assertThatThrownBy(() -> task.tableColumns(List.of("througput"))).hasMessageContaining("throughput");
    }

    @Test
    void aComparisonAlsoHasItsDifferences() {
        ExperimentResult result =
                SERVER.compareWith("busy", scenario -> scenario.clients(9)).run();
        Difference paired = result.comparison().differences().stream()
                .filter(one -> one.measure().equals(LATENCY_P50.name()))
                .findFirst()
                .orElseThrow();

        assertEstimatesOfCells(result);
        assertThat(result.differences().labels("arm")).containsExactly("busy");
        assertThat(result.differences(LATENCY_P50).column(LATENCY_P50))
                .containsExactly(paired.difference().mean());
        assertThat(SERVER.vary(RATE, 10, 40)
                        .control(RATE, 10)
                        .run()
                        .differences()
                        .labels(RATE))
                .containsExactly("40");
    }

    @Test
    void aCapacityHasEachSeedOrEachLoad() {
        CapacityResult result = SERVER.capacity(0.1, 400);
        Frame seeds = result.frame();

        assertThat(result.table().labels("seed")).containsExactly("1", "2", "3");
        assertThat(seeds.means().rows().get(0).values()).containsExactly(result.estimate());
        assertInSummary(result, result.frame(THROUGHPUT));
        assertThat(SERVER.vary("options.serviceTime", "1ms", "20ms")
                        .capacity(0.1, 200)
                        .frame()
                        .means()
                        .rows())
                .extracting(
                        row -> ((Estimate) Objects.requireNonNull(row.values().get(0))).isLowerBound())
                .containsExactly(true, false);
    }

    @Test
    void aDiagnosisHasEachChangeAndSeed() {
        DiagnosisResult result = SERVER.diagnose();
        double[] gains = result.table().means().column(Metric.number("gain", ""));

        assertInSummary(
                result, result.frame(THROUGHPUT, result.frame().metrics().get(0)));
        assertThat(result.table(MESSAGES).column(MESSAGES)[0]).isPositive();
        JsonNode tried =
                LockstepMapper.json().toTree(OutcomeJson.of(result.outcome())).at("/tables/changes/rows");
        assertThat(gains).hasSize(tried.size()).hasSizeGreaterThan(1);
        for (int i = 1; i < gains.length; i++) {
            // the summary rounds a gain to 0.1 %
            assertThat(100 * gains[i])
                    .isCloseTo(tried.get(i).at("/values/gainPercent/value").asDouble(Double.NaN), within(0.05));
        }
    }

    @Test
    void aTuningHasEachSettingAndSeed() {
        TuningResult result =
                SERVER.tuning().over(DELAY, List.of("1ms", "20ms")).samples(0).minimize(LATENCY_P99);
        DataTable best =
                result.table(LATENCY_P99, MESSAGES).where("setting", "best").where("seeds", "1..3");

        assertThat(best.labels(DELAY)).containsExactly("1ms", "1ms", "1ms");
        assertThat(result.table()
                        .where("setting", "best")
                        .where("seeds", "4..6")
                        .means()
                        .column(LATENCY_P99))
                .containsExactly(result.after().mean());
        assertThat(best.means().column(MESSAGES)[0]).isPositive();
    }

    @Test
    void aBaselineHasItsRunsWhenItIsSavedAndCompared() {
        Experiment grid = SERVER.vary(RATE, 10, 40);
        BaselineResult saved = grid.saveBaseline(folder.resolve("baseline.json"));
        BaselineResult compared = grid.compareWithBaseline(folder.resolve("baseline.json"));

        assertInSummary(saved, saved.frame());
        assertThat(compared.table().column(LATENCY_P50))
                .hasSize(6)
                .isEqualTo(saved.table().column(LATENCY_P50));
    }

    @Test
    void realThreadsHaveTheirResources() {
        RealThreadsResult result = Experiment.of(
                        "raft", scenario -> scenario.nodes(1).duration(Duration.ofSeconds(2)))
                .seeds(1, 1)
                .runOnThreads(RealThreads.defaults().withWarmUp(Duration.ZERO));

        assertThat(result.frame().metrics()).anyMatch(metric -> ResourceMetrics.isResource(metric.name()));
        assertInSummary(result, result.frame(result.frame().metrics().get(0)));
        assertThat(result.frame().rows().get(0).verdict().equals("invalid timings"))
                .isNotEqualTo(result.isValid());
    }

    @Test
    void aMetricThatWasNotMeasuredAndAStudyAreRefusedWithTheRemedy() {
        ExperimentResult result = SERVER.run();

        assertThatThrownBy(() -> result.table(Metric.number("througput", ""))).hasMessageContaining("throughput");
        assertThatThrownBy(() -> Study.titled("All").section("One", "", result).table())
                .hasMessageContaining("the result of a section");
    }

    private static SweepTask task(Seeds seeds) {
        SweepExecution execution =
                Sweep.of(ScenarioTree.parse(YAML)).seeds(seeds).prepare();
        return new SweepTask(execution, new SweepStudy(execution, List.of()));
    }

    private static void assertEstimatesOfCells(ExperimentResult result) {
        Frame means = result.frame().means();
        List<CellResult> cells = result.sweep().cells();

        assertThat(Lists.transform(means.metrics(), Metric::name))
                .isEqualTo(result.outcome().summary().metrics());
        assertThat(means.rows()).hasSameSizeAs(cells);
        for (int i = 0; i < cells.size(); i++) {
            CellResult cell = cells.get(i);
            // the summary also shows the mean of a part of the seeds, with their number
            Map<String, Estimate> ofAll = Maps.filterValues(cell.measures(), mean -> mean.runs() == cell.runs());
            assertThat(means.rows().get(i).values())
                    .isEqualTo(means.metrics().stream()
                            .map(Metric::name)
                            .map(ofAll::get)
                            .toList());
            means.metrics().stream()
                    .map(Metric::name)
                    .filter(name -> cell.measures().containsKey(name) && !ofAll.containsKey(name))
                    .forEach(name -> assertThat(means.notes()).anyMatch(note -> note.contains(name)));
        }
        assertInSummary(result, means);
    }

    private static void assertInSummary(StudyResult<?> result, Frame table) {
        List<String> numbers = table.means().rows().stream()
                .flatMap(row -> row.values().stream())
                .filter(Objects::nonNull)
                .map(value -> EstimateText.of((Estimate) value))
                .toList();

        assertThat(numbers).isNotEmpty();
        assertThat(result.toString()).contains(numbers);
    }
}
