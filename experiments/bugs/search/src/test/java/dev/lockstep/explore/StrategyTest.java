package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class StrategyTest {

    private final Scenario base = StartingPoint.of("raft");

    @ParameterizedTest
    @EnumSource(StrategyName.class)
    void theSameSeedGivesTheSameScenarioWhichItsTextGivesToo(StrategyName name) {
        Strategy first = name.on(base, Pins.NONE);
        Strategy second = name.on(base, Pins.NONE);
        for (long seed : SampleSize.seeds(40)) {
            Scenario drawn = first.scenario(seed);
            assertThat(drawn).isEqualTo(second.scenario(seed));
            assertThat(Scenario.fromYaml(drawn.toYaml())).isEqualTo(drawn);
        }
    }

    @Tag("full")
    @ParameterizedTest
    @EnumSource(
            value = StrategyName.class,
            names = {"RANDOM", "EXHAUSTIVE"},
            mode = EnumSource.Mode.EXCLUDE)
    void whatIsPinnedStays(StrategyName name) {
        Pins pins = new Pins(List.of("nodes=7", "options.snapshots.everyEntries=11"));
        Scenario pinned = ScenarioTree.of(base).with(pins.assignments()).bind();
        Strategy strategy = name.on(pinned, pins);
        for (long seed : SampleSize.seeds(20)) {
            Scenario drawn = strategy.scenario(seed);

            assertThat(drawn).isNotEqualTo(pinned);
            assertThat(drawn.nodes()).isEqualTo(7);
            assertThat(drawn.options().toString()).contains("everyEntries=11");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim"})
    void troubleIsOverWhenAllHeals(String protocol) {
        for (long seed : SampleSize.seeds(100)) {
            Scenario drawn =
                    StrategyName.SWARM.on(StartingPoint.of(protocol), Pins.NONE).scenario(seed);
            Duration healAt = FaultPhase.end(drawn.faults()).orElseThrow();
            assertThat(drawn.faults().faults()).allSatisfy(fault -> {
                Duration window = fault.window();
                if (fault instanceof Fault.Heal) {
                    // a second heal ends the grace period for clients that time out
                    assertThat(fault.at()).isGreaterThanOrEqualTo(healAt);
                } else if (fault.at().compareTo(healAt) > 0) {
                    // nodes stay faulty only outside a healthy quorum, or if the protocol needs no quorum
                    assertThat(protocol.equals("swim") || drawn.checks().liveness() != null)
                            .isTrue();
                } else if (window != null) {
                    assertThat(fault.at().plus(window)).isLessThanOrEqualTo(healAt);
                } else {
                    assertThat(fault).isInstanceOf(NodeFault.Byzantine.class);
                }
            });
        }
    }

    /** Overlapping slowdowns of a disk multiply, and its backlog would outlast the healing. */
    @Test
    void noDiskHangsTwiceAtATimeWhoeverLeadsThen() {
        for (long seed = 1; seed <= 100; seed++) {
            List<NodeFault.Slow> slow = StrategyName.SWARM.on(base, Pins.NONE).scenario(seed).faults().faults().stream()
                    .filter(NodeFault.Slow.class::isInstance)
                    .map(NodeFault.Slow.class::cast)
                    // permanent faults begin after the healing
                    .filter(fault -> fault.lasts() != null)
                    .toList();
            for (int i = 0; i < slow.size(); i++) {
                NodeFault.Slow one = slow.get(i);
                assertThat(slow.subList(i + 1, slow.size()))
                        .filteredOn(other -> mayMeet(one, other))
                        .isEmpty();
            }
        }
    }

    private static boolean mayMeet(NodeFault.Slow one, NodeFault.Slow other) {
        return one.at().compareTo(other.at().plus(other.lasts())) < 0
                && other.at().compareTo(one.at().plus(one.lasts())) < 0
                && (one.node().equals(other.node())
                        || one.node().isRole()
                        || other.node().isRole());
    }

    @Test
    void troubleFollowsALeaderThatHasLostItsRole() {
        assertThat(LongStream.rangeClosed(1, 20)
                        .mapToObj(StrategyName.SWARM.on(base, Pins.NONE)::scenario)
                        .flatMap(drawn -> drawn.faults().faults().stream())
                        .flatMap(fault -> fault.targets().stream())
                        .map(NodeTarget::toString))
                .contains("leader", "previous leader");
    }

    @Test
    void aClusterIsNeverDrawnSmallerThanItsOptionsAllow() {
        Scenario five = ScenarioTree.of(StartingPoint.of("raft"))
                .with(List.of("nodes=5", "options.membership.initialServers=5"))
                .bind();
        for (long seed = 1; seed <= 50; seed++) {
            assertThat(StrategyName.SWARM.on(five, Pins.NONE).scenario(seed).nodes())
                    .isGreaterThanOrEqualTo(5);
        }
    }
}
