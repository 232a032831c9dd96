package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.golden.Golden;
import dev.lockstep.scorecard.Contender;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code lockstep compare} with protocols. Slow CPUs and a light load keep the runs short. */
@Tag("ci")
class ScorecardCommandTest {

    private static final Golden GOLDEN = Golden.of(ScorecardCommandTest.class);

    private static final String SMALL = " --seeds 1..2 --sizes 2 --set nodes=3 --set clients=3"
            + " --set workload.openLoop.rate=20 --set costs.receiveMessage=1ms";

    @TempDir
    private Path directory;

    @Test
    void theSummaryAndThePageLeadWithOneShortTable() throws IOException {
        Output output = compare("raft gossip --summary" + SMALL);
        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out.lines().filter(line -> !line.startsWith("report")))
                .hasSizeLessThanOrEqualTo(28)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100))
                .contains("all checks held in all runs");
        GOLDEN.verify("summary", CapturedOutput.stable(output.out, directory));
        assertThat(output.out)
                .doesNotContain("of CPU per message", "±", "has the lowest", "note:")
                .containsPattern("waits for the disk +yes +no")
                .containsPattern("serves without a majority +no +yes")
                .containsPattern("rejects forged values +no +no")
                .containsPattern("loses acknowledged writes \\[\\d] +no +yes")
                .containsPattern("recovery from a leader crash \\(s\\) \\[\\d] +1\\.\\d")
                .contains("not checked: linearizability of gossip; Byzantine runs of raft, gossip");
        String html = Files.readString(directory.resolve("scorecard.html"));
        assertThat(html.substring(html.indexOf("<main>"), html.indexOf("</main>")))
                .containsSubsequence(
                        "all checks held",
                        "serves without a majority",
                        "p50 latency",
                        "gossip has the lowest median latency",
                        "raft stops",
                        "raft had no stale read",
                        "no majority: served in time",
                        "no stale reads")
                .contains("reads.mode=READ_INDEX", "persistence=");
    }

    @Test
    void aLoadThatIsNotSustainedMarksTheLatency() {
        assertThat(compare("gossip anti-entropy --summary" + SMALL.replace("=1ms", "=200ms")).out)
                .containsPattern("p50 latency \\(ms\\) \\[1]")
                .containsOnlyOnce("gossip does not sustain the offered load")
                .contains("[1] gossip does not sustain");
    }

    @Tag("full")
    @Test
    void theResultDoesNotDependOnTheNumberOfWorkers() {
        String arguments = "gossip anti-entropy --json" + SMALL;
        assertThat(compare(arguments + " --parallel 1").out)
                .contains("\"fingerprint\"")
                .isEqualTo(compare(arguments + " --parallel 3").out);
    }

    @Test
    void aWholeServerIsAColumnWithTheNameAndOptionsOfItsScenario() throws IOException {
        List<String> columns = new ArrayList<>(List.of("raft"));
        for (String name : List.of("old", "new")) {
            columns.add(Files.writeString(
                            directory.resolve(name + ".yaml"),
                            "{name: " + name + ", protocol: server, options: {mainClass: " + name + ".Main}}")
                    .toString());
        }

        List<Contender> contenders = new ScorecardOptions()
                .plan(columns, List.of("new.options.quorum=4"), () -> "")
                .build()
                .contenders();

        assertThat(contenders).map(Contender::name).containsExactly("raft", "old", "new");
        assertThat(contenders)
                .map(column -> column.toleratedCrashes().getAsInt())
                .containsExactly(2, 2, 1);
        assertThat(contenders.get(1).scenario().options().toString()).contains("old.Main");
        assertThat(compare(columns.get(1) + " " + columns.get(1) + " --tolerate 1").err)
                .contains("old is named twice");
    }

    @Test
    void aFailedCheckGetsNoScoreAndLeavesACapsule() {
        Output output = compare("gossip primary-backup" + SMALL);
        assertThat(output.exitCode).isOne();
        assertThat(output.out)
                .contains("violation of at-most-one-primary", "A CHECK FAILED")
                .containsPattern("minority partition: .* check failed")
                .doesNotContain("primary-backup had no stale read", "all checks held");
        Path capsule = directory.resolve("capsule-primary-backup-minority-partition-seed-1.json");
        assertThat(run("replay", capsule.toString()).out).contains("reproduced: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"WRONG_READS", "LOST_WRITES"})
    void aDefectThatNoCheckCoversShowsInTheMeasurements(String defect) {
        String out = compare("gossip canary --set canary.options.linearizable=false --set canary.options.defect="
                        + defect + SMALL)
                .out;
        assertThat(out.replace('\n', ' '))
                .containsPattern("canary [^;]*loses [\\d,]{3,} .*acknowledged writes")
                .contains("not checked: linearizability of gossip, canary");
    }

    @Test
    void aPlugInThatServesNothingFailsAndGetsNoScore() {
        Output output = compare("gossip canary --set canary.options.defect=SILENT" + SMALL);
        assertThat(output.exitCode).isOne();
        assertThat(output.out)
                .containsPattern("p50 latency \\(ms\\) .* check failed")
                .contains("violation of progress")
                .doesNotContain("highest peak throughput", "all checks held");
    }

    @Tag("full")
    @Test
    void swimWithUserEventsIsComparedOnWrites() {
        assertThat(compare("gossip swim --set swim.options.extensions.userEvents.enabled=true" + SMALL).out)
                .containsPattern("lost acknowledged writes +n/a: needs get and put")
                .contains("note: swim does not support all operations")
                .doesNotContain("no operation succeeded");
    }

    @Tag("full")
    @Test
    void aCellThatDoesNotApplySaysSo() {
        String out = compare("pbft rumor" + SMALL.replace("nodes=3", "nodes=4")).out;
        assertThat(out)
                .containsPattern("peak throughput, 2 nodes \\(op/s\\) +n/a: size rejected")
                .containsPattern("lost acknowledged writes +n/a: needs get and put")
                .contains("note: pbft does not run on 2 nodes", "note: rumor does not support all operations");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft swim | protocol swim has no client operations",
                "raft | needs at least two protocols",
                "raft raft | protocol raft is named twice",
                "raft gosip | did you mean gossip?",
                "raft raft-quorums | use --scenario raft-quorums",
                "raft pbft --arm nodes=7 | --arm applies only when comparing scenarios",
                "raft-quorums pbft-quorums --real | --real applies only when comparing protocols",
                "raft pbft --set nodes=3 | pbft: nodes=3 must be at least 4",
                "raft pbft --set nodes=4,7 | use --sizes for scaling",
                "raft pbft --set nodes=7 --tolerate 1 | must not be combined with --tolerate",
                "raft pbft --set duration=1m --set nodes=4 | sweep raft --set protocol=raft,pbft --set duration=1m --set nodes=4",
                "raft pbft --scenario raft-quorums --set duration=1m | sweep raft-quorums --set protocol=raft,pbft --set duration=1m",
                "raft pbft --set duration=1m --set pbft.options.f=1 | write a scenario file for each",
                "raft pbft --set options.f=1 | must name its protocol",
                "raft pbft --set gossip.options.period=2s | must be one of those compared",
                "raft pbft --set pbft.options.typo=1 | typo",
                "raft pbft --tolerate 0 | tolerate=0 must be between 1 and 100",
                "raft canary --tolerate 1 | does not declare Protocol.quorum",
                "raft pbft --sizes 0 | sizes=[0] must be",
                "raft pbft --seeds 1 | must be at least two"
            })
    void badInputIsRejectedInOneLineBeforeAnyRun(String arguments, String message) {
        Output output = compare(arguments);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains(message).hasLineCount(1);
        assertThat(output.out).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    private Output compare(String arguments) {
        return run(
                Stream.concat(Stream.of(("compare " + arguments).split(" ")), Stream.of("--out", directory.toString()))
                        .toArray(String[]::new));
    }

    private static Output run(String... arguments) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                arguments,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
