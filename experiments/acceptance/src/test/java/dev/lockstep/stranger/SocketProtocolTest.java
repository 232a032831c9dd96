package dev.lockstep.stranger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.ReactionGenerator;
import dev.lockstep.explore.generate.ScenarioGenerator;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.example.beacon.BeaconProtocol;
import org.example.ring.RingProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A third-party protocol whose guests use sockets, on the network models and under their faults. */
@Tag("slow")
class SocketProtocolTest {
    private static final String FAULTS = """
            faults:
              - degrade: {at: 0s, lasts: 2s, loss: 0.1, duplicate: 0.1, reorder: 0.2, corrupt: 0.1}
              - partition: {at: 300ms, lasts: 1s, groups: [[0], [1, 2]]}
              - oneWay: {at: 500ms, lasts: 2s, from: [1]}
              - pause: {node: 2, at: 700ms, lasts: 1s}
            """;

    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    private Path directory;

    @BeforeEach
    void addProtocol() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(Protocol.class.getName()),
                RingProtocol.class.getName() + "\n" + BeaconProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual));
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    private static String yaml(int nodes, String more) {
        return "name: ring\nprotocol: ring\nclients: 0\nduration: 60s\nnodes: " + nodes + "\n" + more;
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"IN_ORDER, 1", "DATAGRAM, 1", "IN_ORDER, 2", "DATAGRAM, 2"})
    void everyStreamArrivesIntact(String ordering, int groups) {
        Scenario scenario = Scenario.fromYaml(
                yaml(3 * groups, "groups: " + groups + "\nnetwork: {ordering: " + ordering + "}\n" + FAULTS));

        assertThat(nodesThatLog("complete", scenario)).hasSize(3 * groups).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ordering: DATAGRAM | loss: 1, transport: udp | 3",
                "ordering: DATAGRAM | loss: 1, transport: tcp | 0",
                "ordering: IN_ORDER | bandwidth: 1bps | 0",
                "ordering: IN_ORDER | bandwidth: 1bps, lasts: 5s | 3",
                "congestionControl: CUBIC | bandwidth: 100kbps | 3"
            })
    void socketsAreStreamsOnAnyLink(String network, String fault, int completed) {
        Scenario scenario =
                Scenario.fromYaml(yaml(3, "network: {" + network + "}\nfaults: [degrade: {at: 0s, " + fault + "}]"));

        assertThat(nodesThatLog("complete", scenario)).hasSize(completed);
    }

    private static List<Integer> nodesThatLog(String text, Scenario scenario) {
        List<Integer> nodes = new ArrayList<>();

        RunResult result = Runner.prepare(scenario, 1, List.of((timeNanos, node, event) -> {
                    if (event instanceof LogLine line && line.text().equals(text)) {
                        nodes.add(node);
                    }
                }))
                .execute(ProgressListener.NONE);

        assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.NOT_RUN);
        return nodes;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "1 | isolate: {node: 1, at: 2s, lasts: 1s} | 2",
                "2 | isolate: {node: 1, at: 2s, lasts: 1s} | 4",
                "1 | isolate: {node: 1, at: 0s, lasts: 2s} | 1",
                "2 | isolate: {node: 1, at: 0s, lasts: 2s} | 3",
                "1 | degrade: {at: 0s, lasts: 2s, duplicate: 1} | 8",
                "1 | degrade: {at: 0s, lasts: 2s, corrupt: 1} | 0",
                "1 | isolate: {node: 1, at: 0s, lasts: 2s, transport: udp} | 1",
                "2 | isolate: {node: 1, at: 0s, lasts: 2s, transport: tcp} | 4",
                "1 | degrade: {at: 0s, from: 1, bandwidth: 1bps} | 1",
                "1 | dropMessages: {type: UdpMulticast, to: 2, at: 0s, lasts: 2s} | 1"
            })
    void faultsApplyToEachCopyOfADatagramEvenOnInOrderLinks(int groups, String fault, int expected) {
        Scenario scenario = Scenario.fromYaml("{name: beacon, protocol: beacon, clients: 0, duration: 20s, nodes: "
                + 3 * groups + ", groups: " + groups + ", network: {ordering: IN_ORDER}, faults: [{" + fault + "}]}");

        assertThat(nodesThatLog("reply", scenario)).hasSize(expected);
    }

    @Test
    void anExplanationShowsThePortsOfSegments() throws IOException {
        Path file = Files.writeString(directory.resolve("ring.yaml"), yaml(3, "options: {failAt: 2}"));
        execute(1, "run", file.toString(), "--out", directory.toString());

        String capsule = directory.resolve("capsule-ring-seed-1.json").toString();
        Path trace = directory.resolve("trace.json");

        assertThat(execute(0, "explain", capsule, "--picture", trace.toString()))
                .containsPattern("on Tcp\\w+ \\d+>7000 from node 2");
        assertThat(trace).content().containsPattern("TcpData\\[ports=\\d+>7000");
    }

    private static String execute(int exitCode, String... words) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int actual = Verbose.execute(words, out, out);
        assertThat(actual).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
        return bytes.toString(UTF_8);
    }

    @Test
    void theReactionsOfAGuestWithSocketsIncludeKills() {
        Scenario ring = Scenario.fromYaml(yaml(3, "faults: [heal: {at: 10s}]"));
        FaultPhase phase = FaultPhase.of(ring, new ClusterGenerator(ring, Pins.NONE).catalogs())
                .orElseThrow();
        ReactionGenerator reactions = new ReactionGenerator(
                phase, List.of(), NodeTarget.node(0), null, (node, at, lasts, write) -> Optional.empty());
        List<Fault> faults = new ArrayList<>();
        for (int seed = 1; seed <= 40; seed++) {
            faults.addAll(reactions.from(new KeyedDraw(seed, "test", "reaction", 0), Duration.ZERO));
        }

        assertThat(faults).extracting(FaultType::of).contains(FaultType.CRASH, FaultType.KILL);
    }

    @Test
    void noGeneratedNetworkKeepsLosingDatagrams() {
        Scenario beacon = Scenario.fromYaml("{protocol: beacon, nodes: 2, clients: 0}");
        Strategy swarm = StrategyName.SWARM.on(beacon, Pins.NONE);
        for (int seed = 1; seed <= 40; seed++) {
            NetworkConfig ofProperty =
                    new ScenarioGenerator(seed).network(beacon, Pins.NONE, List.of(LinkOrdering.values()));

            assertThat(List.of(swarm.scenario(seed).network(), ofProperty))
                    .allMatch(
                            network -> network.loss() == 0 && network.corruption() == 0 && network.burstLoss() == null);
        }
    }
}
