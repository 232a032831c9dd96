package dev.lockstep.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.host.Observer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.RunFile;
import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.Routing;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HotGroupsTest {

    private static final String CLUSTER = """
            protocol: raft
            nodes: 9
            clients: 6
            groups: 3
            duration: 3s
            checks: {linearizability: true}
            """;

    private static final String HOT_KEY =
            "operations: {keys: {count: 300, choice: HOTSPOT, hotSpot: {keys: 0, operations: 0.9}}}";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{openLoop: {rate: 400, %s}}",
                "{openLoop: {rate: 400, arrivals: CONSTANT, %s}}",
                "{closedLoop: {thinkTime: 10ms, %s}}",
                "{phases: [{closedLoop: {thinkTime: 10ms, stop: 2s, %s}}, {openLoop: {rate: 400, start: 2s, %s}}]}"
            })
    void theGroupOfAHotKeyGetsItsOperations(String workload) {
        long[] invoked = invokedByGroup("workload: " + workload.replace("%s", HOT_KEY));

        assertThat((double) invoked[0] / Arrays.stream(invoked).sum()).isCloseTo(0.933, within(0.04));
    }

    @Test
    void routingByClientSpreadsAHotKeyEvenly() {
        long[] invoked = invokedByGroup(
                "routing: CLIENT\nworkload: {openLoop: {start: 1s, rate: 30, arrivals: CONSTANT, " + HOT_KEY + "}}");

        assertThat(invoked).containsExactly(20, 20, 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"YCSB_A", "YCSB_D", "YCSB_E", "YCSB_F"})
    void ycsbWorkloadsAreLinearizableInEveryGroup(String mix) {
        assertThat(invokedByGroup("workload: {openLoop: {rate: 100, operations: " + mix + "}}"))
                .doesNotContain(0);
    }

    @Test
    void theKeysOfATraceDecideTheirGroups() {
        assertThat(invokedByGroup("workload: {trace: {csv: \"at_s,key\\n0,k1\\n0.1,k4\\n0.2,k2\\n0.3,a\\n\"}}"))
                .containsExactly(0, 3, 1);
    }

    @Test
    void groupsWithoutKeysAreIdleAndFailNoCheck() {
        String fields = "workload: {openLoop: {rate: 50, operations: {keys: {count: 1}}}}";

        assertThat(invokedByGroup(fields)).endsWith(0, 0);
        assertThat(Scenario.fromYaml(CLUSTER + fields).notes())
                .containsExactly("keys.count=1 is less than groups=3, so the workload leaves 2 of them idle");
    }

    @Test
    void aClosedLoopKeepsItsOperationsInFlightWhenAHotClientRestarts() {
        String workload = "workload: {closedLoop: {start: 1s, thinkTime: 10ms, " + HOT_KEY + "}}\n";

        long[] healthy = invokedByGroup(workload);
        long[] crashed = invokedByGroup(workload + "faults: [{crash: {node: 9, at: 1100ms, lasts: 100ms}}]");

        assertThat(crashed[0]).isBetween(healthy[0] * 9 / 10, healthy[0]);
    }

    @Test
    void uniformKeysAreRoutedByKeyOnlyOnSharedMachines() {
        assertThat(Scenario.fromYaml(CLUSTER).routesByKey()).isFalse();
        assertThat(Scenario.fromYaml(CLUSTER).toYaml()).doesNotContain("routing");
        assertThat(Scenario.fromYaml(CLUSTER + "machines: {count: 3}").routesByKey())
                .isTrue();
    }

    @Test
    void routingByClientRejectsKeysThatItCannotDivide() {
        assertThatThrownBy(() ->
                        Scenario.fromYaml(CLUSTER + "routing: CLIENT\nworkload: {openLoop: {operations: YCSB_D}}"))
                .hasMessageContaining("must be 0 with groups=3 and routing=CLIENT");
    }

    @Test
    void aRunStoredBeforeKeysDecidedTheGroupIsRoutedByClient() {
        RunFile stored = RunFile.read(Path.of("src/test/resources/dev/lockstep/groups/skewed-run-dc2fe39.json"));
        Scenario scenario = stored.resolvedScenario();

        assertThat(scenario.routing()).isEqualTo(Routing.CLIENT);
    }

    @Test
    void aStoredRunRemembersThatKeysDecidedTheGroup() {
        Run run = Runner.prepare(Scenario.fromYaml(CLUSTER + "workload: {openLoop: {rate: 20, " + HOT_KEY + "}}"), 1);

        RunFile stored = RunFile.of(run, run.execute(ProgressListener.NONE));

        assertThat(stored.resolvedScenario().routesByKey()).isTrue();
        assertThat(Runner.run(stored.resolvedScenario(), 1).fingerprint()).isEqualTo(stored.fingerprint());
    }

    /** Runs the cluster, and checks that each key stays in its group and that no check fails or is undecided. */
    private static long[] invokedByGroup(String fields) {
        long[] invoked = new long[3];
        Observer counter = (timeNanos, node, event) -> {
            if (event instanceof ClientEvent.Invoked call && call.operation() instanceof KeyValueOperation operation) {
                assertThat(KeyOwnership.groupOf(operation.key(), 3)).isEqualTo(node % 3);
                invoked[node % 3]++;
            }
        };
        RunResult result = Runner.prepare(Scenario.fromYaml(CLUSTER + fields), 1, List.of(counter))
                .execute(ProgressListener.NONE);
        assertThat(result.checks())
                .allMatch(check -> check.status() == CheckStatus.PASSED || check.status() == CheckStatus.NOT_RUN);
        return invoked;
    }
}
