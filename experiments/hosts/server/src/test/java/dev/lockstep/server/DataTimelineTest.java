package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.story.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The explanation of a server's failure by the bytes of the written values. */
final class DataTimelineTest {
    private static final String REGISTER = """
            protocol: server
            nodes: 1
            clients: 1
            options:
              mainClass: org.example.toyserver.FileRegister
              arguments: [%s]
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              finalReads: 0s
            workload:
              script:
                - {at: 100ms, client: 0, kind: PUT, key: k, value: "<b>1"}
                - {at: 1s, client: 0, kind: GET, key: k}
                - {at: 1500ms, client: 0, kind: GET, key: k}
            faults: [crash: {node: 0, at: 500ms, restartAfter: 100ms, disk: LOSE_UNSYNCED}]
            duration: 2s
            """;

    private static Recording record(String bug, String... assignments) {
        return Recording.of(
                ScenarioTree.parse(REGISTER.formatted(bug))
                        .with(List.of(assignments))
                        .bind(),
                1,
                null,
                1_000,
                ProgressListener.NONE);
    }

    private static String timeline(Recording recording) {
        return recording.story(recording.usualSentences()).text();
    }

    @Test
    void aWriteThatIsAcknowledgedBeforeItsSyncIsRemovedByThePowerFailure() {
        Recording recording = record("unsynced");

        assertThat(recording.summary().get(0))
                .contains(
                        "was acknowledged",
                        "At 0.500 s, node 0 loses power, which removes \"<b>1\" from /value (never synced)");
        assertThat(timeline(recording))
                .containsSubsequence(
                        "receives \"<b>1\" from client 1",
                        "stores \"<b>1\" in /value",
                        "at FileRegister.put",
                        "node 0 answers a read");
    }

    @Test
    void aFileIsNamedByItsPathAtTheTime() {
        Recording recording = record(
                "renames",
                "workload.script=[{at: 100ms, client: 0, kind: PUT, key: k, value: first}, {at: 1s, client: 0, kind: GET, key: k}, {at: 1200ms, client: 0, kind: GET, key: k}, {at: 1500ms, client: 0, kind: PUT, key: k, value: second}]");

        assertThat(recording.summary().get(0))
                .contains("loses power, which removes \"first\" from /value", "; /next still holds it");
        assertThat(timeline(recording)).contains("its /next holds \"first\"");
    }

    @Test
    void aTruncationHasItsStackAndTheLineThatThePassingNeighbourLacks() {
        Recording recording = record("truncates");

        assertThat(recording.summary())
                .anyMatch(note -> note.startsWith("No check fails without the fault \"crash node 0"));
        assertThat(timeline(recording))
                .containsSubsequence(
                        "(synced at",
                        "+ node 0 logs INFO stdout: Discarding 4 bytes",
                        "truncates /value to 0 bytes",
                        "at FileRegister.recover");
        assertThat(recording.story(2).text()).contains("truncates /value");
    }

    @Test
    void aFileThatIsRewrittenInPlaceHoldsAnotherCopy() {
        assertThat(timeline(record("rewrites")))
                .contains("/value holds another copy afterwards")
                .doesNotContain("still holds");
    }

    @Test
    void aStoreIntoAMappedFileIsFoundWithoutAStack() {
        assertThat(timeline(record("mapped")))
                .contains("stores \"<b>1\" in /value (synced at", "truncates /value")
                .doesNotContain("FileRegister.put");
    }

    @Tag("ci")
    @Test
    void aValueThatSpansSegmentsIsReceived() {
        // the first 1,024 bytes of the request end within the value
        String script =
                "workload.script=[{at: 100ms, client: 0, kind: PUT, key: KEY, value: VALUE}, {at: 1s, client: 0, kind: GET, key: KEY}, {at: 1500ms, client: 0, kind: GET, key: KEY}]"
                        .replace("KEY", "k".repeat(970))
                        .replace("VALUE", "v".repeat(100));

        assertThat(timeline(record("unsynced", "options.socketBufferBytes=1024", script)))
                .contains("node 0 receives");
    }

    @Test
    void aLeaderChangeHasTheTimeOfItsLogLine() {
        assertThat(timeline(record("truncates", "options.log.leader=Discarding")))
                .containsPattern("(0\\.6\\d\\d) s  node 0 becomes leader\\R\\1 s  \\+ node 0 logs");
    }

    @Test
    void onlyTheGroupThatFailedIsFollowed() {
        Recording recording = record(
                "unsynced",
                "groups=2",
                "nodes=2",
                "clients=2",
                "workload.script=[{at: 100ms, client: 1, kind: PUT, key: k, value: value}, {at: 1s, client: 1, kind: GET, key: k}, {at: 1500ms, client: 1, kind: GET, key: k}]",
                "faults=[crash: {node: 1, at: 500ms, restartAfter: 100ms, disk: LOSE_UNSYNCED}]");

        assertThat(timeline(recording))
                .contains("node 1 receives", "node 1 loses power")
                .doesNotContain("node 0");
    }

    @Test
    void encodedBytesAreReportedAsNotFollowed() {
        assertThat(record("encodes").summary())
                .anyMatch(note -> note.contains("appear in no file") && note.contains("cannot be followed"));
    }

    @Test
    void aServerThatCannotStartIsExplainedByTheFilesThatItRead() {
        assertThat(record("refuses").summary().get(0))
                .contains(
                        "writes to /value", "nothing later before its restart", "reads this file after its last start");
    }

    @Test
    void aServerThatGoesOnWithoutACommittedValueHasSkippedIt() {
        assertThat(headlineIfABackupDropsTheThird(4))
                .contains(
                        "node 2 skips \"value3\", which is in the files of node 0 and node 1",
                        "stores the later \"value4\" from node 0",
                        "node 0 becomes leader");
    }

    @Test
    void aServerWithoutALaterValueMayOnlyLag() {
        assertThat(headlineIfABackupDropsTheThird(3))
                .contains("node 2 answers a read")
                .doesNotContain("skips");
    }

    private static String headlineIfABackupDropsTheThird(int writes) {
        String script = IntStream.rangeClosed(1, writes)
                .mapToObj(i -> "{at: " + i + "00ms, client: 0, kind: APPEND, key: k, value: value" + i + "}, ")
                .collect(Collectors.joining());
        return record(
                        "/toy.cfg, \"${id}\"",
                        "nodes=3",
                        "faults=[]",
                        "options.mainClass=org.example.toyserver.ToyServer",
                        "options.properties={bug: backup-drops, journal: 'true'}",
                        "options.files={/toy.cfg: 'server=${each.host}'}",
                        "options.log.leader=leading",
                        "workload.script=[" + script + "{at: 1s, client: 0, kind: GET, key: k, server: 2}]")
                .summary()
                .get(0);
    }

    @Test
    void aRunWithoutAFailureHasNoTimeline() {
        assertThat(record("none").summary()).isEmpty();
    }

    @Test
    void thePageHasTheHeadlineAsText(@TempDir Path directory) throws IOException {
        Path page = directory.resolve("run.html");
        record("unsynced").write(page, 1_000);

        assertThat(Files.readString(page))
                .contains("<h2>The write of &quot;&lt;b&gt;1&quot;")
                .doesNotContain("<b>1");
    }
}
