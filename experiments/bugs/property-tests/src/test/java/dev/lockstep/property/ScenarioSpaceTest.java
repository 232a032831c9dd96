package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Trigger;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.EchoProtocol;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Phases;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScenarioSpaceTest {

    @Simulated(protocol = "echo")
    private static final class Defaults {}

    @Simulated(
            protocol = "echo",
            faults = 3,
            duration = "8s",
            linearizability = true,
            kinds = {FaultKind.CRASH, FaultKind.OTHER})
    private static final class Limited {}

    @Simulated(protocol = "pbft", kinds = FaultKind.CRASH)
    private static final class Tolerant {}

    @Simulated(protocol = "raft", liveness = true, kinds = FaultKind.CRASH)
    private static final class Live {}

    @Simulated(protocol = "raft", liveness = true, set = "duration=30s")
    private static final class LiveWithFixedEnd {}

    @Simulated(protocol = "raft", set = "checks.leaks=true")
    private static final class WithLeakCheck {}

    @Simulated(protocol = "raft", liveness = true, kinds = FaultKind.CRASH, set = "checks.leaks=true")
    private static final class LiveWithLeakCheck {}

    @Simulated(protocol = "echo", set = "duration=4s")
    private static final class Brief {}

    @Simulated(protocol = "echo", set = "runtimeRevision=7")
    private static final class InRevision7 {}

    @Simulated(protocol = "echo", recovery = "30s", set = "duration=2m")
    private static final class Lasting {}

    @Simulated(protocol = "echo", set = "duration=2s")
    private static final class TooShort {}

    @Simulated(protocol = "echo", faults = 0, set = "duration=2s")
    private static final class ShortWithoutFaults {}

    @Simulated(protocol = "echo", set = "checks.recovery=12s")
    private static final class FixedRecovery {}

    @Simulated(protocol = "raft", set = "checks.recovery=30s")
    private static final class LongRecovery {}

    @Simulated(protocol = "raft", duration = "10s", set = "checks.recovery=30s")
    private static final class RecoveryBeyondDuration {}

    @Simulated(protocol = "raft", recovery = "14s", set = "duration=10s")
    private static final class DurationBelowRecovery {}

    @Simulated(protocol = "raft", kinds = FaultKind.CRASH, set = "nodes=1")
    private static final class OneNode {}

    @Simulated(
            protocol = "raft",
            kinds = FaultKind.CRASH,
            set = {"nodes=6", "groups=2", "clients=4"})
    private static final class TwoGroups {}

    @Simulated(protocol = "raft", kinds = FaultKind.CRASH, nodes = 9, clients = 7, set = "groups=3")
    private static final class GroupsWithoutFixedClients {}

    @Test
    void anEarlierRevisionIsRejectedWithTheCommitThatRepeatsIt() {
        assertThatThrownBy(() -> sample(InRevision7.class, 1))
                .hasMessageContainingAll("runtimeRevision=7", "commit 4c4e9e5ab");
    }

    @Tag("ci")
    @Test
    void faultsAreGeneratedForAFixedDuration() {
        assertThat(lastFaultMillis(Brief.class)).isBetween(1L, 3_000L);
        assertThat(lastFaultMillis(Lasting.class)).isBetween(20_000L, 89_000L);
        assertThat(lastFaultMillis(FixedRecovery.class)).isBetween(1L, 7_000L);
        assertThat(sample(ShortWithoutFaults.class, 5))
                .allMatch(scenario -> scenario.duration().toSeconds() == 2);
        assertThatThrownBy(() -> sample(TooShort.class, 1)).hasMessage("duration=2s must be at least 4s");
    }

    @Tag("ci")
    @Test
    void aFixedRecoveryTimeLengthensTheDefaultDurationAndIsChecked() {
        assertThat(lastFaultMillis(LongRecovery.class)).isBetween(7_000L, 20_000L);
        assertThat(sample(LongRecovery.class, 5)).allSatisfy(scenario -> {
            assertThat(scenario.duration()).hasSeconds(51);
            assertThat(recovery(scenario)).isEqualTo(CheckStatus.PASSED);
        });
    }

    @Tag("ci")
    @Test
    void aChosenDurationWithoutRoomForTheRecoveryTimeIsKept() {
        for (Class<?> annotated : List.of(RecoveryBeyondDuration.class, DurationBelowRecovery.class)) {
            assertThat(sample(annotated, 5)).allSatisfy(scenario -> {
                assertThat(scenario.duration()).hasSeconds(10);
                assertThat(recovery(scenario)).isEqualTo(CheckStatus.PASSED);
                assertThat(recovery(FixedFields.in(scenario, List.of("network.loss=1"))))
                        .isNotEqualTo(CheckStatus.PASSED);
            });
        }
    }

    @Tag("ci")
    @Test
    void edgeCasesHaveAFixedSize() {
        assertThat(edges(OneNode.class).get(1).faults().faults()).hasSize(1);
        assertThat(edges(TwoGroups.class).get(1).faults().faults()).hasSize(6);
        assertThat(sample(OneNode.class, 10)).allMatch(scenario -> scenario.nodes() == 1);
        assertThat(sample(TwoGroups.class, 10)).allMatch(scenario -> scenario.nodes() == 6 && scenario.clients() == 4);
        assertThat(sample(GroupsWithoutFixedClients.class, 10))
                .allMatch(scenario -> scenario.nodes() == 9 && scenario.groups() == 3 && scenario.clients() == 6);
    }

    private static CheckStatus recovery(Scenario scenario) {
        return Runner.run(scenario, 1).checks().stream()
                .filter(check -> check.name().equals("recovery"))
                .findFirst()
                .orElseThrow()
                .status();
    }

    private static List<Scenario> edges(Class<?> annotated) {
        return ScenarioSpace.of(annotated.getAnnotation(Simulated.class))
                .scenarios()
                .edges();
    }

    private static long lastFaultMillis(Class<?> annotated) {
        return sample(annotated, 30).stream()
                .flatMap(scenario -> scenario.faults().faults().stream())
                .mapToLong(fault -> fault.at().toMillis())
                .max()
                .orElseThrow();
    }

    @Tag("ci")
    @Test
    void theLeakCheckCanBeSetAndLivenessThenAddsEnoughLoad() {
        assertThat(sample(WithLeakCheck.class, 5))
                .allMatch(scenario -> scenario.checks().checksLeaks());
        assertThat(sample(LiveWithLeakCheck.class, 5))
                .allMatch(scenario -> scenario.checks().checksLeaks())
                .allMatch(scenario -> scenario.duration().toMinutes() >= 5);
    }

    @Test
    void theDefaultSizesOfAByzantineFaultTolerantProtocolTolerateAFault() {
        assertThat(ScenarioSpace.of(Tolerant.class.getAnnotation(Simulated.class))
                        .sizes())
                .containsExactly(4, 4, 4, 4, 4, 5, 5, 5, 6, 7);
    }

    @Test
    void triesHaveTriggersMessageFaultsAndChangingLoad() {
        List<Scenario> scenarios = sample(Defaults.class, 30);

        assertThat(types(scenarios)).contains(FaultType.TRIGGER, FaultType.DELAY_MESSAGES);
        assertThat(scenarios)
                .anyMatch(scenario -> scenario.workload() instanceof Phases load
                        && load.phases().size() > 3);
        assertThat(scenarios).allMatch(scenario -> scenario.workload().stop() == null);
        assertThat(scenarios).as("the seed determines the tries").containsSequence(sample(Defaults.class, 5));
    }

    @Test
    void limitsAlsoApplyToTheFaultsThatTriggersInject() {
        List<Scenario> scenarios = sample(Limited.class, 30);

        assertThat(types(scenarios))
                .contains(FaultType.TRIGGER)
                .doesNotContain(FaultType.DELAY_MESSAGES, FaultType.DROP_MESSAGES);
        for (Scenario scenario : scenarios) {
            assertThat(scenario.faults().flattened().map(FaultKind::of)).isSubsetOf(FaultKind.CRASH, FaultKind.OTHER);
            assertThat(scenario.faults().faults())
                    .hasSizeLessThanOrEqualTo(3)
                    .allMatch(fault -> fault.at().plus(FaultType.span(fault)).toMillis() <= 6_000);
            assertThat(scenario.toYaml()).doesNotContain("openLoop");
        }
    }

    @Test
    void aTriggerShrinksToOneFiringOfOneFault() {
        Predicate<Scenario> fails = scenario -> scenario.faults().hasTrigger();
        Shrinkable<Scenario> failing = tries(Limited.class)
                .filter(one -> fails.test(one.value()))
                .findFirst()
                .orElseThrow();

        assertThat(ShrinkingTest.shrunk(failing, fails).faults().faults())
                .singleElement()
                .isInstanceOfSatisfying(Trigger.class, trigger -> {
                    assertThat(trigger.times()).isOne();
                    assertThat(trigger.inject()).hasSize(1);
                });
    }

    @Test
    void aPilotRunThatFailsStillReportsItsEarlierSteps() {
        Scenario broken =
                Scenario.builder("echo").options(new EchoProtocol.Options(0, 3)).build();

        assertThat(Runner.run(broken, 0).violations().get(0).invariant()).isEqualTo("node-failed");
        assertThat(PilotRuns.stepCounts(random -> broken)).isNotEmpty();
    }

    @Test
    void livenessAddsTheChecksOfExplorationAndOnlyTheListedKinds() {
        List<Scenario> scenarios = sample(Live.class, 20);

        assertThat(scenarios).anyMatch(scenario -> scenario.checks().synchronousHop() != null);
        assertThat(types(scenarios)).containsOnly(FaultType.CRASH, FaultType.HEAL);
        assertThat(Simulations.check(scenarios.get(0), 1).undecided()).isEmpty();
    }

    @Simulated(
            protocol = "anti-entropy",
            set = {"options.period=70ms", "protocol=gossip"})
    private static final class WithOtherProtocol {}

    @Tag("ci")
    @Test
    void aChangeOfProtocolKeepsAnOptionThatWasSetBeforeIt() {
        assertThat(sample(WithOtherProtocol.class, 3)).hasSize(3).allSatisfy(scenario -> {
            assertThat(scenario.protocol()).isEqualTo("gossip");
            assertThat(scenario.toYaml()).containsPattern("period: .?70ms");
        });
    }

    @Simulated(protocol = "raft", set = "preset=etcd")
    private static final class WithPreset {}

    @Tag("ci")
    @Test
    void theOptionsOfAPresetAreNotGenerated() {
        assertThat(sample(WithPreset.class, 8))
                .hasSize(8)
                .allSatisfy(scenario -> assertThat(scenario.toYaml()).contains("SERIAL", "FOLLOWER_READ_INDEX"));
    }

    @Simulated(protocol = "raft", set = "workload.openLoop.rate=7")
    private static final class WithRate {}

    @Tag("ci")
    @Test
    void aFieldOfTheOpenLoopSelectsThatLoad() {
        assertThat(sample(WithRate.class, 8))
                .hasSize(8)
                .allMatch(scenario -> scenario.workload().isOpen())
                .anyMatch(scenario -> !scenario.faults().faults().isEmpty());
    }

    @Test
    void livenessRejectsAFixedDuration() {
        assertThatThrownBy(() -> sample(LiveWithFixedEnd.class, 1))
                .hasMessageContaining("must not fix duration with liveness=true");
    }

    private static Stream<FaultType> types(List<Scenario> scenarios) {
        return scenarios.stream()
                .flatMap(scenario -> scenario.faults().flattened())
                .map(FaultType::of);
    }

    private static List<Scenario> sample(Class<?> annotated, int count) {
        return tries(annotated).limit(count).map(Shrinkable::value).toList();
    }

    private static Stream<Shrinkable<Scenario>> tries(Class<?> annotated) {
        return ScenarioSpace.of(annotated.getAnnotation(Simulated.class)).scenarios().generator(1).stream(
                new Random(1));
    }
}
