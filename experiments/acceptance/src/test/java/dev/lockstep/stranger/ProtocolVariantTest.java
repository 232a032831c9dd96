package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows {@code docs/guide/change-a-protocol.md}. */
@Tag("slow")
class ProtocolVariantTest {

    private static final String MAJORITY = "voters / 2 + 1";
    private static final String ELECTION = "Math.max(voters + 1 - options.extra(\"q2\", 2), voters / 2 + 1)";
    private static final String REPLICATION = "Math.min(options.extra(\"q2\", 2), voters)";
    private static final String BOTH = "this == ELECTION\n            ? " + ELECTION + "\n            : " + REPLICATION;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            raft  | faults: [{crash: {node: leader, at: 3s, restartAfter: 1s}}]
            raft  | administration: [{at: 3s, action: {removeServer: {server: 3}}}]
            raft  | controllers: [{tuning: {}}]
            raft  | groups: 2
            pbft  | faults: [{crash: {node: primary, at: 3s, restartAfter: 1s}}]
            rumor | faults: [{crash: {node: 1, at: 3s, restartAfter: 1s}}]
            """)
    void anUnchangedCopyHasTheResultOfItsOriginal(String original, String fields) throws IOException {
        Copy copy = ProtocolCopies.unchanged(original);

        assertThat(run(copy, copy.name(), fields).toPrettyString().replace(copy.name(), original))
                .isEqualTo(run(copy, original, fields).toPrettyString());
    }

    static Stream<String> behaviours() {
        return Protocols.named("pbft").behaviours().stream()
                .map(behaviour -> "node: " + (behaviour.isForClients() ? 4 : 0) + ", behaviour: " + behaviour.name());
    }

    @Tag("full")
    @ParameterizedTest
    @MethodSource("behaviours")
    void aCopyHasTheByzantineBehavioursOfItsOriginal(String fault) throws IOException {
        anUnchangedCopyHasTheResultOfItsOriginal("pbft", "faults: [{byzantine: {at: 1s, " + fault + "}}]");
    }

    @Test
    void theGuideShowsTheEditsThatAreTested() {
        assertThat(Path.of("../../docs/guide/change-a-protocol.md"))
                .content(StandardCharsets.UTF_8)
                .contains("return " + BOTH + ";", "return " + ELECTION + ";", "return " + REPLICATION + ";");
    }

    @Test
    void withFlexibleQuorumsTwoOfFourVotersKeepServing() throws IOException {
        String faults = "options: {initialState: {term: 1, leader: 0}},"
                + " faults: [{crash: {node: 2, at: 2s}}, {crash: {node: 3, at: 2s}}]";
        String file = scenario("flexible", faults);

        assertThat(execute(0, flexible(), "run", file, "--threshold=throughput>15"))
                .contains("all checks held");
        execute(1, flexible(), "run", scenario("raft", faults), "--threshold=throughput>15");
    }

    @Test
    void exploreFindsThatFlexibleQuorumsBreakSingleServerChanges() throws IOException {
        assertThat(execute(
                        1,
                        flexible(),
                        "explore",
                        "flexible",
                        "--seeds=1..1000",
                        "--fail-fast",
                        "--set=options.extra.q2=2",
                        "--out=" + directory))
                .contains("leader-completeness");

        try (Stream<Path> files = Files.list(directory)) {
            Path capsule = files.filter(file -> file.getFileName().toString().matches("capsule-.*\\d\\.json"))
                    .findFirst()
                    .orElseThrow();
            assertThat(capsule).content(StandardCharsets.UTF_8).contains("\"q2\"");
            assertThat(execute(1, flexible(), "replay", capsule.toString())).contains("\nreproduced: ");
            assertThat(execute(0, flexible(), "explain", capsule.toString()))
                    .contains("uses configuration", "entries=[(term ");
        }
    }

    @Test
    void aVariantsParameterIsSweptAndAMajorityTiesWithTheOriginal() throws IOException {
        String file = scenario("flexible", "network: {latency: {uniform: {min: 1ms, max: 20ms}}}");
        Path table = directory.resolve("q2.csv");

        execute(
                0,
                flexible(),
                "sweep",
                file,
                "--set=options.extra.q2=2,3,4",
                "--seed=1",
                "--measure=latency.p50",
                "--report=" + table);

        assertThat(Files.readAllLines(table).stream()
                        .skip(1)
                        .map(row -> Double.valueOf(row.split(",")[1]))
                        .toList())
                .hasSize(3)
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(run(flexible(), "flexible", "options: {extra: {q2: 3}}").get("fingerprint"))
                .isEqualTo(run(flexible(), "raft", "faults: []").get("fingerprint"));
    }

    @Test
    void theOriginalRunsBesideAVariantWithoutItsParameter() throws IOException {
        assertThat(execute(
                        0,
                        flexible(),
                        "compare",
                        scenario("flexible", "options: {extra: {q2: 4}}"),
                        "--arm=protocol=raft",
                        "--seeds=1..2"))
                .contains("options.extra.q2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            flexible | options.extra.q3=3               | options.extra.q3 must be a parameter that protocol flexible reads, one of: q2
            flexible | options.extra.q2=2.5             | options.extra.q2=2.5 must be an integer
            flexible | options.extra.q2=[2]             | must be a number, boolean, duration or text
            flexible | overrides=[{nodes: [1], options: {extra: {Q2: 3}}}] | options.extra.Q2 must be a parameter
            raft     | options.extra.q2=3               | options.extra.q2 must be a parameter that protocol raft reads
            """)
    void aParameterThatNoCodeCanReadIsRefused(String protocol, String assignment, String message) throws IOException {
        String file = scenario(protocol, "faults: []");

        assertThatThrownBy(() -> flexible()
                        .call(() -> ScenarioTree.read(Path.of(file))
                                .with(List.of(assignment))
                                .bind()))
                .hasMessageContaining(message);
    }

    @Test
    void twoLinesReverseTheOrderOfPrimaries() throws IOException {
        Copy reversed = ProtocolCopies.variant(
                "pbft",
                "reversed",
                new Edit("Quorums.java", "view % replicas", "replicas - 1 - view % replicas"),
                new Edit("invariants/RequiredPrimary.java", "view % replicas", "replicas - 1 - view % replicas"));
        String faults = "options: {viewChangeTimeout: 200ms, clients: {retryTimeout: 100ms}}, faults:"
                + " [{crash: {node: primary, at: 2s, restartAfter: 1s}}, {crash: {node: primary, at: 5s}}]";

        assertThat(execute(0, reversed, "run", scenario("reversed", faults)))
                .contains("all checks held", "crash node 3 at 2s", "crash node 2 at 5s");
        execute(0, reversed, "explore", "reversed", "--seeds=1..10", "--cover=none", "--out=" + directory);
    }

    @Test
    void aPbftVariantThatSendsFewerCommitsReportsItsOwnCount() throws IOException {
        Copy thrifty = ProtocolCopies.variant(
                "pbft",
                "thrifty",
                new Edit(
                        "Replica.java",
                        "if (replica != id) {",
                        "if (replica != id && !(message instanceof OrderingMessage.Commit && replica == (id + 1) % count)) {"));

        JsonNode variant = run(thrifty, "thrifty", "faults: []");

        assertThat(variant.findValue("commitsPerBatch").doubleValue(0)).isEqualTo(4 * 2);
        assertThat(variant.findValue("preparesPerBatch").doubleValue(0)).isEqualTo(3 * 3);
        assertThat(run(thrifty, "pbft", "faults: []")
                        .findValue("commitsPerBatch")
                        .doubleValue(0))
                .isEqualTo(4 * 3);
        assertThat(execute(
                        0,
                        thrifty,
                        "compare",
                        scenario("pbft", "faults: []"),
                        "--arm=protocol=thrifty",
                        "--seeds=1..3",
                        "--summary"))
                .contains("messages per", "stale read");
    }

    @Test
    void aRumorVariantChoosesItsOwnPeers() throws IOException {
        Copy pairs = ProtocolCopies.variant(
                "rumor",
                "pairs",
                new Edit(
                        "RumorNode.java",
                        "startContact(context, PeerChoice.one(context, RumorPurpose.PEER, options.peers(), cluster, view));",
                        "startContact(context, context.id() ^ 1);"));

        // A rumor reaches only the partner of its origin: two of four nodes.
        assertThat(run(pairs, "pairs", "faults: []").findValue("residue").doubleValue(0))
                .isEqualTo(0.5);
    }

    private static Copy flexible() {
        return ProtocolCopies.variant(
                "raft",
                "flexible",
                new Edit("Quorum.java", MAJORITY, BOTH),
                required("electionSize", ELECTION),
                required("replicationSize", REPLICATION));
    }

    private static Edit required(String method, String size) {
        String start = method + "(int voters) {\n        return ";
        return new Edit("invariants/RequiredQuorums.java", start + MAJORITY, start + size);
    }

    private String scenario(String protocol, String fields) throws IOException {
        String text = "{name: test, protocol: " + protocol + ", nodes: 4, clients: 2, duration: 10s,"
                + " workload: {openLoop: {rate: 20, stop: 8s}}, " + fields + "}";
        return Files.writeString(directory.resolve(protocol + ".yaml"), text).toString();
    }

    /** Returns the result without its wall-clock measurements. */
    private JsonNode run(Copy copy, String protocol, String fields) throws IOException {
        String json = execute(0, copy, "run", scenario(protocol, fields), "--json");
        return ((ObjectNode) LockstepMapper.json().readTree(json)).remove(List.of("wallSeconds", "cpuSeconds"));
    }

    private static String execute(int exitCode, Copy copy, String... arguments) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int actual = copy.call(() -> Verbose.execute(
                arguments,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8)));
        String printed = out.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(err.toString(StandardCharsets.UTF_8) + printed).isEqualTo(exitCode);
        return printed;
    }
}
