package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.results.Summary;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.views.OutcomeText;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The line that compares the last tenth of a run with the first. */
class LastTenthTest {

    @Test
    void itNamesAnotherLeaderAndAFaultInEitherTenth() {
        Run run = prepare("crash: {node: leader, at: 5s}");
        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(line(result, RunDetails.of(run)))
                .containsPattern("mean latency; node \\d led, instead of node (\\d); "
                        + "the last tenth had a fault \\(crash node \\1 at 5s");
        assertThat(line(result, RunDetails.NONE)).endsWith("the run had faults, which may explain a difference");
    }

    @Tag("ci")
    @Test
    void aFaultBetweenTheTenthsOrThroughoutBothExplainsNothing() {
        Run run = prepare("degrade: {at: 6s, lasts: 100ms, loss: 0.01}, crash: {node: follower, at: 2500ms}");

        assertThat(line(run.execute(ProgressListener.NONE), RunDetails.of(run))).endsWith("mean latency");
    }

    private static Run prepare(String faults) {
        String yaml = "{protocol: raft, nodes: 3, clients: 1, duration: 10s, checks: {linearizability: false},"
                + " workload: {openLoop: {rate: 1800, start: 3s}}, faults: [" + faults + "]}";
        return Runner.prepare(Scenario.fromYaml(yaml), 1, List.of());
    }

    private static String line(RunResult result, RunDetails details) {
        return Summary.linesOf(out -> OutcomeText.print(new RunSummary(null, result, details).content(), out)).stream()
                .filter(line -> line.startsWith("last tenth"))
                .findFirst()
                .orElseThrow();
    }
}
