package dev.lockstep.cluster;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Faults;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.ServerMessage.AppendEntries;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.results.EndedRun;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestClusterTest {

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void allOperationsWorkAcrossALeaderCrashAndAreCheckedForLinearizability(String protocol) {
        TestCluster cluster = TestCluster.start(protocol, 4);
        cluster.put("x", "a");
        int first = cluster.awaitLeader();
        cluster.crash(first, DiskFate.LOSE_UNSYNCED);
        cluster.client(1).append("x", "b");
        assertThat(cluster.awaitLeader()).isNotEqualTo(first);
        cluster.restart(first);
        assertThat(cluster.compareAndSet("x", "a", "c")).isFalse();
        assertThat(cluster.client(2).compareAndSet("x", "ab", "c")).isTrue();
        assertThat(cluster.get("x")).isEqualTo("c");
        cluster.delete("x");
        assertThat(cluster.get("x")).isNull();

        CheckResult check = check(cluster.finish(), "linearizability");
        assertThat(check.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(check.examined()).isEqualTo(7);
        assertThatThrownBy(() -> cluster.get("x")).hasMessage("the cluster is closed");
    }

    @Test
    void aTriggerWaitsForItsRoleAndFiresDuringLaterSteps() {
        TestCluster cluster = TestCluster.start("raft", 3);
        cluster.inject(now -> now.when(
                        TriggerPoint.SEND, "Answer", Faults.atStart().self().crash())
                .onlyOn("leader"));
        int first = cluster.awaitLeader();
        cluster.put("x", "a");

        assertThat(cluster.isUp(first)).isFalse();
        assertThat(cluster.get("x")).isEqualTo("a");
        assertThat(cluster.finish().faults()).hasSize(2).allMatch(FaultWindow::hadEffect);
    }

    @ClusterTest(protocol = "anti-entropy", seeds = 2)
    void gossipConvergesAfterAPartitionAndHasNoLeader(TestCluster cluster) {
        cluster.replicas().forEach(cluster::isolate);
        cluster.client(0).put("x", "1");
        cluster.runFor(ofSeconds(5));
        assertThat(cluster.client(1).get("x")).isNull();
        cluster.heal();
        cluster.runUntil(() -> "1".equals(cluster.client(1).get("x")));
        assertThatThrownBy(cluster::awaitLeader).hasMessageContaining("anti-entropy has no leader");
    }

    @ParameterizedTest
    @ValueSource(strings = {"swim", "rumor", "broadcast", "gossipsub"})
    void anUnsupportedOperationIsRejected(String protocol) {
        try (TestCluster cluster = TestCluster.start(protocol)) {
            cluster.runFor(ofSeconds(3));
            assertThatThrownBy(() -> cluster.get("x")).hasMessageContaining("operation=get must be one that protocol");
        }
    }

    @ClusterTest(protocol = "raft", nodes = 6, clients = 2, set = "groups=2", seeds = 2)
    void eachGroupHasItsOwnLeaderAndKeys(TestCluster cluster) {
        int second = cluster.awaitLeaderOfGroup(1);
        assertThat(cluster.awaitLeader()).isBetween(0, 2);
        assertThat(cluster.node(second).getClass()).hasToString("class dev.lockstep.raft.RaftNode");
        cluster.client(1).put("x", "1");
        cluster.crash(second);
        assertThat(cluster.awaitLeaderOtherThan(second)).isBetween(3, 5);
        assertThat(cluster.get("x")).isEqualTo("1");
        assertThatThrownBy(() -> cluster.client(0).get("x")).hasMessageContaining("a client of group 1");
    }

    @ClusterTest(protocol = "raft", nodes = 3, clients = 1, seed = 1)
    void aPutWithoutAQuorumFailsWithTheStateAndCompletesAfterTheHeal(TestCluster cluster) {
        cluster.put("x", "1");
        cluster.crash(2);
        cluster.messages().from(0, 1).to(0, 1).hold();
        cluster.partition(List.of(2), List.of(0));
        ClusterFuture<Outcome> put = cluster.timeLimit(ofSeconds(5)).putAsync("x", "2");

        assertThatThrownBy(put::await)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll(
                        "did not complete within 5s of virtual time",
                        "nodes    up [0, 1], down [2]",
                        "roles    leader: none",
                        "partition",
                        "rules    hold messages from [0, 1] to [0, 1]",
                        "RequestPreVote from",
                        "pending  put x (client 3");
        cluster.heal();
        assertThat(put.succeedsWithin(ofSeconds(60))).isTrue();
    }

    @Test
    void aConditionThatNeverHoldsFailsAtTheLimit() {
        try (TestCluster cluster = TestCluster.start("raft", 3)) {
            cluster.replicas().forEach(cluster::crash);
            cluster.clients().forEach(cluster::crash);
            assertThatThrownBy(cluster::awaitLeader).hasMessageContaining("no leader was elected within 1m");
            assertThat(cluster.now()).isEqualTo(ofSeconds(60));
            assertThatThrownBy(() -> cluster.runUntil("never", () -> false)).hasMessageContaining("\"never\"");
            cluster.heal();
            assertThatThrownBy(() -> cluster.runUntil(() -> cluster.get("x") != null))
                    .hasMessageContaining("the condition did not become true");
        }
    }

    /** With a varying delay, the follower may reject a heartbeat in time for the leader to send both entries again. */
    @ClusterTest(
            protocol = "raft",
            nodes = 3,
            seeds = 2,
            set = {"network.latency=250us", "costs.apply=1us", "disk.fsync=100us"})
    void heldMessagesAreReleasedOneByOneOrDropped(TestCluster cluster) {
        cluster.put("x", "1");
        cluster.runFor(ofSeconds(1));
        int follower = cluster.nodeIn("follower").orElseThrow();
        long length = cluster.storage(follower).endPosition();
        Messages entries = cluster.messages()
                .to(follower)
                .ofType(AppendEntries.class, append -> !append.entries().isEmpty());
        MessageRule rule = entries.hold();
        cluster.put("x", "2");
        cluster.put("x", "3");
        assertThat(rule.held()).hasSize(2);
        assertThat(cluster.storage(follower).endPosition()).isEqualTo(length);

        entries.releaseNext();
        cluster.runFor(ofMillis(1));
        assertThat(cluster.storage(follower).endPosition()).isEqualTo(length + 1);
        MessageRule lost = entries.drop();
        rule.release();
        cluster.runFor(ofMillis(500));
        assertThat(cluster.storage(follower).endPosition()).isEqualTo(length + 1);
        assertThatThrownBy(entries::release).hasMessageContaining("nothing to release");

        lost.release();
        cluster.runUntil(() -> cluster.storage(follower).endPosition() >= length + 2);
    }

    @Test
    void aMisspelledKindFailsTheTestButOneThatWasNeverSentDoesNot() {
        TestCluster cluster = TestCluster.start("raft", 3);
        cluster.messages().ofKind("InstallSnapshot").drop();
        cluster.messages().ofKind("AppendEntry").drop();
        cluster.put("x", "1");
        assertThatThrownBy(cluster::close).hasMessageContainingAll("kind=AppendEntry must be", "AppendEntries");
    }

    @Test
    void aPredicateThatThrowsFailsTheTestEvenIfThatIsSwallowed() {
        TestCluster cluster = TestCluster.start("raft", 3);
        cluster.messages().where(sent -> cluster.get("x") == null).drop();
        assertThatThrownBy(cluster::awaitLeader).hasMessageContaining("cannot take a step");
        assertThatThrownBy(cluster::close).hasMessageContaining("cannot take a step");
    }

    @ClusterTest(protocol = "raft", nodes = 3, seeds = 1)
    void faultsThatNeedWrappersWorkAndNodesRemainInspectable(TestCluster cluster) {
        cluster.put("x", "1");
        int leader = cluster.awaitLeader();
        Node node = cluster.node(leader);
        cluster.inject(now -> now.leader().stall(ofSeconds(5)));
        int next = cluster.awaitLeaderOtherThan(leader);
        cluster.runFor(ofSeconds(10)); // Raft does not tolerate twins, so nothing may be left to commit
        cluster.inject(now -> now.node(leader).byzantine("twins").lasting(ofSeconds(5)));
        cluster.inject(Faults.at(cluster.now().plusSeconds(20)).node(next).diskFull());
        cluster.runFor(ofSeconds(20));
        assertThat(cluster.node(leader)).isSameAs(node);
        cluster.put("x", "2");
        assertThat(cluster.events(next, NodeLifecycle.Failed.class)).hasSize(1);
        assertThatThrownBy(() -> cluster.node(next)).hasMessageContaining("is down");
    }

    @ClusterTest(protocol = "raft", nodes = 3, seeds = 1)
    void administrativeActionsBlockUntilTheyAreInEffect(TestCluster cluster) {
        cluster.put("x", "1");
        int follower = cluster.nodeIn("follower").orElseThrow();
        cluster.administer(new RaftAction.TransferLeadership(follower));
        assertThat(cluster.awaitLeader()).isEqualTo(follower);
        assertThat(cluster.events(follower, RaftEvent.LeaderElected.class)).hasSize(1);
        assertThatThrownBy(() -> cluster.administer(new RaftAction.TransferLeadership(9)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ClusterTest(protocol = "raft", nodes = 3, seeds = 1)
    void theOperationsOfACrashedClientFailAndTheNextClientTakesOver(TestCluster cluster) {
        ClusterFuture<Outcome> put = cluster.putAsync("x", "1");
        cluster.crash(cluster.clients().get(0));
        assertThat(put.succeedsWithin(ofSeconds(10))).isFalse();
        assertThatThrownBy(put::await).hasMessageContaining("its client crashed");
        assertThatThrownBy(() -> cluster.client(0).get("x")).hasMessageContaining("client 3 is down");
        assertThat(cluster.get("x")).isNull();
    }

    @ClusterTest(protocol = "raft", nodes = 3, clients = 1, seeds = 1)
    void badArgumentsAreRejectedAndLeaveTheClusterUsable(TestCluster cluster) {
        assertThatThrownBy(() -> cluster.crash(4)).hasMessage("node=4 must be a node id from 0 to 3");
        assertThatThrownBy(() -> cluster.partition(0, 1, 2)).hasMessageContaining("must leave a replica");
        assertThatThrownBy(() -> cluster.client(3)).hasMessageContaining("below clients=1");
        assertThatThrownBy(() -> cluster.nodeIn("king")).hasMessageContaining("role=king must be one of: leader");
        assertThatThrownBy(() -> cluster.runFor(ofSeconds(-1))).hasMessageContaining("must not be negative");
        assertThatThrownBy(() -> cluster.inject(now -> now.leader().crash()))
                .hasMessageContaining("no node has the role leader");
        assertThatThrownBy(() -> cluster.inject(now -> now.node(0).byzantine("evil")))
                .hasMessageContaining("evil");
        cluster.put("x", "1");
        assertThatThrownBy(() -> cluster.inject(Faults.atStart().heal())).hasMessageContaining("current time");
    }

    @Test
    void aWorkloadRunsIfItIsSetEvenToTheDefault() {
        Scenario plain = Scenario.builder("raft").nodes(3).build();
        ScenarioTree tree = ScenarioTree.of(plain);

        assertThat(invokedBy(plain, ofMillis(1_100))).isZero();
        assertThat(invokedBy(tree.with(List.of("nodes=1")).bind(), ofMillis(1_100)))
                .isZero();
        assertThat(List.of(
                        plain.toBuilder().workload(plain.workload()).build(),
                        tree.with(List.of("workload.openLoop.rate=1000")).bind(),
                        Scenario.fromYaml("{protocol: raft, workload: {openLoop: {rate: 1000}}}")))
                .allSatisfy(set -> assertThat(invokedBy(set, ofMillis(1_100))).isPositive());
    }

    @Test
    void theWorkloadStopsOnlyAtADurationThatIsSet() {
        String yaml = "{protocol: raft, nodes: 1, clients: 1, workload: {openLoop: {arrivals: CONSTANT, rate: 1}}%s}";

        assertThat(invokedBy(Scenario.fromYaml(yaml.formatted("")), ofSeconds(90)))
                .isGreaterThan(85);
        assertThat(invokedBy(Scenario.fromYaml(yaml.formatted(", duration: 1m")), ofSeconds(90)))
                .isBetween(55, 60);
    }

    private static int invokedBy(Scenario scenario, Duration time) {
        try (TestCluster cluster = TestCluster.start(scenario)) {
            cluster.runFor(time);
            int invoked = cluster.events(ClientEvent.Invoked.class).size();
            // a test in which nothing succeeded would fail
            cluster.runFor(ofSeconds(3));
            return invoked;
        }
    }

    @Test
    void aScenariosOwnWorkloadAndFaultsRunInTheBackground() {
        TestCluster cluster = TestCluster.start(Scenario.builder("raft")
                .nodes(3)
                .clients(1)
                .workload(Workloads.closedLoop(1).until(ofSeconds(4)))
                .fault(Faults.at(ofSeconds(5)).node(0).crash())
                .checks(Checks.defaults().withRecovery(ofSeconds(10)))
                .duration(ofSeconds(6))
                .build());
        cluster.runFor(ofSeconds(3));
        cluster.put("x", "1");
        cluster.runFor(ofMillis(100));
        int invoked = cluster.events(ClientEvent.Invoked.class).size();
        assertThat(invoked).isGreaterThan(10);
        assertThat(cluster.events(ClientEvent.Succeeded.class)).hasSizeGreaterThanOrEqualTo(invoked - 1);
        cluster.runFor(ofSeconds(10));
        assertThat(cluster.isUp(0)).isFalse();
        assertThat(check(cluster.finish(), "recovery").status()).isEqualTo(CheckStatus.UNDECIDED);
    }

    @Test
    void undecidedLinearizabilityFailsATestButUndecidedProgressDoesNot() {
        Scenario raft = Scenario.fromYaml("protocol: raft");
        Scenario waived = Scenario.fromYaml("{protocol: raft, checks: {undecided: REPORT}}");
        List<CheckResult> search = List.of(CheckResult.uncounted("linearizability", CheckStatus.UNDECIDED, "too long"));
        List<CheckResult> outage = List.of(CheckResult.uncounted("progress", CheckStatus.UNDECIDED, "no quorum"));

        assertThat(whyOpen(raft, search, 9)).contains("linearizability is undecided: too long");
        assertThat(whyOpen(raft, search, 0)).isEmpty();
        assertThat(whyOpen(waived, search, 9)).isEmpty();
        assertThat(whyOpen(raft, outage, 9)).isEmpty();
    }

    private static Optional<String> whyOpen(Scenario scenario, List<CheckResult> checks, long operations) {
        Verdict verdict = Judge.ofChecks(Expectations.of(scenario.checks()), checks);
        OperationCounts counts = new OperationCounts(operations, operations, 0, 0, 0);
        return ClusterReport.whyOpen(scenario, new EndedRun(verdict, checks, List.of(), List.of(), counts, () -> {
            throw new AssertionError("a verdict needs no metrics");
        }));
    }

    @Test
    void aTestInWhichNoOperationSucceededFailsUnlessItWaivesTheVerdict() {
        assertThatThrownBy(() -> putWithoutQuorum("{}"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("no operation succeeded, of 1 invoked");
        putWithoutQuorum("{undecided: REPORT}");
    }

    private static void putWithoutQuorum(String checks) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 3, checks: " + checks + "}");
        try (TestCluster cluster = TestCluster.start(scenario, 1)) {
            cluster.awaitLeader();
            cluster.messages().drop();
            assertThat(cluster.putAsync("x", "1").succeedsWithin(ofSeconds(1))).isFalse();
        }
    }

    @Test
    void aClosedClusterStillReportsItsMetrics() {
        TestCluster cluster = TestCluster.start("raft", 3);
        cluster.put("x", "1");
        cluster.close();
        assertThat(cluster.finish().wholeRunLatency().count()).isEqualTo(1);
        assertThat(cluster.finish()).isSameAs(cluster.finish());
    }

    @Test
    void theEventLimitEndsARun() {
        TestCluster cluster =
                TestCluster.start(Scenario.builder("raft").eventLimit(100).build());
        assertThatThrownBy(() -> cluster.runFor(ofSeconds(60))).hasMessageContaining("eventLimit=100");
        assertThatThrownBy(cluster::close).hasMessageContaining("eventLimit=100");
    }

    @Test
    void theSameSeedAndStepsGiveTheSameRun() {
        assertThat(fingerprint(3)).isEqualTo(fingerprint(3)).isNotEqualTo(fingerprint(4));
    }

    @Nested
    class WithAField {

        private final TestCluster field = TestCluster.start("raft", 3);

        @ClusterTest(seed = 7)
        void theFieldGetsTheSeedOfTheRepetition() {
            field.put("x", "1");
            assertThat(field.seed()).isEqualTo(7);
        }
    }

    private static String fingerprint(long seed) {
        TestCluster cluster = TestCluster.start(Scenario.builder("raft").build(), seed);
        cluster.messages().to(cluster.awaitLeader()).hold();
        cluster.put("x", "1");
        cluster.heal();
        return cluster.finish().fingerprint();
    }

    private static CheckResult check(RunResult result, String name) {
        return result.checks().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
