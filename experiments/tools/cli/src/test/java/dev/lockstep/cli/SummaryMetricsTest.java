package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.experiment.Experiment;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A summary shows what each protocol pays, and remarks only on the metrics that it shows. */
@Tag("ci")
class SummaryMetricsTest {
    private static final String SCENARIO = "{protocol: raft, nodes: 4, duration: 8s, workload: {openLoop: {rate: 10}}}";

    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sweep @s.yaml --set protocol=gossip,raft,pbft",
                "sweep @s.yaml --set protocol=raft,rumor,broadcast",
                "sweep @s.yaml --set protocol=raft,gossip --control protocol=raft",
                "compare @s.yaml --arm protocol=pbft --arm protocol=gossip"
            })
    void severalProtocolsShowTheirCosts(String command) {
        assertShowsCosts(output(command + " --seeds 1..2 --summary"));
    }

    @Test
    void storedSweepsOfTwoProtocolsShowTheirCosts() {
        output("sweep @s.yaml --seeds 1..2 --out @one");
        output("sweep @s.yaml --seeds 1..2 --set protocol=gossip --out @two");

        assertShowsCosts(output("compare --stored @one @two --summary"));
    }

    @Test
    void aComparisonInJavaShowsTheCosts() {
        Experiment experiment = Experiment.of(Scenario.fromYaml(SCENARIO))
                .compareWith(Scenario.fromYaml(SCENARIO.replace("raft", "pbft")));

        assertShowsCosts(String.join("\n", Summary.linesOf(experiment.run()::printSummary)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--verbose", "--json"})
    void theFullOutputHasEveryWarning(String format) {
        assertThat(output("compare @s.yaml --arm protocol=gossip --seeds 1..2 " + format))
                .contains("resurrectedKeys", "not compared");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sweep @s.yaml --seeds 1 --measure elections",
                "compare @s.yaml --arm nodes=5 --seeds 1..2 --measure elections"
            })
    void aNoteNamesOnlyMetricsThatAreShown(String command) {
        assertThat(output(command + " --summary"))
                .contains("note: the measurement window has")
                .doesNotContain("p99 latency", "throughput");
        assertThat(output(command + " --verbose")).contains("the p99 latency is the slowest");
    }

    private static void assertShowsCosts(String summary) {
        assertThat(summary)
                .contains("messages per", "stale read")
                .doesNotContain("traffic", "p99 delivery", "hops", "not compared", "bytes per");
    }

    private String output(String command) {
        String[] arguments = Stream.of(command.split(" "))
                .map(word -> word.startsWith("@")
                        ? directory.resolve(word.substring(1)).toString()
                        : word)
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(arguments, out, out);
        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(printed).isZero();
        return printed;
    }
}
