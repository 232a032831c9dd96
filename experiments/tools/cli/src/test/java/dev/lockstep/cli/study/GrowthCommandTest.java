package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class GrowthCommandTest {

    private static final String ONE_ROW = "bench --growth --condition calm --links datagram --set nodes=2"
            + " --set duration=3s --set workload.openLoop.rate=20 --protocol ";

    @Tag("ci")
    @Test
    void aPlugInThatLeaksIsFlaggedAndTheSameWithoutTheLeakIsNot() {
        Output leaking = execute(ONE_ROW + "faulty --set options.bug=LEAK");
        assertThat(leaking.exitCode).isEqualTo(1);
        assertThat(leaking.out)
                .containsPattern("faulty +calm +datagram +2 +3 .* FLAGGED")
                .containsPattern("faulty, calm, datagram: the live heap grows to [\\d.]+ MiB in a run of 10t")
                .contains("0 ok, 1 flagged");

        JsonNode row = LockstepMapper.json()
                .readTree(execute(ONE_ROW + "faulty --json").out)
                .at("/rows/0");
        assertThat(row.at("/runs/FULL/nodes").asInt(0)).isEqualTo(20);
        assertThat(row.path("comparisons"))
                .filteredOn(comparison -> comparison.path("aspect").asString("").startsWith("HEAP"))
                .hasSize(2)
                .noneMatch(comparison -> comparison.required("isFlagged").asBoolean(false));
    }

    @Tag("ci")
    @Test
    void aFailedCheckFailsItsRow(@TempDir Path directory) {
        Path report = directory.resolve("growth.md");
        Output output = execute(ONE_ROW + "echo --set options.breakAfter=5", "--report", report.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).contains("FAILED", "10n nodes for t failed a check", "answer-limit");
        assertThat(report).content().contains("Growth benchmark", "answer-limit");
    }

    @Tag("full")
    @Test
    void aRunThatExceedsItsBudgetIsUndecided() {
        Output output = execute(ONE_ROW + "echo --budget 1ns");

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains("every row is undecided or not applicable", "no verdict");
        assertThat(output.out).contains("exceeded its CPU budget", "1 undecided");
    }

    @Tag("full")
    @Test
    void theQuickFormVariesEveryDimensionOfAPlugIn() {
        JsonNode rows = LockstepMapper.json()
                .readTree(execute("bench --growth --quick --protocol echo --json --set nodes=4 --set duration=3s"
                                + " --set workload.openLoop.rate=20")
                        .out)
                .path("rows");

        assertThat(rows)
                .extracting(row -> row.path("condition").asString(""))
                .containsExactly("CALM", "LOADED", "MASS_PARTITION", "MASS_CRASH");
        assertThat(rows.at("/1/runs/BUSY/operations").asInt(0))
                .isGreaterThan(5 * rows.at("/1/runs/BASE/operations").asInt(0));
        assertThat(rows.at("/2/runs/SHORT/nodes").asInt(0)).isEqualTo(40);
        assertThat(rows.at("/2/varied").asString("")).isEqualTo("1 of 4 nodes");
    }

    @Test
    void aProtocolWithoutOperationsHasNoRateToVary() {
        Output output = execute("bench --growth --quick --protocol swim --condition loaded");

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).contains("n/a", "no client operations", "0 ok", "1 not applicable");
    }

    @Tag("full")
    @Test
    void oneMeasuredRowGivesAVerdict() {
        Output output = execute(ONE_ROW + "echo --condition mass-crash");

        assertThat(output.out).contains("1 ok", "1 not applicable");
        assertThat(output.exitCode).isZero();
    }

    @Test
    void optionsThatWouldHaveNoEffectAreRejected() {
        assertRejected("bench --condition calm", "--condition requires --growth");
        assertRejected("bench --growth --list", "--list cannot be combined with --growth");
        assertRejected("bench --growth --condition chrun", "did you mean churn?");
        assertRejected("bench --growth --budget 0s", "--budget 0s must be positive");
        assertRejected("bench --growth --set network.ordering=DATAGRAM", "--growth varies them");
    }

    private static void assertRejected(String command, String message) {
        Output output = execute(command);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains(message);
    }

    private static Output execute(String command, String... more) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Verbose.execute(
                Stream.of(command.split(" ", -1), more).flatMap(Arrays::stream).toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
