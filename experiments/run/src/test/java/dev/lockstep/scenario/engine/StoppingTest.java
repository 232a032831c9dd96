package dev.lockstep.scenario.engine;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run can be stopped after a bounded number of events, whatever its duration. */
class StoppingTest {

    private static Run endless(String division, boolean runsAhead) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 6, clients: 2, duration: 1000d, " + division
                + ", workload: {openLoop: {rate: 500}}, checks: {linearizability: true}}");
        SimulatedRun run = new SimulatedRun(scenario.resolve(1), List.of(), Duration.ZERO);
        if (runsAhead) {
            run.driver().longRunEvents(0);
        }
        return new Run(run).threads(2);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"groups: 1, false", "groups: 1, true", "groups: 2, false", "groups: 2, true"})
    void aStoppedRunHasAResultForTheTimeSoFar(String division, boolean runsAhead) {
        Run run = endless(division, runsAhead);
        int[] polls = {0};
        // a run also polls where it pauses for the measurement window, and in parallel after each round
        int lastPoll = runsAhead || division.endsWith("2") ? 8 : 4;

        RunResult result = run.execute(run.stoppingWhen(() -> ++polls[0] >= lastPoll));

        assertThat(result.stopped()).isEqualTo("STOPPED");
        assertPassed(result);
        assertThat(result.events()).isBetween(1_000L, 300_000L);
        assertThat(result.operations().succeeded()).isPositive();
    }

    @Test
    void aCancelledRunIsNotReportedAsADefect() {
        Run run = endless("groups: 1", false);

        assertThatThrownBy(() -> run.execute(
                        ProgressListener.both(ProgressListener.NONE, ProgressListener.cancellingWhen(() -> true))))
                .isInstanceOf(CancellationException.class);
        assertThat(run.simulation().events()).isLessThan(5_000);
    }
}
