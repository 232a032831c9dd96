package dev.lockstep.stored;

import static dev.lockstep.stored.EarlierRevision.FINGERPRINT;
import static dev.lockstep.stored.EarlierRevision.edit;
import static dev.lockstep.stored.EarlierRevision.imitate;
import static dev.lockstep.stored.EarlierRevision.imitateWithOtherRuns;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.sweep.StoredSweep;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the commands do with the files of an earlier runtime revision. */
@Tag("ci")
class EarlierRevisionTest {

    private static final String SCENARIO =
            "{name: old, protocol: echo, nodes: 3, duration: 3s, workload: {openLoop: {rate: 50}}";
    private static final String COMMIT = RuntimeRevision.text(EarlierRevision.NUMBER);
    private static final String ORIGIN_NOTE = "but runs in revision";

    @TempDir
    private Path folder;

    private Path scenario = Path.of("");
    private Path out = Path.of("");

    @BeforeEach
    void writeScenario() throws IOException {
        scenario = Files.writeString(folder.resolve("old.yaml"), SCENARIO + "}");
        out = folder.resolve("out");
    }

    @Test
    void aBaselineWithOtherRunsFailsWithoutARegressionInAnyFormat() throws IOException {
        Path baseline = folder.resolve("baseline.json");
        run(0, "baseline", "save", baseline, scenario, "--seeds=1..2");
        imitateWithOtherRuns(baseline);
        edit(baseline, text -> text.replaceAll("(\"latencyP50Millis\":)\\d+\\.[^,]*", "$10.001"));
        Path report = folder.resolve("report.md");

        String text = run(1, "baseline", "compare", baseline, "--report", report);
        JsonNode json = json(1, "baseline", "compare", baseline);

        assertThat(Stream.of(text, Files.readString(report)))
                .allSatisfy(output -> assertThat(output)
                        .contains("NOT COMPARED")
                        .containsPattern("default +\\W*costs.receiveMessage")
                        .doesNotContain("edited")
                        .doesNotContainPattern("(?i)regression|worse"));
        assertThat(json.get("regression").booleanValue(false)).isFalse();
        assertThat(json.get("acrossRevisions")).hasToString("[\"old\"]");
    }

    @Test
    void aBaselineWithTheSameRunsIsCompared() throws IOException {
        Path baseline = folder.resolve("baseline.json");
        run(0, "baseline", "save", baseline, scenario, "--seeds=1..2");
        imitate(baseline);

        assertThat(run(0, "baseline", "compare", baseline)).contains("no case is worse", COMMIT);
    }

    @Test
    void aFinishedSweepIsReportedUnderItsRevisionUnlessTheFileWasEdited() throws IOException {
        Files.writeString(
                scenario, SCENARIO + ", network: {loss: 0.001}, runtimeRevision: " + RuntimeRevision.LATEST + "}");
        sweep(0, out);
        imitateWithOtherRuns(out);
        Files.writeString(
                scenario, SCENARIO + ", network: {loss: 0.001}, runtimeRevision: " + EarlierRevision.NUMBER + "}");

        assertThat(sweep(0, out, "--resume", "--verbose"))
                .contains("stored runs of " + COMMIT)
                .doesNotContain(ORIGIN_NOTE, "round trip");
        assertThat(out.resolve("runs.jsonl")).content().contains(FINGERPRINT);

        Files.writeString(scenario, SCENARIO + "}");
        assertThat(sweep(2, out, "--resume")).contains(COMMIT, "network.loss changed from 0.001");
    }

    @Test
    void anUnfinishedSweepWithOtherRunsIsRejectedForItsRevisionAndLeftUntouched() throws IOException {
        scenario = Path.of("raft");
        sweep(0, out, "--set=duration=2s");
        interrupt();
        imitateWithOtherRuns(out);
        Map<Path, String> before = contents(out);

        assertThat(sweep(2, out, "--set=duration=2s", "--resume"))
                .contains(COMMIT)
                .doesNotContain("changed from", "another scenario");
        assertThat(contents(out)).isEqualTo(before);
    }

    @Test
    void anUnfinishedSweepWithTheSameRunsContinuesInTheCurrentRevision() throws IOException {
        sweep(0, out);
        String rows = Files.readString(out.resolve("runs.jsonl"));
        interrupt();
        imitate(out);

        sweep(0, out, "--resume");

        assertThat(out.resolve("runs.jsonl")).hasContent(rows);
        assertThat(StoredSweep.read(out).revisions()).containsExactly(RuntimeRevision.LATEST);
    }

    @Test
    void shardsApplyTheirThresholdsToTheirStoredValuesButNotANewOneOnARedefinedMetric() throws IOException {
        Files.writeString(scenario, SCENARIO + ", runtimeRevision: " + RuntimeRevision.LATEST + "}");
        for (int shard = 1; shard <= 2; shard++) {
            sweep(1, shard(shard), "--shard=" + shard + "/2", "--threshold=latency.p99<1us");
            imitateWithOtherRuns(shard(shard));
            edit(shard(shard).resolve("sweep.json"), text -> text.replaceAll("(\"latencyP..Millis\":)\\d+", "$199"));
        }

        assertThat(run(1, "merge", shard(1), shard(2), "--out", out, "--verbose"))
                .contains("CROSSED", COMMIT)
                .doesNotContain(ORIGIN_NOTE);
        assertThat(out.resolve("runs.jsonl")).content().contains(FINGERPRINT).doesNotContain(ORIGIN_NOTE);
        assertThat(StoredSweep.read(out).revisions()).containsExactly(EarlierRevision.NUMBER);
        assertThat(run(2, "merge", shard(1), shard(2), "--out", folder.resolve("new"), "--threshold=latency.p50<1s"))
                .contains(COMMIT);
    }

    @Test
    void shardsOfTwoRevisionsMergeOnlyIfTheyRepeat() throws IOException {
        sweep(0, shard(1), "--shard=1/2");
        sweep(0, shard(2), "--shard=2/2");
        imitate(shard(1));

        run(0, "merge", shard(1), shard(2), "--out", out);
        assertThat(StoredSweep.read(out).revisions()).containsExactly(RuntimeRevision.LATEST);

        imitateWithOtherRuns(shard(1));
        assertThat(run(2, "merge", shard(1), shard(2), "--out", folder.resolve("new")))
                .contains(COMMIT);
    }

    @Test
    void shardsThatVariedTheRevisionMergeAndCompare() throws IOException {
        for (int shard = 1; shard <= 2; shard++) {
            sweep(0, shard(shard), "--shard=" + shard + "/2", "--set=eventLimit=80000000,90000000");
            edit(
                    shard(shard),
                    text -> text.replace("eventLimit", "runtimeRevision")
                            .replace("\"formatVersion\":3", "\"formatVersion\":2")
                            .replaceAll("\\b([89])0000000\\b", "$1"));
        }

        assertThat(json(0, "merge", shard(1), shard(2), "--out", out).get("runtimeRevisions"))
                .hasToString("[8,9]");
        assertThat(json(0, "compare", "--stored", out, out).get("pairs").asInt(0))
                .isEqualTo(4);
    }

    @Test
    void aComparisonOfStoredSweepsNamesBothRevisions() throws IOException {
        Path current = folder.resolve("current");
        sweep(0, out);
        sweep(0, current);
        imitateWithOtherRuns(out);

        assertThat(run(0, "compare", "--stored", out, current))
                .contains("the sweeps are of " + COMMIT + " and revision " + RuntimeRevision.LATEST);
    }

    @Test
    void anExplorationStartsAgainDespiteChangedDefaultsButNotForAnotherSystem() throws IOException {
        run(0, "explore", scenario, "--seeds=1..2", "--out", out);
        Path hunt = out.resolve("hunt-old.json");
        imitateWithOtherRuns(hunt);
        String before = Files.readString(hunt);

        assertThat(run(2, "explore", scenario, "--seeds=1..2", "--out", out, "--set=nodes=5"))
                .contains("nodes changed from 3 to 5");
        assertThat(run(0, "explore", scenario, "--seeds=1..2", "--out", out)).contains(COMMIT, "starts again");
        assertThat(out.resolve("earlier-1/hunt-old.json")).hasContent(before);
        assertThat(HuntFile.read(hunt).revision()).isEqualTo(RuntimeRevision.LATEST);
    }

    @Test
    void anExplorationResumesWhileASavedFailureRemains() throws IOException {
        Files.writeString(scenario, SCENARIO + ", options: {breakAfter: 5}}");
        run(1, "explore", scenario, "--seeds=1", "--out", out);
        imitateWithOtherRuns(out.resolve("hunt-old.json"));

        assertThat(run(1, "explore", scenario, "--seeds=1", "--out", out)).contains(COMMIT, "failures remains");
        assertThat(out.resolve("earlier-1")).doesNotExist();
    }

    @Test
    void theShardsOfAnExplorationKeepTheirRevisionAndDoNotMixWithAnother() throws IOException {
        run(0, "explore", scenario, "--seeds=1..2", "--shard=1/2", "--out", shard(1));
        run(0, "explore", scenario, "--seeds=1..2", "--shard=2/2", "--out", shard(2));
        imitate(shard(1).resolve("hunt-old.json"));
        assertThat(run(2, "merge", shard(1), shard(2), "--out", out)).contains(COMMIT);

        imitate(shard(2).resolve("hunt-old.json"));
        assertThat(json(0, "merge", shard(1), shard(2), "--out", out)
                        .get("runtimeRevision")
                        .asInt(0))
                .isEqualTo(EarlierRevision.NUMBER);
        assertThat(HuntFile.read(out.resolve("hunt-old.json")).revision()).isEqualTo(EarlierRevision.NUMBER);
    }

    @Test
    void aDiffShowsEventsOnlyOfRunsThatRepeat() throws IOException {
        Path current = folder.resolve("current");
        run(0, "run", scenario, "--out", out);
        run(0, "run", scenario, "--seed=2", "--out", current);

        imitate(out);
        assertThat(run(1, "diff", out, current)).contains("the first event that differs:");
        imitateWithOtherRuns(out);
        assertThat(run(1, "diff", out, current)).contains("A is of " + COMMIT).doesNotContain("differs:");
    }

    @Test
    void aTrendWhoseRunsDifferAcrossRevisionsNeitherFailsNorPasses() throws IOException {
        Path database = folder.resolve("history.duckdb");
        run(0, "run", scenario, "--history", database);
        imitate(folder);
        edit(folder, text -> text.replaceAll("(\"fingerprint\":\")\\w+", "$1" + FINGERPRINT));
        edit(folder, text -> text.replaceAll("(\"latencyP50Millis\":)\\d+\\.[^,]*", "$10.001"));
        run(0, "run", scenario, "--history", database);

        assertThat(run(4, "history", "trends", "--fail-on=alert", "--history", database))
                .contains("REVISION", COMMIT)
                .doesNotContain("WORSE");
    }

    private Path shard(int number) {
        return folder.resolve("shard-" + number);
    }

    /** Leaves the sweep as if it had stopped after its first run. */
    private void interrupt() throws IOException {
        edit(out.resolve("sweep.json"), text -> text.replace("\"complete\":true", "\"complete\":false"));
        edit(out.resolve("runs.jsonl"), text -> text.substring(0, text.indexOf('\n') + 1));
    }

    private static Map<Path, String> contents(Path directory) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        for (Path file : EarlierRevision.files(directory)) {
            contents.put(file, Files.readString(file));
        }
        return contents;
    }

    private String sweep(int exitCode, Path directory, String... options) {
        return run(
                exitCode,
                Stream.concat(Stream.of("sweep", scenario, "--seeds=1..2", "--out", directory), Stream.of(options))
                        .toArray());
    }

    private static JsonNode json(int exitCode, Object... words) {
        Object[] all = Stream.concat(Stream.of(words), Stream.of("--json")).toArray();
        return LockstepMapper.json().readTree(execute(exitCode, all).out());
    }

    /** Returns both output streams, without the line breaks that wrap them. */
    private static String run(int exitCode, Object... words) {
        Output output = execute(exitCode, words);
        return (output.out() + output.err()).replaceAll("\\s+", " ");
    }

    private record Output(String out, String err) {}

    private static Output execute(int exitCode, Object... words) {
        CapturedOutput out = new CapturedOutput();
        CapturedOutput err = new CapturedOutput();
        int ended = Verbose.execute(
                Stream.of(words).map(String::valueOf).toArray(String[]::new),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8));
        Output output = new Output(out.toString(UTF_8), err.toString(UTF_8));
        assertThat(ended).as(output.toString()).isEqualTo(exitCode);
        return output;
    }
}
