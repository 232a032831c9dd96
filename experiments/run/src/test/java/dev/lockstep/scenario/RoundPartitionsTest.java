package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.host.DropReason;
import dev.lockstep.node.Message;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.DispatchListener;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundPartitionsTest {

    private static final long SEED = 3;

    private static Scenario scenario(String protocol, String fields) {
        return Scenario.fromYaml(
                "{protocol: " + protocol + ", workload: {openLoop: {rate: 20, start: 0s}}, " + fields + "}");
    }

    private static List<Fault> faults(String fields) {
        return scenario("pbft", fields).faults().faults();
    }

    @Test
    void onlyMessagesBetweenListedNodesAreDropped() {
        Run run = Runner.prepare(
                scenario("pbft", "nodes: 4, duration: 5s, faults: [roundPartitions: {at: 0s, nodes: [1, 2, 3]}]"),
                SEED);
        Set<Integer> affected = new TreeSet<>();
        run.simulation().listen(new DispatchListener() {
            @Override
            public void dispatched(Dispatch dispatch) {}

            @Override
            public void lost(long sentNanos, int from, int to, Message message, DropReason reason, long cause) {
                affected.addAll(List.of(from, to));
            }
        });

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(affected).containsExactly(1, 2, 3);
        assertThat(result.drops().get("PARTITION")).isPositive();
        assertThat(result.drops().get("LOSS")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"raft | []", "raft | [1, 2, 3]", "pbft | []", "pbft | [1, 2, 3]"})
    void progressIsOwedOnlyAfterAHeal(String protocol, String nodes) {
        RunResult result = Runner.run(
                scenario(
                        protocol,
                        "nodes: 4, duration: 20s, checks: {watchdog: 5s}, faults: [roundPartitions: {at: 1s, nodes: "
                                + nodes + "}, heal: {at: 8s}]"),
                SEED);

        assertPassed(result);
        assertThat(result.faults()).allMatch(FaultWindow::hadEffect);
    }

    @Test
    void aSingleNodeIsReportedAsWithoutEffect() {
        RunResult result =
                Runner.run(scenario("pbft", "duration: 100ms, faults: [roundPartitions: {at: 0s, node: 1}]"), SEED);

        assertThat(Objects.requireNonNull(result.faults().get(0).noEffect()).reason())
                .contains("at least two nodes");
    }

    @Test
    void aGroupLimitsItToThatGroupsReplicas() {
        assertThat(faults("groups: 2, nodes: 8, clients: 2, faults: [roundPartitions: {at: 0s, group: 1}]"))
                .containsExactly(Faults.atStart().nodes(4, 5, 6, 7).roundPartitions());
        assertThat(faults("faults: [roundPartitions: {at: 0s}]"))
                .containsExactly(Faults.atStart().roundPartitions());
    }
}
