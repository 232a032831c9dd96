package dev.lockstep.scenario.notes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IneffectiveFaultsTest {

    private static final String RAFT = """
            protocol: raft
            nodes: 5
            clients: 2
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 100, start: 0s}}
            duration: 1s
            """;

    private static final String BACKGROUND = """
            faults:
            - crash: {node: 4, at: 100ms, restartAfter: 700ms}
            - isolate: {node: 4, at: 100ms, lasts: 700ms}
            - pause: {node: 3, at: 100ms, lasts: 700ms}
            """;

    @ParameterizedTest
    @CsvSource({"0", "leader"})
    void aHangThatHoldsOnlyASyncInProgressHasAnEffect(String target) {
        String fault = "faults=[{diskHang: {node: " + target + ", at: 200ms, lasts: 1us}}]";
        RunResult result = Runner.run(
                ScenarioTree.parse(RAFT)
                        .with(List.of("disk.fsync=500ms", fault))
                        .bind(),
                1);

        assertThat(result.faults())
                .singleElement()
                .extracting(FaultWindow::noEffect)
                .isNull();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "crash: {node: previous leader, at: 300ms} | no node had the role previous leader",
                "crash: {node: 4, at: 300ms, restartAfter: 100ms} | already down",
                "crash: {node: 4, at: 300ms, restartAfter: 500ms} | already down",
                "reboot: {node: 4, at: 300ms, takes: 100ms} | already down",
                "restart: {node: 1, at: 300ms} | already up",
                "pause: {node: 4, at: 300ms, lasts: 200ms} | was down",
                "pause: {node: 3, at: 300ms, lasts: 200ms} | already paused",
                "pause: {node: 1, at: 300ms, lasts: 0s} | duration is zero",
                "memoryPressure: {node: 4, at: 300ms, lasts: 200ms} | was down",
                "slow: {node: 0, at: 300ms, lasts: 200ms} | both 1",
                "slow: {node: 4, at: 300ms, lasts: 200ms, cpuFactor: 9} | no work",
                "slow: {node: 5, at: 300ms, lasts: 200ms, diskFactor: 9} | no work",
                "overload: {nodes: [4, 5], at: 300ms, lasts: 200ms} | no work",
                "clock: {node: 0, at: 300ms, lasts: 200ms} | both zero",
                "clock: {node: 4, at: 300ms, lasts: 200ms, step: 1s} | was down",
                "diskErrors: {node: 5, at: 300ms, lasts: 200ms} | wrote nothing",
                "diskFull: {node: 4, at: 300ms, lasts: 200ms} | wrote nothing",
                "stall: {node: 4, at: 300ms, lasts: 200ms} | no message",
                "byzantine: {node: 1, at: 300ms, lasts: 200ms, behaviour: silent, victims: [2]} | changed nothing",
                "byzantine: {node: 4, at: 300ms, lasts: 200ms, behaviour: twins} | changed nothing",
                "partition: {at: 300ms, lasts: 200ms, groups: [[0, 1]]} | cuts no link",
                "partition: {at: 300ms, lasts: 200ms, groups: [[leader], [0]]} | cuts no link",
                "partition: {at: 300ms, lasts: 200ms, groups: [[0, 1], [1, 2], [0, 2]]} | cuts no link",
                "partition: {at: 300ms, lasts: 200ms, groups: [[1], [2]]} | carried no message",
                "isolate: {node: 4, at: 300ms, lasts: 200ms} | already cut",
                "oneWay: {at: 300ms, lasts: 200ms, from: [0], to: [0]} | cuts no link",
                "oneWay: {at: 300ms, lasts: 200ms, from: [0, 1, 2, 3, 4]} | cuts no link",
                "degrade: {at: 300ms, lasts: 200ms} | are zero",
                "degrade: {at: 300ms, lasts: 200ms, from: [5], to: [6], loss: 1} | carried no message",
                "heal: {at: 900ms} | no fault"
            })
    void aFaultThatHitsNothingHasAReasonAndChangesNoMetric(String fault, String reason) {
        RunResult without = run(RAFT + BACKGROUND);
        RunResult with = run(RAFT + BACKGROUND + "- " + fault);
        FaultWindow window = with.faults().get(3);

        assertThat(window.noEffect().reason()).contains(reason);
        assertThat(window.untilSeconds()).isEqualTo(window.fromSeconds());
        assertThat(FaultWindow.effective(with.faults())).isEqualTo(without.faults());
        assertThat(with)
                .usingRecursiveComparison()
                .comparingOnlyFields("faultImpacts", "wholeRunLatency", "messages", "slowestOperations")
                .isEqualTo(without);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash: {node: 4, at: 300ms, restartAfter: 600ms}",
                "crash: {node: 1, at: 300ms, restartAfter: 0s}",
                "pause: {node: 3, at: 300ms, lasts: 600ms}",
                "clock: {node: 4, at: 300ms, step: 1s}",
                "clock: {node: 4, at: 300ms, lasts: 200ms, driftPartsPerMillion: 100}",
                "isolate: {node: 4, at: 300ms}",
                "byzantine: {node: 1, at: 300ms, lasts: 200ms, behaviour: twins}",
                "overload: {nodes: [4, 0], at: 300ms, lasts: 200ms}"
            })
    void aFaultThatIsMaskedAtMostInPartHasAnEffect(String fault) {
        assertThat(run(RAFT + BACKGROUND + "- " + fault).faults()).hasSize(4).allMatch(FaultWindow::hadEffect);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void removingTheIneffectiveFaultsOfARandomPlanChangesNothing(String protocol) {
        Scenario quiet = Scenario.fromYaml(
                "{protocol: " + protocol + ", nodes: 4, clients: 1, workload: {openLoop: {rate: 10}}, duration: 6s}");
        FaultIntensity intensity = LockstepMapper.yaml()
                .readOver(
                        FaultIntensity.defaults(),
                        "{from: 1s, healAt: 5s, lasts: {exponential: {mean: 500ms}}"
                                + (protocol.equals("pbft") ? ", byzantine: {faults: 3}}" : "}"));
        int removed = 0;
        int compared = 0;
        for (long seed = 1; compared < 10; seed++) {
            Run run = Runner.prepare(quiet.toBuilder().randomFaults(intensity).build(), seed);
            RunResult all = run.execute(ProgressListener.NONE);
            if (hasWaitedForARole(run, all)) {
                continue;
            }
            compared++;
            List<Fault> effective = IntStream.range(0, all.faults().size())
                    .filter(i -> all.faults().get(i).hadEffect())
                    .mapToObj(run.resolvedFaults().faults()::get)
                    .toList();
            RunResult fewer = Runner.run(
                    quiet.toBuilder().faults(new FaultPlan(effective)).build(), seed);

            assertThat(List.of(fewer.messages(), fewer.wholeRunLatency(), fewer.drops()))
                    .as("seed %d", seed)
                    .isEqualTo(List.of(all.messages(), all.wholeRunLatency(), all.drops()));
            removed += all.faults().size() - effective.size();
        }
        assertThat(removed).isGreaterThan(10);
    }

    /** The start of such a fault depends on the times of all others, even of those without effect. */
    private static boolean hasWaitedForARole(Run run, RunResult result) {
        return Streams.zip(
                        run.resolvedFaults().faults().stream(),
                        result.faults().stream(),
                        (fault, window) -> window.hadEffect()
                                && Math.round(window.fromSeconds() * 1e9)
                                        != fault.at().toNanos())
                .anyMatch(Boolean::booleanValue);
    }

    @Test
    void aFaultAfterAnEarlyEndNeverBegan() {
        RunResult result = run(RAFT + "eventLimit: 20\nfaults: [{crash: {node: 0, at: 900ms}}]");

        assertThat(result.faults().get(0).noEffect().reason()).isEqualTo("the run ended before it");
        assertThat(result.faultImpacts()).isEmpty();
    }

    @Test
    void aPartitionBetweenIndependentGroupsHasNoEffect() {
        RunResult result = run(
                RAFT.replace("nodes: 5", "nodes: 6\ngroups: 2")
                        + "faults: [{partition: {at: 300ms, groups: [[0, 1, 2], [3, 4, 5]]}}, {isolate: {node: 4, at: 300ms}}]");

        assertThat(result.faults()).extracting(FaultWindow::hadEffect).containsExactly(false, true);
    }

    @Test
    void aHealDoesNotEndAFaultThatFollowsItAtTheSameInstant() {
        RunResult result = run(RAFT + "faults: [{heal: {at: 300ms}}, {isolate: {node: 1, at: 300ms}}]");

        assertThat(result.faults()).extracting(FaultWindow::untilSeconds).containsExactly(0.3, 1.0);
    }

    @Test
    void runsAreCountedByCell() {
        RunResult missed = run(RAFT + "faults: [{restart: {node: leader, at: 300ms}}]");
        IneffectiveFaults faults = new IneffectiveFaults();
        faults.add("a", missed.faults());
        faults.add("a", run(RAFT).faults());
        faults.add("b", run(RAFT).faults());

        assertThat(faults.counts())
                .containsExactly(new IneffectiveFaults.Count(
                        "restart leader at 300ms", "the node was already up", "a", 1, 2, 1));
    }

    private static RunResult run(String yaml) {
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }
}
