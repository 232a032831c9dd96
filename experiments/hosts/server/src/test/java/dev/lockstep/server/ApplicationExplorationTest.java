package dev.lockstep.server;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.explore.guided.StepRecorder;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.faults.ClockDrift;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
final class ApplicationExplorationTest {

    private static Scenario application(String faultModel) {
        return Scenario.fromYaml("""
                protocol: server
                options:
                  mainClass: org.example.toyserver.ToyJob
                  arguments: ['1000000', '0']
                  kinds: {store: {nodes: 3, timeout: 2s, address: store-0}, worker: {nodes: 2}}
                duration: 10s
                faultModel: %s
                """.formatted(faultModel));
    }

    private static List<Scenario> runs(String faultModel, int count) {
        Strategy strategy = StrategyName.GUIDED.on(application(faultModel), Pins.NONE);
        return LongStream.rangeClosed(1, count).mapToObj(strategy::scenario).toList();
    }

    private static Stream<Fault> faults(List<Scenario> runs) {
        return runs.stream()
                .flatMap(run -> run.faults().faults().stream())
                .filter(fault -> !(fault instanceof Fault.Heal));
    }

    @Test
    void theFirstRunsPauseKillAndIsolateEveryWorker() {
        for (NodeTarget worker : List.of(NodeTarget.node(3), NodeTarget.node(4))) {
            assertThat(faults(runs("null", 3))
                            .filter(fault -> fault.targets().contains(worker))
                            .map(FaultType::of))
                    .contains(FaultType.PAUSE, FaultType.KILL, FaultType.PARTITION);
        }
    }

    @Test
    void everyFaultThatCanHurtAnApplicationOccursInFiftyRuns() {
        List<Scenario> runs = runs("null", 50);

        assertThat(faults(runs)
                        .filter(fault -> fault.targets().stream().anyMatch(node -> node.id() >= 3))
                        .map(FaultType::of))
                .contains(
                        FaultType.STOP,
                        FaultType.DISK_ERRORS,
                        FaultType.CLOCK,
                        FaultType.SLOW,
                        FaultType.RESET_CONNECTION,
                        FaultType.ONE_WAY);
        assertThat(faults(runs)
                        .filter(LinkFault.Partition.class::isInstance)
                        .map(fault -> fault.targets().size()))
                .as("a worker is cut off from the service, or from the other worker")
                .contains(4, 2);
        assertThat(runs.stream().flatMap(ApplicationExplorationTest::simultaneousVictims))
                .contains(Set.of(0, 1, 2), Set.of(3, 4));
    }

    private static Stream<Set<Integer>> simultaneousVictims(Scenario run) {
        return faults(List.of(run))
                .filter(NodeFault.class::isInstance)
                .collect(groupingBy(
                        Fault::at, mapping(fault -> fault.targets().get(0).id(), toSet())))
                .values()
                .stream();
    }

    private static Stream<Integer> losingWrites(Scenario base) {
        Strategy strategy = StrategyName.GUIDED.on(base, Pins.NONE);
        return faults(LongStream.rangeClosed(1, 80).mapToObj(strategy::scenario).toList())
                .filter(fault -> fault instanceof NodeFault.Crash crash && crash.disk() != DiskFate.KEEP)
                .map(fault -> fault.targets().get(0).id());
    }

    @Test
    void onlyTheServiceIsSparedPowerFailures() {
        assertThat(losingWrites(application("null"))).containsOnly(3, 4);
        assertThat(losingWrites(application("{faults: [crash]}"))).containsAnyOf(0, 1, 2);
    }

    @Test
    void aKindIsNotSparedForBeingListedFirst() {
        Scenario peers = Scenario.fromYaml(
                "{protocol: server, options: {mainClass: org.example.toyserver.ToyJob, kinds: {a: {}, b: {}}}}");

        assertThat(losingWrites(peers)).containsOnly(0, 1);
    }

    @Test
    void runsWithoutClientsDoNotCheckLinearizability() {
        assertThat(runs("null", 5))
                .noneMatch(run -> run.clients() > 0 || run.checks().linearizability());
    }

    @Test
    void aFaultIsTriedAloneOnAnotherNodeOfItsKindAndEarlier() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: server
                options:
                  mainClass: org.example.application.TakingTurns
                  kinds:
                    worker: {nodes: 2, arguments: ['${id}']}
                    idle: {arguments: ['2']}
                checks: {mutualExclusion: {}}
                duration: 10s
                faults:
                  - clock: {node: 0, at: 1200ms, lasts: 8s, step: 1s}
                  - clock: {node: 1, at: 1200ms, lasts: 8s, step: 1s}
                  - pause: {node: 0, at: 5200ms, lasts: 1s}
                """);
        Violation violation = Runner.run(scenario, 1).violations().get(0);

        Shrunk shrunk = new Shrinker(new ShrinkLimits(5, Long.MAX_VALUE, 1))
                .shrink(scenario, 1, violation, ShrinkListener.NONE);

        assertThat(shrunk.capsule().resolvedScenario().faults())
                .isEqualTo(FaultPlan.fromYaml("- pause: {node: 1, at: 1200ms, lasts: 1s}"));
    }

    @Test
    void clocksDriftApartUpToTheStatedLimit() {
        List<Scenario> runs = runs("{faults: [clock], clockDrift: 0.2}", 10);

        assertThat(runs).noneMatch(run -> driftsApart(run, 0.2)).anyMatch(run -> driftsApart(run, 0.19));
    }

    private static boolean driftsApart(Scenario run, double limit) {
        List<NodeFault.Clock> clocks =
                faults(List.of(run)).map(NodeFault.Clock.class::cast).toList();
        return !ClockDrift.excess(clocks, run.faults(), run.duration(), run.nodes(), limit)
                .isEmpty();
    }

    @Test
    void onlyTheStepsOfTheApplicationGuideTheSearch() {
        StepRecorder recorder = new StepRecorder(runs("null", 1).get(0));

        recorder.reached(TriggerPoint.SYNC, "sync", "", 2, -1, 1);
        recorder.reached(TriggerPoint.WRITE, "file", "", 3, -1, 1);

        assertThat(recorder.steps().counts().keySet())
                .extracting(StepType::point)
                .containsExactly(TriggerPoint.WRITE);
    }

    @Test
    void runsKeepTheirNodesAndAreShort() {
        assertThat(runs("null", 20)).allSatisfy(run -> {
            assertThat(run.nodes()).isEqualTo(5);
            assertThat(run.checksLinearizability()).isFalse();
            assertThat(run.duration()).isLessThan(Duration.ofSeconds(80));
        });
    }

    @Test
    void aModelCanDirectAllFaultsAtTheService() {
        List<Fault> faults =
                faults(runs("{nodes: [store], faults: [kill]}", 10)).toList();

        assertThat(faults)
                .hasSizeGreaterThan(19)
                .allMatch(fault -> fault.targets().get(0).id() < 3);
    }

    @Test
    void someFaultsFollowAnEventOfTheApplication() {
        SortedMap<StepType, Integer> steps = new TreeMap<>(StepType.ORDER);
        steps.put(new StepType(TriggerPoint.EMIT, "LogLine", true), 3);
        SwarmStrategy swarm =
                new SwarmStrategy(new ClusterGenerator(application("{nodes: [worker]}"), Pins.NONE), false);

        assertThat(faults(LongStream.range(0, 5)
                        .mapToObj(
                                seed -> swarm.draft(seed, steps).builder().get().scenario())
                        .toList()))
                .anyMatch(Trigger.class::isInstance);
    }
}
