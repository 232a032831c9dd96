package dev.lockstep.study.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Multiples;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.tuning.TuningReport;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.tuning.Goal;
import dev.lockstep.tuning.Hints;
import dev.lockstep.tuning.Parameter;
import dev.lockstep.tuning.Tuner;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.TuningPlan;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomeText;
import dev.lockstep.views.chart.TableCharts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lower bounds and unreliable intervals, from the runs to reports and stored files. */
class MarkedMeansTest {
    private static final String LOAD = "nodes: 4\nduration: 5s\nworkload: {openLoop: {rate: 100}}\n";
    private static final String NO_QUORUM = "faults: [{crash: {node: [0, 1, 2], at: 2s}}]";

    @TempDir
    Path directory;

    @Test
    void aLowerBoundReachesTablesFilesAndStoredComparisons() {
        ExperimentResult result = save("other", NO_QUORUM);
        assertThat(result.estimate(Metrics.LATENCY_P99).isLowerBound()).isTrue();
        assertThat(result.estimate(Metrics.LATENCY_P99).high()).isNull();
        assertThat(result.toString()).contains("above 2,").doesNotContain("wholeRun");
        assertThat(json(result)).contains("\"bound\":\"LOWER\"");
        assertThat(directory.resolve("other/cells.csv")).content().containsPattern("latencyP99Millis,.*,LOWER,\n");
        assertThat(storedDifference().difference().isLowerBound()).isTrue();
    }

    @Test
    void rareLossMakesTheTailUnreliable() {
        ExperimentResult result = save("other", "network: {loss: 0.003}");
        assertThat(result.toString()).contains(")*", "* unreliable interval: a few more");
        assertThat(json(result)).contains("\"unreliable\":\"CLIFF\"");
        assertThat(storedDifference().difference().unreliable()).isEqualTo(Estimate.Unreliable.CLIFF);
    }

    @Tag("ci")
    @Test
    void anElectedLeaderAcrossRegionsMakesLatencyUnreliable() {
        save("other", "network: {topology: {regions: {names: [us-east-1, us-west-2]}}}");
        assertThat(storedDifference().difference().unreliable()).isEqualTo(Estimate.Unreliable.LEADER_REGION);
        ArmComparison report = new StoredComparison(directory.resolve("healthy"), directory.resolve("other"))
                .compare(List.of("latency.p50"));
        assertThat(String.join(" ", report.warnings())).contains("leader is elected", "at least 20 seeds");
    }

    @Tag("ci")
    @Test
    void tuningFollowsAnUnreliableGainButDoesNotConfirmIt() {
        Scenario scenario = raft("network: {topology: {regions: {names: [us-east-1, us-west-2]}}}");
        Goal goal = Goal.parse("latency.mean", false, MetricRegistry.of(scenario));
        List<Parameter> over = List.of(Parameter.parse("nodes=1,4", ScenarioTree.of(scenario)));
        TuningPlan plan = new TuningPlan(scenario, goal, List.of(), over, Seeds.range(1, 4), 0.05, Duration.ofHours(1));
        Tuner tuner = new Tuner(
                        plan, ScenarioTree.asWritten(plan.scenario()), 1, ProgressListener.NONE, setting -> run -> {})
                .sampling(0);
        Tuning tuning = tuner.run();
        List<Cell> rows = List.of(Cell.of(0, Map.of(), scenario), Cell.of(1, Map.of(), scenario));
        Outcome outcome = new TuningReport(tuning, tuner, Hints.OPTIONS).outcome(rows, new RunLog(rows), true);

        assertThat(tuning.hasFound()).isTrue();
        assertThat(tuning.verification().isConfirmed()).isFalse();
        assertThat(String.join("\n", Summary.linesOf(stream -> OutcomeText.print(outcome, stream))))
                .contains("provisional", "not tested", "at least 20 seeds")
                .containsPattern("\n best .* 7\\d ± \\d+\\* ")
                .doesNotContain("DOES NOT SHOW");
    }

    @Tag("ci")
    @Test
    void healthyClustersDifferSignificantlyAndHaveErrorBars() {
        ExperimentResult result = Experiment.of(raft(""))
                .compareWith("pbft", Scenario.fromYaml("protocol: pbft\n" + LOAD))
                .measure(Metrics.LATENCY_P50, Metrics.LATENCY_P99)
                .seeds(1, 5)
                .run();
        assertThat(result.comparison().differences()).hasSize(2).allMatch(Difference::isSignificant);
        Chart chart = (Chart)
                ((Multiples) TableCharts.of(outcome(result).tables().get(0)).get(0))
                        .panels()
                        .get(1);
        assertThat(chart.series().get(0).points()).allMatch(bar -> bar.low() < bar.x() && bar.x() < bar.high());
    }

    private static String json(ExperimentResult result) {
        return LockstepMapper.json().write(OutcomeJson.of(outcome(result)));
    }

    private static Outcome outcome(ExperimentResult result) {
        SweepResult sweep = result.sweep();
        Outcome outcome = new Outcome("");
        new CellTable(sweep, List.of(Metrics.LATENCY_P50, Metrics.LATENCY_P99), RunLog.of(sweep)).addTo(outcome, true);
        return outcome;
    }

    private Difference storedDifference() {
        save("healthy", "");
        return new StoredComparison(directory.resolve("healthy"), directory.resolve("other"))
                .compare(List.of("latency.p99"))
                .differences()
                .get(0);
    }

    private ExperimentResult save(String name, String settings) {
        return Experiment.of(raft(settings))
                .seeds(1, 3)
                .saveTo(directory.resolve(name))
                .run();
    }

    private static Scenario raft(String settings) {
        return Scenario.fromYaml("protocol: raft\n" + LOAD + settings);
    }
}
