package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.protocol.AtEdges.Guarantees;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs no simulation. */
@Tag("ci")
class OptionEdgesTest {

    private static final Scenario RAFT = StartingPoint.of("raft");

    /** An edge is a value whose neighbour is invalid. It must be reached if a value four times as far is invalid. */
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim", "rumor", "gossip", "broadcast", "gossipsub"})
    void everyOptionReachesBothOfItsEdgesOrDeclaresThatTheyAreUnsafe(String protocol) {
        Set<String> required = new TreeSet<>();
        Set<String> reached = new TreeSet<>();
        List<Scenario> clusters =
                clusters(StartingPoint.of(protocol), Pins.NONE, 1_500).toList();
        for (NumericOption option : NumericOption.of(clusters.get(0).options())) {
            for (int side : option.guarantees(Guarantees.ALL) == Guarantees.NONE ? new int[0] : new int[] {-1, 1}) {
                String edge = option.name() + (side < 0 ? " lowest" : " highest");
                if (clusters.stream()
                        .limit(30)
                        .anyMatch(cluster -> isInvalid(cluster, option, far(cluster, option, side)))) {
                    required.add(edge);
                    if (clusters.stream()
                            .anyMatch(
                                    cluster -> isInvalid(cluster, option, option.stepsIn(cluster.options()) + side))) {
                        reached.add(edge);
                    }
                }
            }
        }

        assertThat(reached).isNotEmpty().containsAll(required);
    }

    @Tag("full")
    @Test
    void sizesRangeFromTheFewestReplicasToLargeClusters() {
        assertThat(clusters(RAFT, Pins.NONE, 500).map(Scenario::nodes)).contains(1, 2, 3, 4, 8, 10);
    }

    @Test
    void runsWithoutRandomElectionTimeoutsCheckOnlySafetyAndKeepTheUsersFields() {
        Scenario base = RAFT.toBuilder()
                .description("mine")
                .checks(RAFT.checks().withKnown(new KnownFailure("ticket", "lacks entry", null)))
                .build();
        SwarmStrategy swarm = new SwarmStrategy(new ClusterGenerator(base, Pins.NONE), false);

        assertThat(LongStream.range(0, 300).mapToObj(swarm::scenario))
                .filteredOn(run -> run.options() instanceof RaftOptions raft
                        && raft.electionTimeoutMin().equals(raft.electionTimeoutMax()))
                .isNotEmpty()
                .allMatch(run -> run.description().equals("mine"))
                .map(Scenario::checks)
                .allMatch(checks -> checks.invariants() && checks.linearizability())
                .allMatch(checks -> checks.synchronousHop() == null && checks.recovery() == null)
                .allMatch(checks -> base.checks().known().equals(checks.known()));
    }

    @Tag("full")
    @Test
    void optionsMeetEvenIfValidationDoesNotRelateThem() {
        assertThat(IntStream.range(0, 500)
                        .mapToObj(seed -> new KeyedDraw(seed, "test", "edges", 0))
                        .map(draw ->
                                (RaftOptions) OptionEdges.move(RAFT.deployment(), Guarantees.SAFETY, Pins.NONE, draw)))
                .anyMatch(raft -> raft.replication().batchDelay().compareTo(raft.electionTimeoutMin()) >= 0)
                .anyMatch(raft -> raft.retryTimeout().equals(raft.heartbeatInterval()));
    }

    @Test
    void pinnedSizesAndOptionsDoNotMove() {
        Pins pins = new Pins(List.of("nodes=5", "options.replication.maxBatchEntries=512"));

        assertThat(clusters(pins.applyTo(RAFT, RAFT), pins, 100))
                .allMatch(cluster -> cluster.nodes() == 5)
                .allMatch(cluster ->
                        ((RaftOptions) cluster.options()).replication().maxBatchEntries() == 512);
    }

    @Test
    void everyRunOfAScenarioWithADeadlineChecksLiveness() {
        Pins pins = new Pins(List.of("checks.recovery=30s"));

        assertThat(generated(pins.applyTo(RAFT, RAFT), pins, 100)).allMatch(GeneratedCluster::isLive);
    }

    private static Stream<Scenario> clusters(Scenario base, Pins pins, int count) {
        return generated(base, pins, count).map(GeneratedCluster::scenario);
    }

    private static Stream<GeneratedCluster> generated(Scenario base, Pins pins, int count) {
        ClusterGenerator generator = new ClusterGenerator(base, pins);
        return IntStream.range(0, count).mapToObj(seed -> generator.any(new KeyedDraw(seed, "test", "cluster", 0)));
    }

    /** The least positive duration is excluded: a timer of a nanosecond would exhaust the event limit. */
    private static long far(Scenario cluster, NumericOption option, int side) {
        long steps = option.stepsIn(cluster.options());
        return side > 0 ? 4 * steps : option.isDuration() ? steps / 4 : -1;
    }

    private static boolean isInvalid(Scenario cluster, NumericOption option, long steps) {
        try {
            Deployment.of(
                    Protocols.named(cluster.protocol()), option.with(cluster.options(), steps), cluster.cluster());
            return false;
        } catch (IllegalArgumentException invalid) {
            return true;
        }
    }
}
