package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The mirror of the canary matrix: correct protocols in harsh environments fail no check. */
@Tag("slow")
class NoFalseAlarmTest {

    private static final List<String> CONSENSUS = List.of("raft", "pbft");
    private static final List<String> GOSSIP = List.of("anti-entropy", "rumor", "broadcast", "swim");

    enum Environment {
        OVERLOAD(
                "costs.receiveMessage=5ms",
                "workload={openLoop: {rate: {spike: {base: 10, peak: 600, at: 4s, lasts: 2s}}}}"),
        SLOW_DISKS("disk.fsync=200ms"),
        SLOW_NODE("faults=[{slow: {node: 0, at: 3s, lasts: 8s, cpuFactor: 5000, diskFactor: 1000}}]"),
        WAN("network.topology={regions: {names: [us-east-1, ap-southeast-2, sa-east-1]}}", "network.loss=0.02");

        private final ImmutableList<String> settings;

        Environment(String... settings) {
            this.settings = ImmutableList.copyOf(settings);
        }
    }

    @TempDir
    private Path directory;

    static List<Arguments> cells() {
        List<Arguments> cells = new ArrayList<>();
        for (String protocol : Iterables.concat(CONSENSUS, GOSSIP)) {
            for (Environment environment : Environment.values()) {
                IntStream.of(1, 2, 4)
                        .filter(nodes -> nodes >= Protocols.named(protocol).fewestReplicas())
                        .forEach(nodes -> cells.add(Arguments.of(protocol, environment, nodes)));
            }
        }
        return cells;
    }

    @ParameterizedTest
    @MethodSource("cells")
    void noCheckFails(String protocol, Environment environment, int nodes) throws Exception {
        Scenario scenario = ScenarioTree.parse("""
                name: mirror
                protocol: %s
                nodes: %d
                clients: 2
                workload: {openLoop: {rate: 10}}
                checks: {linearizability: %s}
                duration: 20s
                """.formatted(protocol, nodes, CONSENSUS.contains(protocol)))
                .with(environment.settings)
                .bind();

        for (EntryPoint entry : List.of(EntryPoint.TRIALS, EntryPoint.GROUPS, EntryPoint.EXPLORE)) {
            Path files = Files.createDirectory(directory.resolve(entry.name()));
            EntryPoint.Report report = entry.test(new EntryPoint.Subject(scenario, "messages>=0", files));

            assertThat(report.failed()).as("%s: %s", entry, report.text()).isFalse();
        }
    }
}
