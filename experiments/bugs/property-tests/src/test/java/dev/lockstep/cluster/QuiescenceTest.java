package dev.lockstep.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.raft.QuiescenceEvent.Cause;
import dev.lockstep.raft.QuiescenceEvent.Quiesced;
import dev.lockstep.raft.QuiescenceEvent.Woke;
import dev.lockstep.raft.QuiescenceOptions;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuiescenceTest {

    private static final Duration FAILOVER =
            QuiescenceOptions.ENABLED.maxDetectionDelay().plusSeconds(5);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "options.reads.mode=LOG",
                "options.reads.mode=READ_INDEX",
                "options.reads.mode=FOLLOWER_READ_INDEX",
                "options.requests={forwarding: true, timeout: 5s}",
                "options.tickTimers=true",
                "options.persistence=SERIAL",
                "options.elections.preVote=false",
                "options.elections.adaptive.enabled=true",
                "options.sessions.timeout=4s",
                "options.witnesses=[2]",
                "options.leaderPriorities=[0,0,1]",
                "network.topology.mesh.delay=200ms"
            })
    void anIdleGroupSendsNothingAndServesRequestsWithoutAnElection(String setting) {
        try (TestCluster cluster = quiescent(setting)) {
            int roleChanges = cluster.events(RaftEvent.RoleChanged.class).size();
            for (String value : List.of("a", "b")) {
                MessageRule all = cluster.messages().hold();
                int events = cluster.events(RaftEvent.class).size();
                cluster.runFor(ofSeconds(30));
                assertThat(all.matched()).isZero();
                assertThat(cluster.events(RaftEvent.class)).hasSize(events);

                cluster.putAsync("x", value);
                cluster.runUntil(() -> all.matched() > 0);
                all.release();
                cluster.runFor(ofSeconds(8));
                assertThat(cluster.get("x")).isEqualTo(value);
                cluster.runFor(ofSeconds(8));
            }
            assertThat(cluster.events(RaftEvent.RoleChanged.class)).hasSize(roleChanges);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "isolate", "pause", "stall", "dropOutgoing", "dropIncoming"})
    void aFailedLeaderIsReplacedWithoutAnyRequest(String kind) {
        try (TestCluster cluster = quiescent()) {
            int leader = cluster.awaitLeader();
            cluster.inject(fault(kind, leader));
            cluster.runFor(FAILOVER.plusSeconds(3));

            assertThat(cluster.awaitLeader()).isNotEqualTo(leader);
            assertThat(cluster.events(RaftEvent.LeaderElected.class)).hasSize(2);
            cluster.heal();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "isolate", "pause"})
    void oneReplicaFailsOnAHealthyMachineAndOnlyItsGroupWakes(String kind) {
        try (TestCluster cluster = quiescent("groups=8", "nodes=24", "clients=8", "machines={count: 3, cores: 2}")) {
            int leader = cluster.awaitLeaderOfGroup(5);
            int[] before = cluster.replicas().stream()
                    .mapToInt(node -> cluster.events(node, Woke.class).size())
                    .toArray();
            cluster.inject(fault(kind, leader));
            cluster.runFor(FAILOVER);

            assertThat(cluster.events(RaftEvent.LeaderElected.class)).hasSize(9);
            assertThat(cluster.replicas())
                    .filteredOn(node -> cluster.events(node, Woke.class).size() > before[node])
                    .allMatch(node -> node / 3 == 5);
            cluster.heal();
        }
    }

    @Test
    void aGroupQuiescesWithoutADeadFollowerAndBringsItUpToDateWhenItReturns() {
        try (TestCluster cluster = quiescent()) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % 3;
            cluster.crash(follower);
            cluster.put("x", "a");
            cluster.runFor(FAILOVER);
            assertThat(isQuiescent(cluster, leader)).isTrue();

            cluster.restart(follower);
            cluster.runFor(ofSeconds(5));
            assertThat(commitIndex(cluster, follower)).isEqualTo(commitIndex(cluster, leader));
            assertThat(cluster.replicas()).allMatch(node -> isQuiescent(cluster, node));
        }
    }

    @Test
    void aLearnerThatRestartsBetweenTwoProbesWakesItsLeader() {
        try (TestCluster cluster = quiescent("nodes=4", "options.membership.initialServers=3")) {
            cluster.administer(new RaftAction.AddLearner(3));
            cluster.runFor(ofSeconds(5));
            cluster.crash(3);
            cluster.restart(3);
            cluster.runFor(ofSeconds(5));

            assertThat(cluster.events(cluster.awaitLeader(), Woke.class)).contains(new Woke(Cause.DETECTOR));
            assertThat(cluster.events(3, Quiesced.class)).hasSize(2);
        }
    }

    @Test
    void anIsolatedQuiescentLeaderStepsDownAndServesNoStaleRead() {
        try (TestCluster cluster = quiescent("options.reads.mode=READ_INDEX")) {
            cluster.put("x", "a");
            cluster.runFor(ofSeconds(3));
            int leader = cluster.awaitLeader();
            cluster.isolate(leader);
            cluster.runFor(FAILOVER);
            assertThat(cluster.events(leader, RaftEvent.RoleChanged.class))
                    .anyMatch(changed -> changed.reason() == RoleChange.QUORUM_LOST);

            cluster.put("x", "b");
            cluster.heal();
            assertThat(cluster.client(1).get("x")).isEqualTo("b");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Quiesce", "QuiesceAccepted"})
    void aLostMessageOnlyDelaysQuiescence(String kind) {
        try (TestCluster cluster = quiescent()) {
            int leader = cluster.awaitLeader();
            cluster.put("x", "a");
            MessageRule lost = cluster.messages().ofKind(kind).drop();
            cluster.runUntil(() -> lost.matched() >= 4);
            assertThat(isQuiescent(cluster, leader)).isFalse();

            lost.release();
            cluster.runFor(ofMillis(500));
            assertThat(cluster.replicas()).allMatch(node -> isQuiescent(cluster, node));
            assertThat(cluster.events(RaftEvent.LeaderElected.class)).hasSize(1);
        }
    }

    @Test
    void membershipChangesAndTransfersWakeTheGroupAndARemovedServerDoesNotKeepItAwake() {
        try (TestCluster cluster = quiescent("nodes=4")) {
            int successor = (cluster.awaitLeader() + 1) % 4;
            cluster.administer(new RaftAction.TransferLeadership(successor));
            cluster.runFor(ofSeconds(5));
            cluster.administer(new RaftAction.RemoveServer((successor + 1) % 4));
            cluster.runFor(ofSeconds(5));
            int wakeUps = cluster.events(Woke.class).size();
            cluster.runFor(ofSeconds(20));

            assertThat(cluster.awaitLeader()).isEqualTo(successor);
            assertThat(isQuiescent(cluster, successor)).isTrue();
            assertThat(cluster.events(Woke.class)).hasSize(wakeUps);
        }
    }

    @Test
    void leasesAreRejected() {
        assertThatThrownBy(() -> quiescent("options.reads.mode=LEASE"))
                .hasMessageContaining("must not be combined with reads.mode=LEASE: heartbeats renew the lease");
    }

    private static TestCluster quiescent(String... settings) {
        TestCluster cluster = TestCluster.start(
                ScenarioTree.parse("{protocol: raft, nodes: 3, clients: 2, options: {quiescence: {enabled: true}}}")
                        .with(List.of(settings))
                        .bind());
        cluster.runFor(ofSeconds(10));
        assertThat(isQuiescent(cluster, cluster.awaitLeader())).isTrue();
        return cluster;
    }

    private static Function<Faults, Fault> fault(String kind, int node) {
        return now -> switch (kind) {
            case "crash" -> now.node(node).crash();
            case "isolate" -> now.node(node).isolate();
            case "pause" -> now.node(node).pause();
            case "stall" -> now.node(node).stall();
            case "dropOutgoing" -> now.node(node).dropOutgoing();
            default -> now.node(node).dropIncoming();
        };
    }

    private static boolean isQuiescent(TestCluster cluster, int node) {
        List<ProtocolEvent> changes = cluster.events(node, ProtocolEvent.class).stream()
                .filter(event -> event instanceof Quiesced || event instanceof Woke)
                .toList();
        return !changes.isEmpty() && changes.getLast() instanceof Quiesced;
    }

    private static long commitIndex(TestCluster cluster, int node) {
        List<RaftEvent.CommitAdvanced> commits = cluster.events(node, RaftEvent.CommitAdvanced.class);
        return commits.getLast().commitIndex();
    }
}
