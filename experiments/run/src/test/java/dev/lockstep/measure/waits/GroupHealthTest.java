package dev.lockstep.measure.waits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.network.LinkSet;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.PermanentFault;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupHealthTest {

    private static final int REPLICAS = 7;
    private static final int NODES = 10;

    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void findsTheSameCoreAsASearchThatRecountsEveryLink() {
        for (int trial = 0; trial < 500; trial++) {
            GroupHealth health = new GroupHealth(new Cluster(REPLICAS, NODES - REPLICAS));
            Model model = new Model();
            for (int fault = 0; fault <= trial % 3; fault++) {
                BitSet senders = someOrAll();
                BitSet receivers = someOrAll();
                LinkSet only = switch (random.nextInt(4)) {
                    case 0 -> null;
                    case 1 -> LinkSet.oneWay(NODES, some(), some());
                    default -> LinkSet.across(NODES, List.of(some(), some(), some()));
                };
                boolean isCut = random.nextBoolean();
                health.impair(senders, receivers, only, isCut);
                senders.stream()
                        .forEach(from -> receivers.stream()
                                .filter(to -> from != to && (only == null || only.contains(from, to)))
                                .forEach(to -> (isCut ? model.cut : model.unreliable)[from][to] = true));
            }
            assertThat(health.core()).as("trial %d", trial).isEqualTo(model.search());
        }
    }

    @Test
    void theCoreOfThousandsOfPartitionedReplicasIsTheLargerSide() {
        GroupHealth health = new GroupHealth(new Cluster(3_000, 0));
        health.impair(range(0, 1_000), range(1_000, 3_000), null, true);
        assertThat(health.core().replicas()).isEqualTo(range(1_000, 3_000));
    }

    private List<Integer> some() {
        return random.ints(4, 0, NODES).boxed().toList();
    }

    private BitSet someOrAll() {
        return random.nextBoolean() ? range(0, NODES) : BitSet.valueOf(new long[] {random.nextInt(1 << NODES)});
    }

    private static BitSet range(int from, int to) {
        BitSet nodes = new BitSet();
        nodes.set(from, to);
        return nodes;
    }

    private static final class Model {
        final boolean[][] cut = new boolean[NODES][NODES];
        final boolean[][] unreliable = new boolean[NODES][NODES];
        final BitSet core = range(0, REPLICAS);
        final BitSet clients = range(REPLICAS, NODES);

        GroupHealth.HealthyCore search() {
            IntStream.range(0, REPLICAS)
                    .filter(replica -> faultyLinks(replica, clients) == clients.cardinality())
                    .forEach(core::clear);
            while (core.stream().anyMatch(replica -> faultyLinks(replica, core) > 0)) {
                core.clear(core.stream()
                        .boxed()
                        .max(Comparator.<Integer>comparingLong(replica -> faultyLinks(replica, core))
                                .thenComparingLong(replica -> faultyLinks(replica, clients)))
                        .orElseThrow());
            }
            IntStream.range(REPLICAS, NODES)
                    .filter(client -> faultyLinks(client, core) > 0)
                    .forEach(clients::clear);
            return new GroupHealth.HealthyCore(
                    core,
                    clients,
                    IntStream.range(0, REPLICAS).mapToObj(this::faultsOf).toList(),
                    0);
        }

        Set<PermanentFault> faultsOf(int node) {
            if (isCutOff(node, core)) {
                return EnumSet.of(isCutOff(node, clients) ? PermanentFault.CRASH : PermanentFault.ISOLATION);
            }
            Set<PermanentFault> faults = EnumSet.noneOf(PermanentFault.class);
            if (core.stream().anyMatch(other -> isLinked(cut, node, other))) {
                faults.add(PermanentFault.PARTIAL_CONNECTIVITY);
            }
            if (core.stream().anyMatch(other -> isLinked(unreliable, node, other)) || faultyLinks(node, clients) > 0) {
                faults.add(PermanentFault.DEGRADATION);
            }
            return faults;
        }

        boolean isCutOff(int node, BitSet others) {
            return others.stream().allMatch(other -> cut[node][other] && cut[other][node]);
        }

        long faultyLinks(int node, BitSet others) {
            return others.stream()
                    .filter(other -> isLinked(cut, node, other) || isLinked(unreliable, node, other))
                    .count();
        }

        static boolean isLinked(boolean[][] links, int node, int other) {
            return links[node][other] || links[other][node];
        }
    }
}
