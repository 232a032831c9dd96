package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.raft.ReadOptions;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultModelTest {

    private static final String DRIFT = """
            protocol: raft
            options: {reads: {mode: LEASE, clockDriftBound: 0.5}}
            faults: [{clock: {node: 1, at: 1s, driftPartsPerMillion: 400000}}]
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            BYZANTINE_REPLICAS | nodes=4 | protocol: pbft, nodes: 7, faults: [{byzantine: {node: 0, at: 1s, behaviour: silent}}, {byzantine: {node: 1, at: 1s, behaviour: silent}}]
            DURABLE_DISKS | protocol=raft | protocol: pbft, faults: [{crash: {node: 0, at: 1s, disk: WIPE}}]
            HEALING | faults=[{crash: {node: 0, at: 1s}}] | protocol: raft, checks: {recovery: 5s}
            SYNCHRONY | disk.fsync=20ms | protocol: raft, checks: {synchronousHop: 10ms}
            TIMEOUTS | disk.fsync=200ms | protocol: raft, checks: {recovery: 5s}
            CAPACITY | costs.apply=10ms | protocol: raft, checks: {recovery: 5s}, workload: {openLoop: {rate: 200}}
            """)
    void aVariantMustNotViolateAnAssumptionThatItsParentMeets(
            FaultModel.Assumption assumption, String change, String fields) {
        ScenarioTree tree = ScenarioTree.parse("{" + fields + "}");
        Scenario variant = tree.with(List.of(change)).bind();

        assertThat(new FaultModel(tree.bind()).violated()).doesNotContain(assumption);
        assertThat(new FaultModel(variant).violated()).contains(assumption);
        assertThat(new FaultModel(tree.bind()).admits(variant)).isFalse();
        assertThat(new FaultModel(variant).admits(variant)).isTrue();
    }

    @Test
    void aRunStaysLongEnoughToShowALostMessage() {
        ScenarioTree tree = ScenarioTree.parse(
                "{protocol: raft, checks: {delivery: {within: 10s}}, faults: [kill: {node: 0, at: 1s, lasts: 2s}]}");
        FaultModel model = new FaultModel(tree.bind());

        assertThat(model.admits(tree.with(List.of("duration=15s")).bind())).isTrue();
        assertThat(model.admits(tree.with(List.of("duration=14s")).bind())).isFalse();
    }

    @Test
    void theDriftBoundIsNotResetWhileAClockNeedsIt() {
        assertThat(leaseBounds(DRIFT)).containsOnly(0.5);
    }

    @Test
    void aRunOutsideTheFaultModelShrinksFreely() {
        assertThat(leaseBounds(DRIFT.replace("400000", "900000"))).contains(0.1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            node: 1                | true
            node: 4                | false
            node: leader           | true
            node: leader, group: 1 | false
            machine: 4             | true
            """)
    void clocksAreComparedWithinTheirGroup(String target, boolean violated) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 6
                groups: 2
                clients: 2
                machines: {count: 5}
                options: {reads: {mode: LEASE, clockDriftBound: 0.5}}
                faults:
                  - clock: {node: 0, at: 1s, driftPartsPerMillion: -250000}
                  - clock: {%s, at: 1s, driftPartsPerMillion: 250000}
                """.formatted(target));

        assertThat(new FaultModel(scenario).violated().contains(FaultModel.Assumption.CLOCK_DRIFT))
                .isEqualTo(violated);
    }

    @Test
    void timeoutsDoNotOutgrowAFixedDeadline() {
        assertThat(candidates("{protocol: pbft, options: {viewChangeTimeout: 100ms}, checks: {recovery: 1500ms}}"))
                .extracting(scenario -> ((PbftOptions) scenario.options()).viewChangeTimeout())
                .containsOnly(Duration.ofMillis(100));
    }

    @Test
    void noUnsupportedOperationIsIntroduced() {
        assertThat(candidates("{protocol: rumor, workload: {openLoop: {operations: {readShare: 0}}}}")
                        .flatMap(scenario -> OperationKinds.usedBy(scenario.workload()).stream()))
                .containsOnly(OperationKind.PUT);
    }

    private static Stream<Double> leaseBounds(String yaml) {
        return candidates(yaml)
                .map(scenario -> ((RaftOptions) scenario.options()).reads())
                .filter(reads -> reads.mode() == ReadMode.LEASE)
                .map(ReadOptions::clockDriftBound);
    }

    private static Stream<Scenario> candidates(String yaml) {
        Scenario scenario = Scenario.fromYaml(yaml);
        return new ScenarioSimplifier(Frame.of(scenario)).simpler(scenario);
    }
}
