package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.measure.KindLatency;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.PhaseLatency;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LatencyPhasesTest {

    private static final String QUIET = """
            protocol: raft
            nodes: 3
            clients: 2
            network: {topology: {mesh: {delay: 10ms}}}
            workload: {openLoop: {rate: 50, start: 3s, operations: {readShare: 0}}}
            duration: 8s
            """;

    private static List<PhaseLatency> phases(String text, long seed, String... assignments) {
        return Runner.run(ScenarioTree.parse(text).with(List.of(assignments)).bind(), seed)
                .phases();
    }

    @Test
    void eachPhaseTakesItsHopsOfTheNetwork() {
        List<PhaseLatency> phases = phases(QUIET, 1);
        assertThat(phases.stream().map(PhaseLatency::phase))
                .containsExactly("request", "batching", "ordering", "storage", "commit", "application and reply");
        // there; to a follower, its disk, and back; and back
        assertThat(phases.stream().map(PhaseLatency::p50Millis))
                .usingElementComparator((a, b) -> Math.abs(a - b) < 1 ? 0 : Double.compare(a, b))
                .containsExactly(10.0, 0.0, 10.0, 0.0, 10.0, 10.0);
    }

    @Test
    void writesBeforeAWindowOfReadsGiveItNoPhases() {
        String writeThenRead =
                "workload={script: [{at: 1s, client: 0, kind: PUT, value: v}, {at: 3s, client: 0, kind: GET}]}";

        assertThat(phases(QUIET, 1, writeThenRead)).isNotEmpty();
        assertThat(phases(QUIET, 1, writeThenRead, "window.from=2s")).isEmpty();
    }

    @Test
    void thePhasesOfPbftAreItsHops() {
        List<PhaseLatency> phases =
                phases(QUIET.replace("raft", "pbft").replace("nodes: 3", "nodes: 4"), 1, "workload.openLoop.rate=300");
        assertThat(phases.stream().map(PhaseLatency::phase))
                .containsExactly("request", "pre-prepare", "prepare", "commit", "execution and reply");
        assertThat(phases).allSatisfy(phase -> assertThat(phase.p50Millis()).isCloseTo(10, within(1.0)));
    }

    @Tag("ci")
    @Test
    void readsOfPbftThatGetTooFewAnswersAreOrderedAfterAllAndTakeLonger() {
        Scenario scenario = ScenarioTree.parse(QUIET)
                .with(List.of(
                        "protocol=pbft",
                        "nodes=4",
                        "options.optimizations.readOnly=true",
                        "network.ordering=DATAGRAM",
                        "network.loss=0.05",
                        "workload.openLoop.operations.readShare=0.9"))
                .bind();

        KindLatency gets = Runner.run(scenario, 1).operationsByKind().stream()
                .filter(kind -> !kind.ways().isEmpty())
                .findFirst()
                .orElseThrow();

        assertThat(gets.ways()).containsOnlyKeys("ordered", "unordered");
        assertThat(gets.ways().get("unordered").p50Millis()).isCloseTo(20, within(1.0));
        assertThat(gets.ways().get("ordered").p50Millis()).isGreaterThan(50);
        assertThat(gets.ways().values().stream()
                        .mapToLong(LatencySummary::count)
                        .sum())
                .isEqualTo(gets.latency().count());
    }

    @Test
    void tentativeExecutionDoesNotWaitForCommits() {
        List<PhaseLatency> phases = phases(
                QUIET.replace("raft", "pbft").replace("nodes: 3", "nodes: 4"),
                1,
                "options.optimizations.tentative=true",
                "workload.openLoop.rate=2");
        assertThat(phases.get(3).p50Millis()).isCloseTo(0, within(0.5));
        assertThat(phases.get(4).p50Millis()).isCloseTo(10, within(1.0));
    }

    @Test
    void whereOneNodeAnswersThereIsRequestAndReply() {
        for (String protocol : List.of("anti-entropy", "rumor", "broadcast")) {
            List<PhaseLatency> phases = phases(
                    QUIET.replace("protocol: raft", "protocol: " + protocol).replace("nodes: 3", "nodes: 8"), 1);
            assertThat(phases.stream().map(PhaseLatency::phase)).containsExactly("request", "reply");
            assertThat(phases).allSatisfy(phase -> assertThat(phase.p50Millis()).isCloseTo(10, within(1.0)));
        }
    }

    @Test
    void aLeaderThatSendsWhatItsDiskHasShowsItsDisk() {
        List<PhaseLatency> phases = phases(QUIET, 1, "options.replication.parallelDiskWrite=false", "disk.fsync=40ms");
        assertThat(phases.get(1).phase()).isEqualTo("leader's disk");
        assertThat(phases.get(1).meanMillis()).isBetween(40.0, 80.0);
        assertThat(phases.get(3).p50Millis()).isCloseTo(40, within(1.0));
    }

    @Test
    void aSlowDiskShowsWhereItIs() {
        List<PhaseLatency> fast = phases(QUIET, 1, "disk.fsync=1ms");
        List<PhaseLatency> slow = phases(QUIET, 1, "disk.fsync=40ms");
        assertThat(slow.get(1).meanMillis()).isGreaterThan(fast.get(1).meanMillis() + 10);
        assertThat(slow.get(3).meanMillis()).isGreaterThan(fast.get(3).meanMillis() + 35);
        assertThat(slow.get(2).meanMillis()).isCloseTo(fast.get(2).meanMillis(), within(2.0));
        assertThat(slow.get(5).meanMillis()).isCloseTo(fast.get(5).meanMillis(), within(2.0));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"1, raft", "2, raft", "3, raft", "4, raft", "1, pbft", "2, pbft", "3, pbft", "4, pbft"})
    void thePhasesOfAllOperationsAddUpToTheirLatencyUnderFaults(long seed, String protocol) {
        RunResult result = Runner.run(
                ScenarioTree.parse(QUIET.replace("raft", protocol).replace("nodes: 3", "nodes: 4"))
                        .with(List.of(
                                "duration=20s",
                                "workload.openLoop.rate=60",
                                "randomFaults={from: 4s, healAt: 12s, crashes: 2}"))
                        .bind(),
                seed);
        List<PhaseLatency> phases = result.phases();
        assertThat(phases.stream().mapToDouble(PhaseLatency::share).sum()).isCloseTo(1, within(1e-9));
        // all writes pass through the log
        assertThat(phases.get(0).operations())
                .isEqualTo(result.window().requests().operations().succeeded());
        assertThat(phases.stream().mapToDouble(PhaseLatency::meanMillis).sum())
                .isCloseTo(
                        result.window().requests().latency().meanMillis(),
                        within(0.001 * result.wholeRunLatency().meanMillis()));
    }

    @Test
    void readsThatAreNotOrderedAreNotAmongThem() {
        RunResult result = Runner.run(
                ScenarioTree.parse(QUIET)
                        .with(List.of("workload.openLoop.operations.readShare=0.5"))
                        .bind(),
                1);
        assertThat(result.phases().get(0).operations())
                .isPositive()
                .isLessThan(result.window().requests().operations().succeeded());
        assertThat(phases(QUIET, 1, "workload.openLoop.operations.readShare=1")).isEmpty();
    }

    @Test
    void aProtocolThatDoesNotTellHasNone() {
        assertThat(phases("{protocol: echo, duration: 3s}", 1)).isEmpty();
    }

    @Tag("ci")
    @Test
    void manyOperationsAtATimeAreAllFollowed() {
        List<Long> followed = new ArrayList<>();
        RunResult result = Runner.run(
                ScenarioTree.parse(QUIET)
                        .with(List.of(
                                "workload.openLoop.rate=5000", "duration=6s", "network.topology.mesh.delay=100ms"))
                        .bind(),
                1);
        result.phases().forEach(phase -> followed.add(phase.operations()));
        assertThat(followed)
                .hasSize(6)
                .containsOnly(result.window().requests().operations().succeeded());
    }
}
