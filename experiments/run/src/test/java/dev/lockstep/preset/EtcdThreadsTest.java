package dev.lockstep.preset;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The etcd presets apply entries and transfer data on worker threads. */
@Tag("ci")
class EtcdThreadsTest {

    private static final String SLOW_APPLY = "costs: {apply: 2ms}";
    private static final String AT_LEADER = "requests: {members: [0]}";

    @Test
    void applyingDoesNotDelayReplication() {
        RunResult result = run(4, "", SLOW_APPLY, offered(600));

        assertStable(result);
        assertThat(result.wholeRunOperationsPerSecond()).isBetween(490.0, 505.0);
    }

    @Tag("full")
    @Test
    void aLoadJustBelowTheCapacityOfTheApplyThreadIsSustained() {
        RunResult result = run(5, "", SLOW_APPLY, offered(470));

        assertStable(result);
        assertThat(result.wholeRunLatency().p99Millis()).isLessThan(150);
        assertThat(result.nodes()).allSatisfy(node -> assertThat(node.cpu()).isBetween(0.85, 0.98));
    }

    @ParameterizedTest
    @CsvSource({"400, false", "800, true"})
    void aBacklogOfTheApplyThreadIsReported(int rate, boolean isOverloaded) {
        RunResult result = run(2, "guards: {maxApplyBacklog: 200}", SLOW_APPLY, offered(rate));

        assertThat(result.measures().get("applyBacklogs").intValue() > 0).isEqualTo(isOverloaded);
        assertThat(result.nodes().get(0).meanInbox() > 100).isEqualTo(isOverloaded);
    }

    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {AT_LEADER, "requests: {members: [1]}", ""})
    void manyLargeWritesCauseNoElection(String options) {
        RunResult result = run(20, options, "costs: {receiveByteNanos: 5, sendByteNanos: 5}", writers(300, "1MB"));

        assertStable(result);
        // the leader transfers three copies in 15 ms
        assertThat(result.operations().succeeded()).isBetween(1200L, 1333L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWriteCostsTwoMessagesOnTheLeaderAndOnAFollower(int member) {
        RunResult result = run(
                4,
                "requests: {members: [" + member + "]}",
                "costs: {receiveMessage: 200us, sendMessage: 200us, apply: 1us}",
                "disk: {fsync: 5ms}",
                writers(600, "256B"));

        assertStable(result);
        assertThat(result.wholeRunOperationsPerSecond()).isBetween(2150.0, 2550.0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theWorkersOfSeveralGroupsShareTheCoresOfAMachine(int cores) {
        RunResult result = Runner.run(
                Scenario.fromYaml(String.join(
                        "\n",
                        "preset: etcd-3.5\nnodes: 9\ngroups: 3\nclients: 3\nduration: 4s",
                        "options: {initialState: {term: 1, leader: 0}}",
                        "machines: {count: 3, cores: " + cores + "}",
                        SLOW_APPLY,
                        offered(400 * cores))),
                1);

        assertPassed(result);
        assertThat(result.wholeRunOperationsPerSecond() / cores).isBetween(370.0, 420.0);
        assertThat(result.machines())
                .hasSize(3)
                .allSatisfy(machine -> assertThat(machine.cpu()).isBetween(0.75, 0.9));
    }

    @Test
    void acknowledgingARequestIsFreeWithoutWorkersToo() {
        int messagesPerWrite = 2;
        RunResult result = run(
                10,
                AT_LEADER + ", replication: {workerThreads: false}",
                "costs: {receiveMessage: 200us, sendMessage: 200us}",
                "disk: {fsync: 5ms}",
                writers(600, "256B"));

        assertThat(result.wholeRunOperationsPerSecond() * messagesPerWrite).isBetween(4300.0, 5100.0);
    }

    @Test
    void allServersMustUseTheSameThreads() {
        assertThatThrownBy(
                        () -> run(1, "", "overrides: [{nodes: [1], options: {replication: {workerThreads: false}}}]"))
                .hasMessageContaining("replication.workerThreads=false must be the same on all servers");
    }

    private static void assertStable(RunResult result) {
        assertPassed(result);
        assertThat(result.measures().get("highestTerm").intValue()).isEqualTo(1);
        assertThat(result.operations().abandoned()).isZero();
    }

    private static String offered(int rate) {
        return "workload: {openLoop: {rate: " + rate + ", start: 0s, operations: {readShare: 0}}}";
    }

    private static String writers(int count, String size) {
        return "workload: {closedLoop: {outstanding: " + count / 3
                + ", start: 0s, operations: {readShare: 0, valueSize: " + size + "}}}";
    }

    private static RunResult run(int seconds, String options, String... fields) {
        String yaml = "preset: etcd-3.5\nnodes: 3\nclients: 3\nduration: " + seconds + "s\n"
                + "options: {initialState: {term: 1, leader: 0}, " + options + "}\n" + String.join("\n", fields);
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }
}
