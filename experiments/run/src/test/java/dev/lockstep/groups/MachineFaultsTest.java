package dev.lockstep.groups;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.HealingTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineFaultsTest {

    private static final String CLUSTER = """
            protocol: raft
            nodes: 12
            groups: 4
            clients: 4
            machines: {count: 4}
            duration: 8s
            workload: {openLoop: {rate: 40}}
            """;

    private static final Duration SECOND = Duration.ofSeconds(1);

    private final List<Integer> crashed = new ArrayList<>();
    private final List<Integer> restarted = new ArrayList<>();

    @Test
    void aCrashOfAMachineIsOneFaultThatHitsAllOfItsReplicas() {
        Scenario scenario = with("{crash: {machine: 2, at: 2s, lasts: 1s}}");

        RunResult result = run(scenario);

        assertThat(crashed)
                .isEqualTo(scenario.cluster().replicasOn(2))
                .hasSize(3)
                .isEqualTo(restarted);
        assertThat(result.faults())
                .extracting(FaultWindow::fault)
                .containsExactly("crash machine 2 at 2s, restart after 1s");
        assertThat(scenario.faults().faults())
                .containsExactly(
                        Faults.at(SECOND.multipliedBy(2)).machine(2).crash().lasting(SECOND));
    }

    @Test
    void aRoleResolvesInItsGroup() {
        Run undisturbed = Runner.prepare(with(""), 1);
        undisturbed.execute(ProgressListener.NONE);
        int leader = GroupIds.leaderOf(undisturbed.roles(), 3);

        run(with("{crash: {node: leader, group: 3, at: 2s, lasts: 1s}},"
                + " {crash: {node: previous leader, group: 3, at: 5s}}, {crash: {node: 1, group: 2, at: 6s}}"));

        assertThat(crashed).containsExactly(leader, leader, 7);
    }

    @Test
    void theMachineOfALeaderResolvesToAnIdThatReplaysTheRun() {
        Scenario scenario = with("{crash: {machine: leader, group: 3, at: 2s, lasts: 1s}}");
        Run run = Runner.prepare(scenario, 1);

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(scenario.faults().faults())
                .containsExactly(Faults.at(SECOND.multipliedBy(2))
                        .leader(3)
                        .machine()
                        .crash()
                        .lasting(SECOND));
        assertThat(result.faults().get(0).fault()).matches("crash machine \\d at.*");
        assertThat(run(scenario.toBuilder().faults(run.resolvedFaults()).build())
                        .fingerprint())
                .isEqualTo(result.fingerprint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "healthTimeout: 3s,", "machines: [follower, follower, follower, leader], group: 2,"})
    void aRollingRestartTakesOneStepForEachMachine(String setting) {
        RunResult result = run(with("{rollingRestart: {" + setting + " at: 1s, downtime: 300ms, gap: 700ms}}"));

        assertThat(result.faults())
                .filteredOn(step -> step.fault().startsWith("stop machine"))
                .hasSize(4);
        assertThat(restarted).hasSize(12).doesNotHaveDuplicates();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause: {machine: [0, 1], lasts: 1s, at: 2s}",
                "slow: {machine: 1, diskFactor: 5, lasts: 1s, at: 2s}",
                "overload: {machines: [1, 2], diskFactor: 5, lasts: 1s, at: 2s}",
                "clock: {machine: 1, step: 1s, lasts: 1s, at: 2s}",
                "stall: {machine: 1, lasts: 1s, at: 2s}",
                "memoryPressure: {machine: 1, lasts: 1s, at: 2s}",
                "diskErrors: {machine: 1, lasts: 1s, at: 2s}",
                "diskHang: {machine: leader, group: 1, lasts: 1s, at: 2s}",
                "diskFull: {machine: follower, group: 1, lasts: 1s, at: 2s}",
                "corruptDisk: {machine: 1, lasts: 1s, at: 2s}",
                "restoreBackup: {machine: 1, age: 1ms, at: 2s}",
                "byzantine: {machine: 1, behaviour: silent, lasts: 1s, at: 2s}",
                "isolate: {machine: 1, lasts: 1s, at: 2s}",
                "isolate: {machine: [leader, 1], group: 2, lasts: 1s, at: 2s}",
                "partition: {groups: [{machine: [0, 1]}, [machine 2, {machine: 3}]], lasts: 1s, at: 2s}",
                "oneWay: {from: {machine: 1}, lasts: 1s, at: 2s}",
                "degrade: {to: {machine: leader, group: 1}, loss: 0.5, lasts: 1s, at: 2s}",
                "degrade: {group: 1, loss: 0.5, lasts: 1s, at: 2s}",
                "trigger: {when: SYNC, machine: 2, at: 2s, inject: [{crash: {machine: self, lasts: 1s}}]}",
                "trigger: {when: SYNC, node: follower, group: 3, at: 2s, inject: [{pause: {node: self, lasts: 1s}}]}"
            })
    void everyKindOfFaultHasAnEffectAndReadsBack(String fault) {
        Scenario scenario = with("{" + fault + "}");

        assertThat(run(scenario).faults())
                .isNotEmpty()
                .hasSizeLessThan(3)
                .allMatch(window -> window.noEffect() == null);
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @Test
    void aReplicaRestartsOnlyWithItsMachine() {
        run(with("{crash: {machine: 1, at: 1s}}, {restart: {node: 1, at: 2s}}"));
        assertThat(restarted).isEmpty();

        run(with("{crash: {machine: 1, at: 1s}}, {restart: {machine: 1, at: 2s}}"));
        assertThat(restarted).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "crash: {machine: [0, 1], at: 1s}",
                "isolate: {machine: 0, at: 1s}}, {pause: {machine: 1, at: 1s}"
            })
    void groupsThatLoseTheirQuorumWithTwoMachinesOweNoProgress(String faults) {
        RunResult result =
                run(Scenario.fromYaml(CLUSTER + "checks: {watchdog: 3s}\nfaults: [{" + faults + "}]"), "progress");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.checks()).anyMatch(check -> check.reason().contains("service returned in the calm phase"));
    }

    @Test
    void aGroupThatKeepsItsQuorumStillOwesProgress() {
        // no replica campaigns, although only one machine is down
        Scenario scenario = Scenario.fromYaml(CLUSTER + """
                checks: {watchdog: 3s}
                options: {electionTimeoutMin: 1m, electionTimeoutMax: 2m, initialState: {term: 1, leader: 0}}
                faults: [{crash: {machine: 0, at: 2s}}]
                """);

        assertThat(Runner.run(scenario, 1).violations())
                .singleElement()
                .matches(one -> one.invariant().equals("progress"));
    }

    @Test
    void slowdownsOfDifferentMachinesDoNotMultiply() {
        Scenario scenario = with("{slow: {machine: all, diskFactor: 100, at: 1s, lasts: 1s}}");

        assertThat(HealingTimes.of(scenario, 1).healed()).contains(Duration.ofSeconds(2));
    }

    @Test
    void aRegionIsItsMachines() {
        Scenario scenario = Scenario.fromYaml(CLUSTER + """
                network: {topology: {regions: {names: [us-east-1, us-west-2]}}}
                faults: [{crash: {region: us-west-2, at: 1s}}]
                """);

        assertThat(scenario.faults().faults())
                .flatMap(Fault::targets)
                .map(NodeTarget::toString)
                .containsExactly("machine 1", "machine 3");
    }

    @Test
    void randomFaultsAndPausesHitMachines() {
        Scenario random = Scenario.fromYaml(CLUSTER + "randomFaults: {healAt: 5s}");
        Scenario paused = Scenario.fromYaml(CLUSTER + "pauses: {every: 2s, lasts: 10ms}");

        assertThat(random.resolve(1).faults().faults()).anyMatch(MachineTargets::occurIn);
        assertThat(paused.resolve(1).faults().faults()).isNotEmpty().allMatch(MachineTargets::occurIn);
        run(random);
    }

    @Test
    void anUnknownMachineOrGroupIsRejected() {
        assertThatThrownBy(() -> with("{crash: {machine: 4, at: 1s}}"))
                .hasMessageContaining("machine=4 must be a machine id from 0 to 3");
        assertThatThrownBy(() -> with("{crash: {node: leader, group: 4, at: 1s}}"))
                .hasMessageContaining("group=4 must be an integer from 0 to 3");
        assertThatThrownBy(() -> with("{crash: {node: leader of group 4, at: 1s}}"))
                .hasMessageContaining("group=4 must be below groups=4");
    }

    private static Scenario with(String faults) {
        return Scenario.fromYaml(CLUSTER + "faults: [" + faults + "]");
    }

    private RunResult run(Scenario scenario, String... undecided) {
        Observer lifecycle = (timeNanos, node, event) -> {
            if (event instanceof NodeLifecycle.Crashed) {
                crashed.add(node);
            } else if (event instanceof NodeLifecycle.Started started && started.restart()) {
                restarted.add(node);
            }
        };
        RunResult result = Runner.prepare(scenario, 1, List.of(lifecycle)).execute(ProgressListener.NONE);
        assertPassedExcept(result, undecided);
        return result;
    }
}
