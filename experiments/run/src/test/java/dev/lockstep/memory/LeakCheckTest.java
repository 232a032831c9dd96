package dev.lockstep.memory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.memory.LeakyProtocol.Keeps;
import dev.lockstep.node.Node;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class LeakCheckTest {

    static Scenario scenario(Keeps keeps, String... assignments) {
        return ScenarioTree.parse("{protocol: leaky, nodes: 2, clients: 2, duration: 5m, options: {keeps: " + keeps
                        + "}, checks: {leaks: true, watchdog: null},"
                        + " workload: {openLoop: {rate: 4, operations: {readShare: 0, keys: {count: 10}}}}}")
                .with(List.of(assignments))
                .bind();
    }

    static CheckResult leaks(List<CheckResult> checks) {
        return checks.stream()
                .filter(check -> check.name().equals("leaks"))
                .findFirst()
                .orElseThrow();
    }

    private static void assertVerdict(Scenario scenario, CheckStatus status, String reason) {
        CheckResult check = leaks(Runner.run(scenario, 1).checks());
        assertThat(check.status()).as(check.reason()).isEqualTo(status);
        assertThat(check.reason()).contains(reason);
    }

    @AfterEach
    void clearStaticFields() {
        LeakyProtocol.ARCHIVE.clear();
        LeakyProtocol.SEEN.clear();
    }

    @ParameterizedTest
    @CsvSource({
        "MAP_BY_REQUEST, responses (Receipt) grows",
        "LIST_IN_HELPER, audit.trail (Receipt) grows",
        "TEXT, text (StringBuilder) grows",
        "DOUBLING_BUFFER, buffer (byte[]) grows",
        "CHAIN, last.previous (Link) grows",
        "TICKS_OF_ONE_NODE, ' 1, ticks (Receipt) grows'",
        "STATIC_LIST, LeakyProtocol.ARCHIVE (Receipt) grows",
        "LIST_PER_CLIENT, sessions (Receipt) grows"
    })
    void aLeakIsNamed(Keeps keeps, String name) {
        assertVerdict(scenario(keeps), CheckStatus.FAILED, name);
    }

    @Test
    void aStaticMapThatAnEarlierRunFilledDoesNotPass() {
        assertVerdict(scenario(Keeps.STATIC_MAP), CheckStatus.FAILED, "SEEN (Receipt) grows");
        assertVerdict(scenario(Keeps.STATIC_MAP), CheckStatus.UNDECIDED, "SEEN may hold the keys of an earlier run");
    }

    @Test
    void aLeakOnATimerIsFoundWithoutLoad() {
        assertVerdict(scenario(Keeps.TICKS_OF_ONE_NODE, "clients=0"), CheckStatus.FAILED, "ticks (Receipt)");
    }

    @Test
    void aProtocolWithoutOperationsIsSampled() {
        assertVerdict(
                Scenario.fromYaml("{protocol: swim, nodes: 4, duration: 5m, checks: {leaks: true}}"),
                CheckStatus.PASSED,
                "");
    }

    @Test
    void aRepeatDoesNotClearTheLeakOfADecorator() {
        Node leaky;
        try (Simulation other = Runner.prepare(scenario(Keeps.TEXT), 1).simulation()) {
            other.runUntil(1);
            leaky = other.node(0);
        }
        Run run = Runner.prepare(
                scenario(Keeps.NOTHING, "nodes=1"),
                1,
                List.of(),
                node -> leaky.getClass().isInstance(node) ? leaky : node);

        assertThat(leaks(run.execute(ProgressListener.NONE).checks()).status()).isEqualTo(CheckStatus.UNDECIDED);
    }

    @Test
    void aPassStatesTheSmallestVisibleLeak() {
        assertVerdict(scenario(Keeps.NOTHING), CheckStatus.PASSED, "no field grows by more than 6");
    }

    @Test
    void aCompactedLogPassesButLimitsWhatIsVisible() {
        assertVerdict(scenario(Keeps.COMPACTED_LOG, "duration=15m"), CheckStatus.PASSED, "that vary, such as log");
    }

    @Test
    void aLogThatIsAlsoStoredAndNeverCompactedDoesNotPass() {
        assertVerdict(scenario(Keeps.STORED_LOG), CheckStatus.UNDECIDED, "log (Receipt) grows");
    }

    @Test
    void aPassStatesWhichStaticFieldsItCovers() {
        assertVerdict(scenario(Keeps.NOTHING), CheckStatus.PASSED, "static fields were checked only in");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aNodeThatIsNotSampledPreventsAPass() {
        assertVerdict(scenario(Keeps.TICKS_OF_NODE_40, "nodes=41"), CheckStatus.FAILED, " 40, ticks");
        assertVerdict(scenario(Keeps.NOTHING, "clients=65"), CheckStatus.UNDECIDED, "only 66 of 67 nodes");
    }

    @ParameterizedTest
    @Tag("full")
    @ValueSource(booleans = {true, false})
    void aRunIsNotAccusedOfWhatAConcurrentOneLeaks(boolean isOtherChecked) throws Exception {
        RunResult alone = Runner.run(scenario(Keeps.NOTHING), 1);
        FutureTask<RunResult> other =
                new FutureTask<>(() -> Runner.run(scenario(Keeps.STATIC_LIST, "checks.leaks=" + isOtherChecked), 1));
        new Thread(other).start();
        RunResult beside;
        do {
            beside = Runner.run(scenario(Keeps.NOTHING), 1);
            assertThat(leaks(beside.checks())).isEqualTo(leaks(alone.checks()));
        } while (!other.isDone());

        assertThat(beside.measures()).isEqualTo(alone.measures());
        assertThat(other.get().violations()).hasSize(isOtherChecked ? 1 : 0);
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @CsvSource({"2h, PASSED", "20m, PASSED", "8m, UNDECIDED"})
    void aCacheThatBecomesFullIsNotAccused(String duration, CheckStatus status) {
        assertVerdict(scenario(Keeps.CACHE, "duration=" + duration), status, "");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aStoreThatFillsItsKeySpaceIsNotAccused() {
        String keys = "workload.openLoop.operations.keys.count=";
        assertVerdict(scenario(Keeps.STORE, "nodes=1", keys + 600), CheckStatus.PASSED, "store holds");
        assertVerdict(scenario(Keeps.STORE, keys + 1_000_000), CheckStatus.UNDECIDED, "writes new keys");
    }

    @Test
    void newKeysThatRunOutDoNotExcuseASteadyLeak() {
        String keys = "workload.openLoop.operations.keys.count=300";
        assertVerdict(scenario(Keeps.TICKS_OF_ONE_NODE, keys), CheckStatus.FAILED, "ticks (Receipt)");
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @ValueSource(ints = {150, 300, 600, 1200, 2400, 5000})
    void aStoreIsNotAccusedAtAnyStageOfFilling(int keys) {
        Scenario scenario = scenario(Keeps.STORE, "workload.openLoop.operations.keys.count=" + keys);
        assertThat(leaks(Runner.run(scenario, 1).checks()).status()).isNotEqualTo(CheckStatus.FAILED);
    }

    @Tag("full")
    @Test
    void aBacklogIsNotAccused() {
        assertVerdict(scenario(Keeps.BACKLOG), CheckStatus.UNDECIDED, "does not keep up with the load");
    }

    @Test
    void growthThatOutlastsAFaultIsALeak() {
        assertVerdict(
                scenario(Keeps.CHAIN, "faults=[{slow: {node: 0, at: 10s, cpuFactor: 2}}]"),
                CheckStatus.FAILED,
                "in a repeat of the run with duration=20m");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aRestartDoesNotHideALeak() {
        String restart = "faults=[{crash: {node: 1, at: 270s, restartAfter: 1s}}]";
        assertVerdict(scenario(Keeps.TICKS_OF_ONE_NODE, restart), CheckStatus.FAILED, "ticks");
        assertVerdict(scenario(Keeps.TICKS_OF_ONE_NODE, restart.replace("270s", "150s")), CheckStatus.FAILED, "ticks");
        assertVerdict(scenario(Keeps.NOTHING, restart), CheckStatus.PASSED, "");
    }

    @Test
    void aNodeThatIsDownAtEverySampleIsExaminedInARepeat() {
        assertVerdict(
                scenario(
                        Keeps.TICKS_OF_ONE_NODE,
                        "clients=1",
                        "workload.openLoop.start=1s",
                        "workload.openLoop.rate=2",
                        "faults=[{crash: {node: 1, at: 1ms}}]"),
                CheckStatus.FAILED,
                "ticks");
    }

    @Test
    void aLeakThatBeginsLateDoesNotPass() {
        assertVerdict(scenario(Keeps.LATE_TICKS), CheckStatus.FAILED, "ticks (Receipt)");
    }

    @Test
    void aShortRunIsUndecidedButNamesWhatGrows() {
        assertVerdict(scenario(Keeps.CHAIN, "duration=1m"), CheckStatus.UNDECIDED, "so far, last.previous");
    }

    @Test
    void aRunWithoutSamplesIsUndecided() {
        assertVerdict(
                scenario(Keeps.CHAIN, "workload.openLoop.start=100ms", "workload.openLoop.stop=101ms"),
                CheckStatus.UNDECIDED,
                "0 samples");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aRisingLoadExcusesGrowthOnlyWhileItRises() {
        assertVerdict(
                scenario(Keeps.LATE_TICKS, "workload.openLoop.rate={ramp: {from: 1, to: 4, over: 5m}}"),
                CheckStatus.FAILED,
                "ticks");
        assertVerdict(
                scenario(Keeps.CHAIN, "workload.openLoop.rate={ramp: {from: 1, to: 10, over: 20m}}"),
                CheckStatus.UNDECIDED,
                "not steady");
    }

    @Tag("full")
    @ParameterizedTest
    @CsvSource({"CHAIN", "STATIC_LIST"})
    void aLeakReplaysFromItsCapsule(Keeps keeps) {
        Run run = Runner.prepare(scenario(keeps), 1);
        RunResult result = run.execute(ProgressListener.NONE);
        Capsule capsule =
                LockstepMapper.json().bind(LockstepMapper.json().toTree(Capsule.of(run, result)), Capsule.class);

        assertThat(capsule.replay(ProgressListener.NONE).differences()).isEmpty();
    }

    /** The sizes are those of the fixed layout, so they must not depend on the JDK or its options. */
    @Test
    @Tag("golden")
    void theMetricsFollowTheLayout() {
        RunResult result = Runner.run(scenario(Keeps.TICKS_OF_ONE_NODE), 1);

        // a reference with its spare capacity, a receipt and its array
        assertThat(result.measures().get(MemoryMetrics.GROWTH).doubleValue()).isBetween(59.0 * 53, 61.0 * 53);
        assertThat(result.measures().get(MemoryMetrics.MAX)).isEqualTo(16_736L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol: raft, nodes: 6, clients: 2, groups: 2", "protocol: pbft, nodes: 4"})
    void samplingDoesNotChangeTheRun(String cluster) {
        String yaml = "{" + cluster + ", duration: 2s, workload: {openLoop: {rate: 50}}, checks: {leaks: LEAKS}}";
        RunResult sampled = Runner.run(Scenario.fromYaml(yaml.replace("LEAKS", "true")), 1);
        RunResult plain = Runner.run(Scenario.fromYaml(yaml.replace("LEAKS", "false")), 1);

        assertThat(sampled.fingerprint()).isEqualTo(plain.fingerprint());
        assertThat(sampled.measures()).containsKey(MemoryMetrics.MAX);
        assertThat(plain.measures()).doesNotContainKey(MemoryMetrics.MAX);
    }

    @ParameterizedTest
    @Tag("slow")
    @Tag("full")
    @ValueSource(
            strings = {
                "raft, options: {snapshots: {everyEntries: 200, trailingEntries: 100}}",
                "pbft",
                "rumor",
                "broadcast",
                "swim",
                "anti-entropy"
            })
    void noBuiltInProtocolLeaks(String protocol) {
        assertVerdict(
                Scenario.fromYaml("{protocol: " + protocol + ", nodes: 4, duration: 10m, checks: {leaks: true},"
                        + " workload: {openLoop: {rate: 5, operations: {keys: {count: 100}}}}}"),
                CheckStatus.PASSED,
                "");
    }
}
