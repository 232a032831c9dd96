package dev.lockstep.experiment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.metric.Metrics;
import dev.lockstep.runlog.RunValues;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A directory passes only if its runs met their thresholds. */
@Tag("ci")
class StoredThresholdsTest {
    private static final String RAFT = " raft --history none --set workload.rate=50 --duration 3s --seeds 2";
    private static final String SWEEP = "sweep" + RAFT + " --set network.latency=1ms,20ms --out DIR/out";

    @TempDir
    private Path directory;

    @Test
    void aSweepHasTheOutcomeOfItsLatestThresholds() {
        assertThat(execute(SWEEP + " --threshold latency.p50<1s --threshold latency.p50<30ms"))
                .isOne();
        assertUnmet("out", "threshold latency.p50<30ms was crossed or is undecided");

        assertThat(execute("merge DIR/out --out DIR/merged")).isOne();
        assertUnmet("merged", "threshold latency.p50<30ms was crossed or is undecided");

        assertThat(execute(SWEEP + " --resume")).isZero();
        assertUnmet("out", "threshold latency.p50<30ms was crossed or is undecided");

        assertThat(execute(SWEEP + " --resume --threshold latency.p50<1s")).isZero();
        read("out").assertPassed();
    }

    @Test
    void aSweepWithoutChecksDoesNotPass() {
        execute(SWEEP + " --set checks.invariants=false --set checks.linearizability=false --set checks.watchdog=null");

        assertThatThrownBy(read("out")::assertPassed).hasMessageStartingWith("nothing was checked in ");
    }

    @Test
    void trialsDoNotInheritTheThresholdsOfThoseTheyReplace() {
        assertThat(execute("run" + RAFT + " --out DIR/out --threshold latency.p50<1us"))
                .isOne();
        assertThat(execute("run" + RAFT + " --out DIR/out")).isZero();

        read("out").assertPassed();
        assertUnmet("out/earlier-1", "threshold latency.p50<1us was crossed or is undecided");
    }

    @Test
    void aSuiteKeepsItsCriticalThresholds() throws IOException {
        Files.writeString(directory.resolve("suite.yaml"), """
                cases:
                  - {name: a, category: c, scenario: {protocol: raft, duration: 3s, workload: {openLoop: {rate: 50}}},
                     target: [], acceptable: [], critical: [latency.p50<1us]}
                """);

        assertThat(execute("bench --suite DIR/suite.yaml --history none --seeds 2 --out DIR/out"))
                .isOne();
        assertUnmet("out", "threshold latency.p50<1us was crossed or is undecided");
    }

    @ParameterizedTest
    @CsvSource({"1, out/run.json", "1..2, out/cell-0/seed-2/run.json"})
    void aRealRunKeepsItsCrossedThreshold(String seeds, String file) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"), "{protocol: echo, nodes: 2, workload: {openLoop: {rate: 20, start: 0s}}}");

        assertThat(execute("real DIR/s.yaml --history none --warm-up 0s --duration 2s --out DIR/out"
                        + " --threshold resources.threads<1 " + (seeds.equals("1") ? "--seed " : "--seeds ") + seeds))
                .isOne();

        assertThat(directory.resolve(file)).content().containsPattern("\"met\" ?: ?false");
        assertThatThrownBy(read("out")::assertPassed).hasMessageContaining("did not pass");
        // a busy machine makes the timings invalid, which takes precedence
        assertThat(read("out").toString()).containsAnyOf(RunValues.CROSSED, RunValues.INVALID);
    }

    @Test
    void aRealGridThatLacksACellOrSharesItsDirectoryDoesNotPass() throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"), "{protocol: echo, nodes: 2, workload: {openLoop: {rate: 20, start: 0s}}}");
        execute("real DIR/s.yaml --history none --warm-up 0s --duration 1s --set nodes=2,3 --out DIR/out");

        Files.move(directory.resolve("out/cell-1"), directory.resolve("moved"));
        assertThatThrownBy(read("out")::assertPassed).hasMessageContaining("the grid has only 1 of 2 real runs");

        Files.copy(directory.resolve("moved/seed-1/run.json"), directory.resolve("out/run.json"));
        assertThatThrownBy(() -> read("out")).hasMessageContaining("has run.json and cell-0");
    }

    @Test
    void aSweepLeavesAFileWithTheNameOfItsThresholds() throws IOException {
        Path own = Files.writeString(
                Files.createDirectory(directory.resolve("out")).resolve("thresholds.json"), "{}");
        PrintStream out = new PrintStream(new ByteArrayOutputStream(), true, UTF_8);
        String command = (SWEEP + " --threshold latency.p50<1s").replace("DIR", directory.toString());

        assertThat(Lockstep.execute(command.split(" "), out, out)).isEqualTo(2);
        assertThat(own).hasContent("{}");
    }

    private void assertUnmet(String name, String message) {
        assertThatThrownBy(read(name)::assertPassed).hasMessage(message);
    }

    private DataTable read(String name) {
        return DataTable.read(directory.resolve(name), Metrics.LATENCY_P50);
    }

    private int execute(String command) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        int code = Lockstep.execute(command.replace("DIR", directory.toString()).split(" "), out, out);
        assertThat(code).as(text.toString(UTF_8)).isIn(0, 1);
        return code;
    }
}
