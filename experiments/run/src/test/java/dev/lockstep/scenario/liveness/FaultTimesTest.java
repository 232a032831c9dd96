package dev.lockstep.scenario.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.faults.FaultEnds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FaultTimesTest {

    @Test
    void anEmptyPlanIsHealedFromTheBeginning() {
        assertThat(healed(FaultPlan.NONE)).contains(Duration.ZERO);
    }

    @Test
    void aPlanIsHealedWhenItsLastWindowEnds() {
        assertThat(healed(FaultPlan.of(crash(1, 9), crash(5, 2)))).contains(Duration.ofSeconds(10));
    }

    @Test
    void aCrashWithoutRestartNeverHeals() {
        assertThat(healed(FaultPlan.of(crash(1, null)))).isEmpty();
    }

    @Test
    void healEndsWhatBeganBefore() {
        Fault heal = new Fault.Heal(Duration.ofSeconds(4));
        assertThat(healed(FaultPlan.of(crash(1, null), crash(2, 50), heal))).contains(Duration.ofSeconds(4));
        assertThat(healed(FaultPlan.of(heal, crash(5, null)))).isEmpty();
    }

    @Test
    void restartEndsTheCrashOfItsNode() {
        Fault restart = new NodeFault.Restart(NodeTarget.node(0), Duration.ofSeconds(3));
        assertThat(healed(FaultPlan.of(crash(1, null), restart))).contains(Duration.ofSeconds(3));
        Fault other = new NodeFault.Restart(NodeTarget.node(1), Duration.ofSeconds(3));
        assertThat(healed(FaultPlan.of(crash(1, null), other))).isEmpty();
    }

    /** Links that go on to wait for as long as the outage was. */
    @Test
    void linksSettleAfterTheirLastOutage() {
        UnaryOperator<Duration> settling = outage -> outage;
        assertThat(settled(FaultPlan.of(crash(1, 9)), settling)).isEqualTo(Duration.ZERO);
        assertThat(settled(FaultPlan.of(cut(10, 2)), settling)).isEqualTo(Duration.ofSeconds(14));
        assertThat(settled(FaultPlan.of(cut(10, 2), cut(15, 1)), settling))
                .as("two outages")
                .isEqualTo(Duration.ofSeconds(17));
        assertThat(settled(FaultPlan.of(cut(13, 1), cut(10, 2)), settling))
                .as("one that goes on before the links have settled")
                .isEqualTo(Duration.ofSeconds(18));
        assertThat(settled(FaultPlan.of(cut(10, 9), cut(11, 1)), settling))
                .as("one within the other")
                .isEqualTo(Duration.ofSeconds(28));
    }

    @Test
    void messagesThatWereLateWhenTheirFaultEndedStillCome() {
        FaultPlan plan = FaultPlan.fromYaml("""
            - degrade: {at: 8s, lasts: 15s, delay: 7s}
            - degrade: {at: 17s, lasts: 6s, delay: {uniform: {min: 1s, max: 18s}}}
            - degrade: {at: 40s, lasts: 1s, delay: 1s}
            """);
        assertThat(settled(plan, outage -> Duration.ZERO))
                .as("23 s, and both delays")
                .isEqualTo(Duration.ofSeconds(48));
    }

    private static Fault cut(int atSeconds, int lastsSeconds) {
        return new LinkFault.Isolate(
                NodeTarget.node(0), Duration.ofSeconds(atSeconds), Duration.ofSeconds(lastsSeconds));
    }

    private static Fault crash(int atSeconds, @Nullable Integer restartSeconds) {
        return new NodeFault.Crash(
                NodeTarget.node(0),
                Duration.ofSeconds(atSeconds),
                restartSeconds == null ? null : Duration.ofSeconds(restartSeconds),
                DiskFate.KEEP);
    }

    @Test
    void byzantineNodesAreNoReasonToWaitWhileTheProtocolSurvivesThem() {
        assertThat(healed(FaultPlan.of(byzantine(0), byzantine(1), byzantine(7), crash(1, 2))))
                .as("two replicas and the client")
                .contains(Duration.ofSeconds(3));
        assertThat(healed(FaultPlan.of(byzantine(0), byzantine(1), byzantine(2))))
                .isEmpty();
    }

    @Test
    void aRebootMakesRoomForAnotherLiarIfItsReplicaRecovers() {
        FaultPlan plan = FaultPlan.of(byzantine(0), byzantine(1), reboot(0, 4), byzantineFrom(2, 5));
        assertThat(FaultTimes.healed(plan, new Cluster(7, 1), 2, true, false)).contains(Duration.ofSeconds(5));
        assertThat(FaultTimes.healed(plan, new Cluster(7, 1), 2, false, false)).isEmpty();
        assertThat(FaultTimes.windows(plan, new Cluster(5, 0), 20_000_000_000L)
                        .get(0)
                        .untilSeconds())
                .isEqualTo(4);
    }

    @Test
    void whoCrashesForGoodIsOnlyMissedWhereAQuorumIsNeeded() {
        FaultPlan plan =
                FaultPlan.of(new NodeFault.Crash(NodeTarget.node(0), Duration.ofSeconds(7), null, DiskFate.KEEP));
        assertThat(FaultTimes.healed(plan, new Cluster(7, 1), 2, false, false)).isEmpty();
        assertThat(FaultTimes.healed(plan, new Cluster(7, 1), 2, false, true)).contains(Duration.ofSeconds(7));
    }

    @Test
    void aHealDoesNotMakeANodeHonest() {
        FaultPlan plan = FaultPlan.of(byzantine(0), new Fault.Heal(Duration.ofSeconds(5)));
        assertThat(FaultTimes.windows(plan, new Cluster(5, 0), 20_000_000_000L)
                        .get(0)
                        .untilSeconds())
                .isEqualTo(20);
    }

    private static Fault byzantine(int node) {
        return byzantineFrom(node, 1);
    }

    private static Fault byzantineFrom(int node, int atSeconds) {
        return new NodeFault.Byzantine(
                NodeTarget.node(node), Duration.ofSeconds(atSeconds), null, "silent", 1, List.of());
    }

    private static Fault reboot(int node, int atSeconds) {
        return new NodeFault.Reboot(NodeTarget.node(node), Duration.ofSeconds(atSeconds), Duration.ofSeconds(1));
    }

    private static Optional<Duration> healed(FaultPlan plan) {
        return FaultTimes.healed(plan, new Cluster(7, 1), 2, false, false);
    }

    private static Duration settled(FaultPlan plan, UnaryOperator<Duration> settling) {
        return FaultTimes.settled(plan.faults(), new FaultEnds(plan), settling);
    }
}
