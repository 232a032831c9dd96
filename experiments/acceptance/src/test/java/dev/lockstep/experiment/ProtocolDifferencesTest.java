package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.stranger.ProtocolCopies;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study names the differences between its protocols that apply to its scenario, and the conditions of its table. */
class ProtocolDifferencesTest {
    private static final List<String> KINDS =
            List.of("timeouts differ", "reads differ", "no wait for a disk", "clients send");
    private static final String DEADLINE = "availability counts the requests that succeeded within the deadline of ";

    @TempDir
    private Path directory;

    private int commands;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft,pbft   | readShare: 0                  | deadline: 1s                         | none
            raft,pbft   | readShare: 0, valueSize: 4KiB | deadline: 1s                         | none
            raft,pbft   | readShare: 1, valueSize: 4KiB | deadline: 1s                         | reads differ: reads.mode=READ_INDEX (raft), optimizations.readOnly=false (pbft)
            raft,gossip | readShare: 1                  | checks: {linearizability: true}      | reads differ: reads.mode=READ_INDEX (raft), may be stale (gossip)
            raft,pbft   | readShare: 0                  | faults: [{crash: {node: 1, at: 3s}}] | none
            raft,pbft   | readShare: 0                  | options: {electionTimeoutMax: 3s}    | none
            raft,pbft   | readShare: 0                  | options: {electionTimeoutMax: 3s}, faults: [{crash: {node: 1, at: 3s}}] | timeouts differ: raft 1s to 3s, pbft 1s
            raft,pbft   | readShare: 0                  | options: {electionTimeoutMin: 500ms}, network: {loss: 0.01} | timeouts differ: raft 500ms to 2s, pbft 1s
            raft,pbft   | readShare: 0, valueSize: 4KiB | network: {bandwidth: 100Mbps}        | clients send their values to every replica in pbft
            raft,gossip | readShare: 0, valueSize: 4KiB | deadline: 1s                         | no wait for a disk in gossip
            pbft        | valueSize: 4KiB               | faults: [{crash: {node: 1, at: 3s}}] | none
            """)
    void onlyADifferenceThatAppliesIsNamed(String protocols, String mix, String field, String expected)
            throws IOException {
        String output = lockstep("sweep", file(mix, field), "--set", "protocol=" + protocols);

        if (expected.equals("none")) {
            assertThat(KINDS).noneMatch(output::contains);
        } else {
            assertThat(output).contains(expected);
            assertThat(KINDS).filteredOn(output::contains).hasSize(1);
        }
    }

    @Test
    void aSavedTableNamesThemAndWhyTheCostOfGossipIsALowerBound() {
        Path table = directory.resolve("table.tex");

        String output = lockstep(
                "sweep",
                "raft",
                "--set=protocol=raft,gossip",
                "--set=nodes=10",
                "--set=workload.rate=100",
                "--duration=3s",
                "--measure=messagesPerOperation",
                "--report=" + table);

        assertThat(table).content().contains("% reads differ", "& above ", "still spreading");
        assertThat(output).contains("note: reads differ", "still spreading").doesNotContain("requests failed");
    }

    @Test
    void aComparisonAndASearchNameThemToo() throws IOException {
        String file = file("valueSize: 4KiB", "network: {bandwidth: 5Mbps}");

        assertThat(lockstep("compare", file, "--arm", "protocol=pbft"))
                .contains("5Mbps NICs", "4KiB values", "reads differ", DEADLINE + "1s");
        assertThat(lockstep("tune", file, "--minimize", "latency.p50", "--over", "protocol=raft,pbft"))
                .contains("reads differ");
    }

    @Test
    @Tag("slow")
    void aCopyDiffersFromOtherProtocolsButNotFromItsOriginal() throws IOException {
        String file = file("valueSize: 4KiB", "faults: [{crash: {node: 1, at: 3s}}]");
        Copy copy = ProtocolCopies.unchanged("pbft");

        copy.run(() -> {
            assertThat(lockstep("sweep", file, "--set", "protocol=pbft," + copy.name()))
                    .doesNotContain(" differ", "no wait");
            assertThat(lockstep("sweep", file, "--set", "protocol=raft," + copy.name()))
                    .contains("reads differ");
        });
    }

    @Test
    @Tag("slow")
    void anExperimentOnRealThreadsNamesThem() {
        Path page = directory.resolve("real.html");

        Experiment.of(
                        "pbft",
                        scenario -> scenario.nodes(4)
                                .set("workload.rate", 50)
                                .set("workload.valueSize", "4KiB")
                                .duration(Duration.ofSeconds(2)))
                .vary("protocol", "pbft", "gossip")
                .runOnThreads(RealThreads.defaults().withWarmUp(Duration.ZERO))
                .report(page);

        assertThat(page).content().contains("reads differ", "no wait for a disk in gossip");
    }

    @Test
    void everyFormatForPeopleNamesTheDeadlineOfItsAvailability() throws IOException {
        String file = file("readShare: 0", "deadline: 200ms");
        Path page = directory.resolve("page.html");
        Path csv = directory.resolve("rows.csv");

        assertThat(lockstep("sweep", file, "--set=nodes=3,5", "--report=" + page, "--report=" + csv))
                .contains(DEADLINE + "200ms")
                .doesNotContain("NICs", "100B");
        assertThat(page).content().contains(DEADLINE + "200ms");
        assertThat(csv).content().contains(",availability,").doesNotContain("deadline");
        assertThat(lockstep("sweep", file, "--set=deadline=200ms,2s")).contains(DEADLINE + "200ms or 2s");
        assertThat(lockstep("sweep", file, "--set=nodes=3,5", "--measure=throughput"))
                .doesNotContain(DEADLINE);
    }

    private String file(String mix, String field) throws IOException {
        String yaml = "{name: s, protocol: raft, nodes: 4, duration: 6s, workload: {openLoop: {rate: 20, operations: {"
                + mix + "}}}, " + field + "}";
        return Files.writeString(directory.resolve("scenario.yaml"), yaml).toString();
    }

    /** Returns the summary as one line. */
    private String lockstep(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--seeds=1..2", "--summary", "--out=" + directory.resolve("runs" + commands++)));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(all.toArray(String[]::new), stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(text).isZero();
        return text.replaceAll("\\s+", " ");
    }
}
