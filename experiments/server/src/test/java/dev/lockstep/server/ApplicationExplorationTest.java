package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.StrategyName;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.StepType;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ApplicationExplorationTest {

    private static Scenario application(String faultModel) {
        return Scenario.fromYaml("""
                protocol: server
                options:
                  mainClass: org.example.toyserver.ToyJob
                  arguments: ['1000000', '0']
                  kinds: {store: {nodes: 3, timeout: 2s}, worker: {nodes: 2}}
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
