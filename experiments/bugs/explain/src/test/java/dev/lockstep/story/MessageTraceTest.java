package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.debug.Debugger;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TwoLiars;
import dev.lockstep.story.EventGraph.Transmission;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessageTraceTest {

    private static final Scenario TWINS = TwoLiars.scenario();
    private static final Recording RECORDING =
            Recording.of(TWINS, 1, null, Recording.USUAL_EVENTS, ProgressListener.NONE);

    private record Vote(long round, int value) implements RecordMessage {}

    @Test
    void recordingDeviationsDoesNotChangeTheFingerprint() {
        assertThat(RECORDING.result().fingerprint())
                .isEqualTo(Runner.run(TWINS, 1).fingerprint());
    }

    @Test
    void theTraceShowsConflictingProposalsAndTheVotesForThem() {
        assertThat(RECORDING.story(Story.USUAL_SENTENCES).text())
                .containsPattern("Byzantine node 0 sends 2 conflicting messages:\n +PrePrepare.* twin\\)\n +PrePrepare")
                .containsPattern("node 2.* sends Prepare\\[view=0, sequence=1")
                .containsPattern("node 3.* sends Prepare\\[view=0, sequence=1")
                .doesNotContain("sequence=2");
    }

    @Test
    void theTraceShowsTheVotesOnWhichEachCommitRests() {
        assertThat(RECORDING.story(Story.USUAL_SENTENCES).text())
                .containsPattern("node 2 commits after handling Commit\\[.* from Byzantine node 0")
                .containsPattern("node 3 commits after handling Commit\\[.* from Byzantine node 0")
                .doesNotContain("after a different");
    }

    @Test
    void aSecondVoteOfACorrectNodeInARoundIsPointedOut() {
        Transmission first = new Transmission(1, 2, 3, new Vote(0, 7), 0, 0, null);
        Transmission second = new Transmission(2, 2, 3, new Vote(0, 8), 0, 0, null);
        Transmission nextRound = new Transmission(3, 2, 3, new Vote(1, 9), 0, 0, null);
        RoundText text = new RoundText(RECORDING, List.of(first, second, nextRound));

        assertThat(text.statement(List.of(second))).startsWith("node 2 (after a different Vote in this round, at #1)");
        assertThat(text.statement(List.of(nextRound))).doesNotContain("after a different");
    }

    @Test
    void aShortTraceCountsTheMessagesThatItLeavesOut() {
        assertThat(RECORDING.story(1).text()).containsPattern("messages that are not shown: \\d+ altered, conflicting");
    }

    @Tag("ci")
    @Test
    void theFirstStepsOfTheSliceHaveBothConflictingProposals() {
        assertThat(String.join("\n", RECORDING.dataFlow(15)))
                .containsPattern("receives PrePrepare.*first twin, conflicting")
                .containsPattern("receives PrePrepare.*second twin, conflicting");
    }

    @Test
    void theDebuggerMarksANodeOnlyWhileItIsByzantine() {
        try (Debugger debugger = Debugger.of(TWINS, 1)) {
            debugger.toEvent(Long.MAX_VALUE);
            assertThat(debugger.behaviours(0)).isEqualTo("Byzantine: twins (state of the first twin)");
            assertThat(debugger.behaviours(2)).isEmpty();
            debugger.toEvent(1);
            assertThat(debugger.behaviours(0)).isEmpty();
        }
    }
}
