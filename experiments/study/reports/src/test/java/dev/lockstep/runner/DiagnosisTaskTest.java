package dev.lockstep.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.views.OutcomeText;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When short runs may stand for those of the full length. */
class DiagnosisTaskTest {

    /** Serves 60,000 requests in the default minute, and twice as many with a remedy. */
    private static final ScenarioTree ECHO = ScenarioTree.parse("""
        {protocol: echo, nodes: 3, clients: 1, network: {topology: {mesh: {delay: 20ms}}},
         workload: {closedLoop: {outstanding: 40, start: 0s}}}
        """);

    @Tag("ci")
    @Test
    void confirmedShortRunsAreReportedWithTheirLength() {
        Outcome outcome = run(task(ECHO));

        assertThat(outcome.status()).isEqualTo(Conclusion.PASSED);
        assertThat(text(outcome)).contains("limit: ", "short runs of 2", "runs of 1m gave the evidence");
    }

    @Test
    void withADurationEachArmRunsOncePerSeed() {
        DiagnosisTask task = task(ECHO.with(List.of("duration=2s")));

        assertThat(run(task).log().checks().runs().total())
                .isEqualTo(2 * (1 + task.diagnosis().tried().size()));
    }

    @Tag("ci")
    @Test
    void aRemedyThatFailsOnlyAtTheFullLengthFailsWithItsCapsule() {
        Outcome outcome = run(task(ECHO.with(List.of("options.breakAfter=70000"))));

        assertThat(outcome.status()).isEqualTo(Conclusion.FAILED);
        assertThat(outcome.log().saved())
                .isNotEmpty()
                .allMatch(saved -> saved.run().cell().index() > 0);
        assertThat(text(outcome)).doesNotContain("short runs");
    }

    @Test
    @Tag("full")
    void aRareSnapshotKeepsTheFullLength() {
        DiagnosisTask task = task(ScenarioTree.parse("""
            {protocol: raft, nodes: 1, costs: {snapshotKib: 700us},
             options: {snapshots: {blocking: true, everyEntries: 40000, everyLogBytes: 1000000000}},
             workload: {openLoop: {rate: 1000, operations: {readShare: 0}}}}
            """));

        assertThat(text(run(task))).doesNotContain("short runs");
        assertThat(task.diagnosis().tried().get(0).limit()).isEqualTo("CPU");
    }

    private static DiagnosisTask task(ScenarioTree scenario) {
        return new DiagnosisTask(scenario.bind(), Seeds.range(1, 2), null, 2);
    }

    private static Outcome run(DiagnosisTask task) {
        return StudyRunner.run(task, new JavaEntryPoint("diagnose"));
    }

    private static String text(Outcome outcome) {
        return String.join("\n", Summary.linesOf(stream -> OutcomeText.print(outcome, stream)));
    }
}
