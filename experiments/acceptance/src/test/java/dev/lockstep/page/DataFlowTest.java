package dev.lockstep.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.ForgetfulLog.Ballast;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.story.Recording;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The explanation of a third-party protocol's failure. */
@ExtendWith(ForgetfulLog.Registration.class)
class DataFlowTest {

    @Test
    void eachConflictingCommandIsTracedToItsProposal() {
        assertThat(explained(Ballast.NONE, 1))
                .containsSubsequence(
                        "origin of put k0 \"first\" (operation 0 of client 3):",
                        "client 3 invokes it",
                        "node 0, on Request from client 3, stores it in storage log[0], and sends Store to node 1",
                        "node 1, on Store from node 0, applies index 0",
                        "origin of put k0 \"second\" (operation 1 of client 3):",
                        "node 0, on Request from client 3",
                        "causal slice")
                .doesNotContain("not recorded");
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(ints = {1, 70})
    void theSliceShowsTheLostWriteHoweverLongAgoAndNoHeartbeats(int seconds) {
        assertThat(explained(Ballast.NONE, seconds))
                .containsSubsequence(
                        "storage log[0] = Store[slot=0, command=put k0 \"first\"",
                        "(unsynced)",
                        "node 0 crashes",
                        "node 0: storage log[0]: Store[slot=0",
                        "→ nothing",
                        "nextSlot 0 (1 before the crash)",
                        "log[0]: put k0 \"first\"",
                        "→ put k0 \"second\"",
                        "✗ same-entries-everywhere is violated")
                .doesNotContain("receives Heartbeat");
    }

    @Test
    void aStateThatChangesWhenItIsReadIsReportedAndDoesNotChangeTheExplanation() {
        assertThat(explained(Ballast.FRAGILE, 1))
                .contains("origin of put k0 \"second\"", "reading its state changes it");
    }

    @Test
    void eachCopyOfABroadcastSaysWhenItLeaves() {
        Scenario scenario = Scenario.fromYaml("""
                {protocol: raft, nodes: 3, clients: 1, duration: 4s, costs: {sendMessage: 3ms},
                 workload: {script: [{at: 3s, client: 0, kind: PUT, value: a}]}}
                """);

        assertThat(Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE).dataFlow(120))
                .anyMatch(line -> line.matches(".*sends AppendEntries.*put k0.*leaves 3ms later.*leaves 6ms later.*"));
    }

    @Tag("ci")
    @Test
    void theSliceOfAPassingRunHasTheQuorumsOfItsElectionAndOfItsFirstWrite() {
        Scenario scenario = Scenario.fromYaml(
                "{protocol: raft, nodes: 5, clients: 1, duration: 4s, workload: {script: [{at: 3s, client: 0, kind: PUT, value: a}]}}");
        List<String> lines =
                Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE).dataFlow(120);
        assertThat(lines).filteredOn(line -> line.contains("receives Vote[")).hasSizeGreaterThanOrEqualTo(2);
        assertThat(lines)
                .filteredOn(line -> line.matches(".*receives Appended.*matchIndex=3.*"))
                .hasSizeGreaterThanOrEqualTo(2);
        assertThat(lines).anyMatch(line -> line.contains("storage log[2] = index 3 (term 1: put k0 \"a\""));
    }

    @Test
    void noSentenceCrossesACrash() {
        Scenario scenario = Scenario.fromYaml("""
            protocol: forgetful
            nodes: 3
            clients: 1
            workload: {openLoop: {rate: 1, start: 900ms}}
            faults:
              - crash: {node: 1, at: 100ms, restartAfter: 10ms}
              - crash: {node: 2, at: 120ms, restartAfter: 10ms}
            duration: 1s
            """);
        assertThat(Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE)
                        .story(16)
                        .text())
                .containsSubsequence("node 1 restarts\n", "node 2 crashes", "node 2 restarts\n");
    }

    @Test
    @Tag("full")
    void thePageOfAHugeStateStaysSmallAndSaysWhatItLeftOut(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        ForgetfulLog.record(Ballast.HUGE, 1).write(page, Recording.USUAL_EVENTS);
        assertThat(Files.size(page)).isLessThan(10_000_000);
        assertThat(page)
                .content(StandardCharsets.UTF_8)
                .containsPattern("Left out: .*all but 64 elements.*the state at \\d+ of");
    }

    private static String explained(Ballast ballast, int seconds) {
        return String.join("\n", ForgetfulLog.record(ballast, seconds).dataFlow(30));
    }
}
