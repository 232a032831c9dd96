package dev.lockstep.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.report.ExperimentReport;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunSummary;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.sweep.SweepStudy;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The outcome of studies under unusual conditions. */
class StudyRunnerTest {

    private static final ScenarioTree SOUND = ScenarioTree.parse("""
        {protocol: faulty, nodes: 1, clients: 1, duration: 3s, options: {bug: NONE, at: 1},
         workload: {openLoop: {rate: 20, start: 0s}}}
        """);

    @TempDir
    Path directory;

    @Test
    void noRunIsNoPass() {
        assertThat(ExperimentReport.outcome(SOUND.bind(), null, new RunLog(List.of()))
                        .status())
                .isEqualTo(Conclusion.WAIVED);
    }

    @Test
    void aThresholdThatWasNeverEvaluatedIsNoPass() {
        RunSummary run = new RunSummary(SOUND.bind(), Runner.run(SOUND.bind(), 1), RunDetails.NONE);

        assertThat(run.alone(Thresholds.none()).status()).isEqualTo(Conclusion.PASSED);
        assertThat(run.alone(crossed()).status()).isEqualTo(Conclusion.UNDECIDED);
    }

    @Test
    void aFileThatCannotBeWrittenLosesNeitherTheViolationNorTheThreshold() throws IOException {
        Path noDirectory = Files.createFile(directory.resolve("capsules"));
        SweepExecution execution = Sweep.of(SOUND)
                .axis("options.bug", "NONE", "REPLICA")
                .seeds(1, 1)
                .prepare();
        SweepTask sweep = new SweepTask(execution, new SweepStudy(execution, List.of())).evaluating(crossed());
        StudyTask task = new StudyTask() {
            @Override
            public Plan plan() {
                return sweep.plan();
            }

            @Override
            public Outcome run(RunLog log, EntryPoint entry) {
                return sweep.run(log.savingTo(noDirectory), entry);
            }

            @Override
            public void stop() {}
        };

        Outcome outcome = StudyRunner.run(task, new JavaEntryPoint("sweep"));

        assertThat(outcome.status()).isEqualTo(Conclusion.FAILED);
        assertThat(OutcomeText.explanation(outcome))
                .contains("options.bug=REPLICA, seed 1: violation", "CROSSED", "no capsule: file=", "cannot repeat");
    }

    @Test
    void aSearchThatFailsWithALaterSeedReportsTheSameRunsForAnyNumberOfWorkers() {
        Outcome alone = capacity(1);

        assertThat(alone.log().failed()).singleElement().matches(run -> run.seed() > 1);
        assertThat(json(capacity(6))).isEqualTo(json(alone));
    }

    @Test
    void theSinksOfALogShareTheirRecorderOneAtATime() {
        RunLog log = new RunLog(List.of());
        List<Boolean> isExclusive = new ArrayList<>();
        SweepSink sink =
                log.within(Cell.of(0, Map.of(), SOUND.bind()), "", run -> isExclusive.add(Thread.holdsLock(log)));

        Sweep.of(SOUND).seeds(1, 1).run(run -> {
            sink.completed(run);
            sink.rejected(run);
        });

        assertThat(isExclusive).containsExactly(true, true);
    }

    @Test
    void aParameterCalledLabelDoesNotMergeTheNotesOfCells() {
        assertThat(RunLog.key(Cell.of(0, Map.of("label", "a", "nodes", "3"), SOUND.bind())))
                .contains("nodes=3");
    }

    /** Only some seeds reach the message that fails. */
    private static Outcome capacity(int workers) {
        Scenario scenario =
                SOUND.with(List.of("options.bug=REPLICA", "options.at=120")).bind();
        Seeds seeds = Seeds.range(1, 12);
        SweepPlan grid =
                new SweepPlan(ScenarioTree.of(scenario), List.of(), seeds, List.of(Cell.of(0, Map.of(), scenario)), 0);
        CapacityTask task = new CapacityTask(
                grid,
                MetricSelection.NONE,
                one -> new SaturationPlan(one, seeds, List.of("succeeded>=95%"), 0.1, 40),
                workers,
                false);
        return StudyRunner.run(task, new JavaEntryPoint("capacity"));
    }

    private static String json(Outcome outcome) {
        return LockstepMapper.json().write(OutcomeJson.of(outcome));
    }

    private static Thresholds crossed() {
        return Thresholds.parse(List.of("throughput>1000"), MetricRegistry.common());
    }
}
