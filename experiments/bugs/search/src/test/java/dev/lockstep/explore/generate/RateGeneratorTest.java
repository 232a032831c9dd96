package dev.lockstep.explore.generate;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.checks.FaultModel.Assumption;
import dev.lockstep.scenario.faults.AllowedFaults;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class RateGeneratorTest {

    private static final int RUNS = 40;

    private static List<Scenario> runs(String yaml, String... pins) {
        Scenario base = ScenarioTree.parse(yaml).with(List.of(pins)).bind();
        SwarmStrategy swarm = new SwarmStrategy(new ClusterGenerator(base, new Pins(List.of(pins))), false);
        SortedMap<StepType, Integer> steps = ImmutableSortedMap.<StepType, Integer>orderedBy(StepType.ORDER)
                .put(new StepType(TriggerPoint.SEND, "optional Hello"), 100)
                .build();
        return LongStream.range(0, RUNS)
                .mapToObj(seed -> swarm.draft(seed, steps).builder().get().scenario())
                .toList();
    }

    private static Stream<Fault> faults(List<Scenario> runs) {
        return runs.stream().flatMap(run -> run.faults().faults().stream());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft",
                "protocol: pbft",
                "protocol: gossipsub",
                "{protocol: raft, groups: 2, nodes: 6, clients: 2}"
            })
    void everyRunStaysWithinTheFaultModel(String yaml) {
        assertThat(runs(yaml))
                .allSatisfy(run -> assertThat(new FaultModel(run).violated())
                        .doesNotContain(
                                Assumption.CLOCK_DRIFT, Assumption.BYZANTINE_REPLICAS, Assumption.DURABLE_DISKS));
    }

    @Test
    void manyRunsRestartReplicasOftenWhileDisksAreSlow() {
        assertThat(runs("protocol: raft"))
                .filteredOn(run -> faults(List.of(run))
                        .filter(fault -> fault instanceof NodeFault.Slow slow && slow.lasts() != null)
                        .anyMatch(slow -> crashesDuring(slow, run) >= 5))
                .hasSizeGreaterThan(RUNS / 8);
    }

    private static long crashesDuring(Fault condition, Scenario run) {
        Duration end = condition.at().plus(condition.window());
        return faults(List.of(run))
                .filter(fault -> fault instanceof NodeFault.Crash
                        && fault.at().compareTo(condition.at()) > 0
                        && fault.at().compareTo(end) < 0)
                .count();
    }

    @Test
    void clientsCrashAndReplicasStopAndFailToWrite() {
        List<Scenario> runs = runs("protocol: raft");

        assertThat(faults(runs).map(FaultType::of)).contains(FaultType.STOP, FaultType.DISK_ERRORS);
        assertThat(runs)
                .anyMatch(run -> faults(List.of(run))
                        .anyMatch(fault -> fault instanceof NodeFault.Crash crash
                                && !crash.node().isRole()
                                && run.cluster().isClient(crash.node().id())));
    }

    @Test
    void aKindThatTheFaultModelExcludesNeverOccurs() {
        List<Scenario> runs = runs("{protocol: raft, faultModel: {faults: [pause, isolate], maxDown: {replicas: 1}}}");

        assertThat(faults(runs).map(FaultType::of).distinct())
                .contains(FaultType.PAUSE, FaultType.ISOLATE)
                .isSubsetOf(FaultType.PAUSE, FaultType.ISOLATE, FaultType.TRIGGER, FaultType.HEAL);
        assertThat(runs).allMatch(run -> new AllowedFaults(run).exceeding().isEmpty());
    }

    @Test
    void inOrderLinksDuplicateNothing() {
        List<Scenario> runs = runs("protocol: raft", "network.ordering=IN_ORDER");

        assertThat(runs).allMatch(run -> run.network().ordering() == LinkOrdering.IN_ORDER);
        assertThat(faults(runs)).noneMatch(fault -> fault instanceof LinkFault.Degrade links && links.duplicate() > 0);
    }

    @Test
    void theFaultsHealWellWithinAFixedDuration() {
        assertThat(runs("protocol: raft", "duration=120s"))
                .allSatisfy(run -> assertThat(FaultPhase.end(run.faults()))
                        .hasValueSatisfying(healAt -> assertThat(healAt).isLessThan(Duration.ofSeconds(60))));
    }
}
