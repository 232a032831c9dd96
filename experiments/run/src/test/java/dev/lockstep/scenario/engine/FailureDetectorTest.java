package dev.lockstep.scenario.engine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.DiskFate;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.network.ActiveRule;
import dev.lockstep.network.LinkRule;
import dev.lockstep.network.LinkSet;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.FailureDetection;
import dev.lockstep.protocol.FailureDetection.Notice;
import dev.lockstep.protocol.FailureDetection.Status;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the detector with 50 groups of 3 on 3 machines, whose replicas do nothing but watch each other. */
class FailureDetectorTest {

    private static final int REPLICAS = 150;
    private static final FailureDetection SETTINGS = new FailureDetection(ofSeconds(1), 3);

    private final List<Received> received = new ArrayList<>();

    private record Received(int node, int peer, Status status) {}

    @Test
    void eachPairOfMachinesExchangesOneProbePerRound() {
        Rig rig = new Rig("{}");
        rig.runFor(ofSeconds(2));
        long before = rig.detector.probes();
        rig.runFor(ofSeconds(10));

        assertThat(rig.detector.probes() - before).isEqualTo(10 * 3 * 2);
        assertThat(received).isEmpty();
    }

    @Test
    void aCrashAndARestartAreReportedToThePeersOnlyWithinTheMaximumDelay() {
        Rig rig = new Rig("{}");
        rig.runFor(ofSeconds(2));
        rig.simulation.crash(31, DiskFate.LOSE_UNSYNCED);
        rig.runFor(SETTINGS.maxDelay());
        assertThat(received)
                .containsExactlyInAnyOrder(
                        new Received(30, 1, Status.UNREACHABLE), new Received(32, 1, Status.UNREACHABLE));

        received.clear();
        rig.simulation.restart(31);
        rig.runFor(SETTINGS.maxDelay());
        assertThat(received)
                .containsExactlyInAnyOrder(
                        new Received(30, 1, Status.RESTARTED), new Received(32, 1, Status.RESTARTED));
    }

    @Test
    void aOneWayLinkBetweenTwoReplicasAffectsOnlyItsReceiver() {
        Rig rig = new Rig("{}");
        rig.runFor(ofSeconds(2));
        ActiveRule rule =
                new ActiveRule(new LinkRule.Block(LinkSet.oneWay(REPLICAS + 50, List.of(60), List.of(62))), null);
        rig.network.activate(rule);
        rig.runFor(ofSeconds(10));
        rig.network.deactivate(rule);
        rig.runFor(ofSeconds(10));

        assertThat(received)
                .containsExactly(new Received(62, 0, Status.UNREACHABLE), new Received(62, 0, Status.REACHABLE));
    }

    @Test
    void lossCausesFalseSuspicionsThatEnd() {
        new Rig("{loss: 0.5}").runFor(ofSeconds(30));

        assertThat(received).extracting(Received::status).contains(Status.UNREACHABLE, Status.REACHABLE);
    }

    @Test
    void aProbeThatTakesLongerThanTheIntervalIsMissed() {
        new Rig("{topology: {mesh: {delay: 1100ms}}}").runFor(ofSeconds(10));

        assertThat(received).hasSize(2 * REPLICAS).allMatch(notice -> notice.status() == Status.UNREACHABLE);
    }

    private final class Rig {
        final ModeledNetwork network;
        final FailureDetector detector;
        final Simulation simulation;

        Rig(String networkYaml) {
            Scenario scenario = ScenarioTree.parse("{protocol: raft, groups: 50, nodes: 150, clients: 50,"
                            + " machines: {count: 3, cores: 1}, network: " + networkYaml + "}")
                    .bind();
            network = new ModeledNetwork(scenario.network(), scenario.cluster(), 1);
            detector =
                    new FailureDetector(SETTINGS, GroupIds.of(50, scenario.cluster()), network.probes(), node -> false);
            simulation =
                    Simulation.builder().network(network).observer(detector).build();
            for (int replica = 0; replica < REPLICAS; replica++) {
                simulation.addNode(context -> new Watcher());
            }
            detector.start(simulation);
        }

        void runFor(Duration time) {
            simulation.runUntil(simulation.nowNanos() + time.toNanos());
        }
    }

    private final class Watcher implements Node {

        @Override
        public void start(NodeContext context) {
            context.emit(new FailureDetection.Watch((context.id() + 1) % 3));
            context.emit(new FailureDetection.Watch((context.id() + 2) % 3));
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Notice notice = (Notice) message;
            received.add(new Received(context.id(), notice.peer(), notice.status()));
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
