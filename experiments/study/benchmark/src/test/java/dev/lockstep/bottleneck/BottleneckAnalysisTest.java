package dev.lockstep.bottleneck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.tuning.Goal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each limit is planted in a small cluster, and the analysis must name it and no other. */
@Tag("ci")
class BottleneckAnalysisTest {

    private static final String SLOW_CPU = "costs={receiveMessage: 400us, receiveByteNanos: 1, sendMessage: 400us,"
            + " sendByteNanos: 1, timeout: 1us, apply: 1us}";
    private static final String MILLISECONDS_AWAY = "network.topology.mesh.delay=20ms";

    /** Three Raft servers that have a leader before clients come, who do nothing but write. */
    private static Scenario raft(String... changes) {
        List<String> all = new ArrayList<>(List.of(
                "nodes=3",
                "clients=3",
                "duration=3s",
                "network.topology.mesh.delay=1ms",
                "options.electionTimeoutMin=150ms",
                "options.electionTimeoutMax=300ms",
                "options.heartbeatInterval=30ms",
                "workload={closedLoop: {outstanding: 40, operations: {readShare: 0}}}"));
        all.addAll(List.of(changes));
        return ScenarioTree.of(Scenario.builder("raft").build()).with(all).bind();
    }

    private static BottleneckAnalysis observe(Scenario scenario, Seeds seeds, @Nullable Goal goal, int workers) {
        List<SweepRun> runs = new ArrayList<>();
        BottleneckAnalysis.prepareObservation(scenario, seeds, goal, workers).run(runs::add);
        return BottleneckAnalysis.of(scenario, seeds, goal, runs);
    }

    private static Diagnosis diagnose(Scenario scenario) {
        BottleneckAnalysis analysis = observe(scenario, Seeds.range(1, 3), null, 2);
        analysis.prepare(2).run(analysis);
        return analysis.diagnosis();
    }

    private static List<String> suspects(Diagnosis diagnosis) {
        return diagnosis.findings().stream()
                .filter(Finding::isSuspect)
                .map(Finding::limit)
                .toList();
    }

    private static void assertThatTheLimitIs(String limit, Diagnosis diagnosis) {
        assertThat(diagnosis.limit().map(Tried::limit)).isEqualTo(Optional.of(limit));
    }

    private static Tried tried(Diagnosis diagnosis, String part) {
        return diagnosis.tried().stream()
                .filter(one -> one.proposal().text().contains(part))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void noEvidenceAveragesTheOtherRunsIfOneFailedOrHasNoValue() {
        Scenario scenario = raft("duration=2s", "workload.closedLoop.outstanding=1");
        RunResult serving = Runner.run(scenario, 1);
        RunResult down = Runner.run(raft("duration=2s", "faults=[{crash: {node: [0, 1], at: 0s}}]"), 1);
        RunResult failed = Runner.run(Scenario.fromYaml("{protocol: echo, duration: 2s, options: {breakAfter: 5}}"), 1);

        assertThat(BottleneckAnalysis.findings(scenario, List.of(serving, down)))
                .extracting(Finding::evidence)
                .contains("3 operations are in flight, but a run has no latency");
        assertThat(failed.held()).isFalse();
        assertThat(BottleneckAnalysis.findings(scenario, List.of(serving, failed)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{regions: {names: [us-east-1, 'US East (Ohio)', ca-central-1], clients: [us-west-2]}}",
                "{regions: {names: ['a, north', b, c], csv: \"from;to;rtt_ms\\na, north;b;30\\nb;c;30\\nc;a, north;30\"}}",
                "{mesh: {delay: 0s, clientDelay: 20ms}}"
            })
    void halfTheNetworkDelayHalvesTheLatencyInEveryTopology(String topology) {
        Diagnosis diagnosis = diagnoseMedian("network.topology=" + topology);

        assertThatTheLimitIs("distance", diagnosis);
        assertThat(tried(diagnosis, "half the network delay").meanGain()).isBetween(0.4, 0.6);
    }

    @Test
    void aLongBatchDelayIsTheLimit() {
        Diagnosis diagnosis = diagnoseMedian("options.replication.batchDelay=100ms");

        assertThatTheLimitIs("batch delay", diagnosis);
        assertThat(diagnosis.advice().orElseThrow().proposal().text()).isEqualTo("options.replication.batchDelay=0s");
    }

    private static Diagnosis diagnoseMedian(String change) {
        Scenario scenario = raft(change, "workload={openLoop: {rate: 50, start: 1s, operations: {readShare: 0}}}");
        Goal median = Goal.parse("latency.p50", false, MetricRegistry.common());
        BottleneckAnalysis analysis =
                observe(scenario, Seeds.range(1, BottleneckAnalysis.defaultSeeds(scenario)), median, 2);
        analysis.prepare(2).run(analysis);
        return analysis.diagnosis();
    }

    @Test
    void aMemoryLimitThatKillsReplicasIsTheLimit() {
        Diagnosis diagnosis = diagnose(raft(
                "workload={closedLoop: {outstanding: 1, thinkTime: 20ms, operations: {readShare: 0, valueSize: 10KiB}}}",
                "memory.limit=64KiB",
                "overrides=[{nodes: [2], memory: {limit: 32KiB}}]"));

        assertThat(suspects(diagnosis)).contains("memory");
        assertThatTheLimitIs("memory", diagnosis);
    }

    @Tag("full")
    @Test
    void applyingInASerialLoopIsTheLimitAlthoughNoCpuIsBusy() {
        Diagnosis diagnosis = diagnose(raft(
                "options.persistence=SERIAL",
                "costs.apply=2ms",
                "workload.closedLoop.outstanding=1",
                "network.topology.mesh.delay=1100us"));

        assertThat(suspects(diagnosis)).contains("applying").doesNotContain("CPU");
        assertThatTheLimitIs("applying", diagnosis);
        assertThat(tried(diagnosis, "workerThreads=true").meanGain()).isGreaterThan(0.3);
    }

    @Tag("full")
    @Test
    void onlyFasterApplyingRelievesReplicasThatApplyTogether() {
        Diagnosis diagnosis = diagnose(raft("costs.apply=10ms", "workload.closedLoop.outstanding=5"));

        assertThat(suspects(diagnosis)).contains("applying");
        assertThat(tried(diagnosis, "applying twice").meanGain()).isGreaterThan(0.8);
    }

    @Tag("full")
    @Test
    void onlyFasterApplyingRelievesASaturatedApplyThread() {
        Diagnosis diagnosis = diagnose(raft(
                "costs.apply=10ms", "workload.closedLoop.outstanding=5", "options.replication.workerThreads=true"));

        assertThat(tried(diagnosis, "applying twice").meanGain()).isGreaterThan(0.8);
    }

    @Test
    void aSaturatedMachineIsASuspectAlthoughNoneOfItsReplicasIs() {
        Scenario shared = raft(
                "nodes=24",
                "groups=8",
                "clients=8",
                "machines={count: 3, cores: 1}",
                "costs.receiveMessage=500us",
                "duration=1500ms",
                "workload.closedLoop.outstanding=2");
        ObservedRuns observed = new ObservedRuns(shared, List.of(Runner.run(shared, 1)));

        Finding cpu = HardwareRules.cpu(observed).orElseThrow();

        assertThat(cpu.isSuspect()).isTrue();
        assertThat(cpu.evidence()).contains("the other machines averaged");
        assertThat(cpu.proposals()).extracting(Proposal::text).anyMatch(text -> text.contains("cores"));
    }

    @Test
    void aMetricThatARunLacksDoesNotCountAsZero() {
        String pause = "faults=[{pause: {node: 0, at: 500ms, lasts: 100ms}}]";
        Scenario idle = ScenarioTree.parse("{protocol: swim, nodes: 3, clients: 0, duration: 2s}")
                .with(List.of(pause))
                .bind();
        RunResult unmeasured = Runner.run(idle, 1);
        RunResult measured = Runner.run(raft(pause, "duration=2s", "workload.closedLoop.outstanding=1"), 1);

        assertThat(EnvironmentRules.faults(new ObservedRuns(idle, List.of(unmeasured))))
                .map(Finding::evidence)
                .contains("faults took effect, but downtime was not measured in every run");
        assertThat(new ObservedRuns(idle, List.of(unmeasured, measured)).measure(Availability.DEADLINE))
                .isEmpty();
        assertThat(new ObservedRuns(idle, List.of(measured)).measure(Availability.DEADLINE))
                .isPresent();
    }

    @Test
    void aSlowCpuIsTheLimit() {
        Diagnosis diagnosis = diagnose(raft(SLOW_CPU));
        assertThatTheLimitIs("CPU", diagnosis);
        assertThat(suspects(diagnosis)).containsExactly("CPU");
        assertThat(tried(diagnosis, "CPUs").meanGain()).isBetween(0.8, 1.2);
        assertThat(tried(diagnosis, "disks").effect()).isEqualTo(Effect.NOTHING);
    }

    @Tag("full")
    @Test
    void aSlowNetworkCardIsTheLimit() {
        Diagnosis diagnosis = diagnose(raft(
                "network.bandwidth={rate: 10Mbps}",
                "workload.closedLoop.outstanding=20",
                "workload.closedLoop.operations.valueSize=1KiB"));
        assertThatTheLimitIs("network card", diagnosis);
        assertThat(suspects(diagnosis)).containsExactly("network card");
        assertThat(tried(diagnosis, "cards").meanGain()).isBetween(0.8, 1.2);
    }

    @Tag("full")
    @Test
    void aSlowDiskIsTheLimit() {
        Diagnosis diagnosis = diagnose(raft("disk.fsync=8ms", "workload.closedLoop.outstanding=10"));
        assertThatTheLimitIs("disk", diagnosis);
        assertThat(suspects(diagnosis)).containsExactly("disk");
        assertThat(tried(diagnosis, "disks").effect()).isEqualTo(Effect.HELPED);
    }

    @Test
    void aDiskThatIsWaitedForWithoutNeedIsFoundWithItsRemedy() {
        Diagnosis diagnosis = diagnose(raft(
                "disk.fsync=8ms", "options.replication.parallelDiskWrite=false", "workload.closedLoop.outstanding=1"));
        assertThatTheLimitIs("disk", diagnosis);
        assertThat(tried(diagnosis, "parallelDiskWrite=true").effect()).isEqualTo(Effect.HELPED);
        assertThat(diagnosis.advice().map(one -> one.proposal().assignments()))
                .isEqualTo(Optional.of(List.of("options.replication.parallelDiskWrite=true")));
    }

    @Tag("full")
    @Test
    void aNarrowWindowIsTheLimit() {
        Diagnosis diagnosis = diagnose(raft(
                MILLISECONDS_AWAY,
                "options.replication.pipelineEntries=1",
                // operations complete in waves, and one more or less must not hide a gain of 8 %
                "duration=20s",
                "workload.closedLoop.outstanding=10"));
        assertThatTheLimitIs("window", diagnosis);
        assertThat(suspects(diagnosis)).containsExactly("window");
    }

    @Tag("full")
    @Test
    void smallBatchesAreTheLimit() {
        Diagnosis diagnosis = diagnose(raft("disk.fsync=5ms", "options.replication.maxBatchEntries=1", SLOW_CPU));
        assertThat(suspects(diagnosis)).contains("batch size");
        assertThat(diagnosis.advice().map(Tried::limit)).isEqualTo(Optional.of("batch size"));
    }

    @Tag("full")
    @Test
    void tightTimeoutsAreTheLimit() {
        Diagnosis diagnosis = diagnose(raft(
                "network.topology.mesh.delay={exponential: {mean: 20ms}}",
                "options.electionTimeoutMax=80ms",
                "options.electionTimeoutMin=40ms",
                "options.heartbeatInterval=20ms",
                "options.elections={preVote: false, stickiness: false}",
                "workload.closedLoop.outstanding=4",
                "duration=12s"));
        assertThatTheLimitIs("timeouts", diagnosis);
        assertThat(suspects(diagnosis)).contains("timeouts");
    }

    @Tag("full")
    @Test
    void clientsThatAskForLittleAreTheLimitOfASystemThatIsIdle() {
        Diagnosis diagnosis = diagnose(raft("network.topology.mesh.delay=2ms", "workload.closedLoop.outstanding=1"));
        assertThatTheLimitIs("clients", diagnosis);
        assertThat(suspects(diagnosis)).isEmpty();
    }

    @Tag("full")
    @Test
    void anOverloadedSystemIsSaidToBeSoAndItsLimitIsNamed() {
        Diagnosis diagnosis = diagnose(
                raft(SLOW_CPU, "workload={openLoop: {rate: 2000, operations: {readShare: 0}}}", "duration=3s"));
        assertThat(diagnosis.goal().name()).isEqualTo("throughput");
        assertThat(suspects(diagnosis)).contains("overload", "CPU");
        assertThatTheLimitIs("CPU", diagnosis);
    }

    @Tag("full")
    @Test
    void whereEverybodyGetsWhatTheyAskForLatencyCounts() {
        // in a shorter run, too few requests separate the p99 from a cliff
        Diagnosis diagnosis = diagnose(raft(
                "network.loss=0.01", "workload={openLoop: {rate: 300, operations: {readShare: 0}}}", "duration=20s"));
        assertThat(diagnosis.goal().name()).isEqualTo("latency.p99");
        assertThatTheLimitIs("loss", diagnosis);
    }

    @Tag("full")
    @Test
    void faultsAreWeighedByTakingThemAway() {
        Diagnosis diagnosis = diagnose(raft(
                "faults=[{crash: {node: leader, at: 2s, restartAfter: 1s}}]", "workload.closedLoop.outstanding=2"));
        assertThatTheLimitIs("faults", diagnosis);
    }

    @Tag("full")
    @Test
    void pbftTellsItsWindowAndItsBatches() {
        Scenario narrow = ScenarioTree.of(Scenario.builder("pbft").build())
                .with(List.of(
                        "nodes=4",
                        "clients=2",
                        "duration=3s",
                        MILLISECONDS_AWAY,
                        "options.batching.concurrentBatches=1",
                        "options.batching.maxRequests=4",
                        "workload={closedLoop: {outstanding: 20, operations: {readShare: 0}}}"))
                .bind();
        Diagnosis diagnosis = diagnose(narrow);
        assertThat(suspects(diagnosis)).contains("batch size", "window");
        assertThat(tried(diagnosis, "maxRequests=16").effect()).isEqualTo(Effect.HELPED);
        assertThat(tried(diagnosis, "concurrentBatches=4").effect()).isEqualTo(Effect.HELPED);
    }

    @Tag("full")
    @Test
    void theDiagnosisIsTheSameForAnyNumberOfWorkers() {
        Scenario scenario = raft("duration=2s", "workload.closedLoop.outstanding=1");
        BottleneckAnalysis one = observe(scenario, Seeds.range(1, 2), null, 1);
        one.prepare(1).run(one);
        BottleneckAnalysis three = observe(scenario, Seeds.range(1, 2), null, 3);
        three.prepare(3).run(three);
        assertThat(three.diagnosis().tried()).isEqualTo(one.diagnosis().tried());
    }

    @Test
    void aGoalThatIsNoFigureOfARunIsRefused() {
        Scenario scenario = raft();
        Goal saturation = Goal.parse("saturation", true, MetricRegistry.common());
        assertThatThrownBy(() -> observe(scenario, Seeds.range(1, 2), saturation, 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("--maximize saturation must be a per-run metric, such as throughput, latency.p99 or"
                        + " succeededShare");
        assertThatThrownBy(() -> observe(scenario, Seeds.range(1, 1), null, 1))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--seeds 1 must be at least two");
    }

    @Tag("full")
    @Test
    void aTimeoutThatDelaysRecoveryIsNoAdviceEvenIfItSavesMessages() {
        Scenario scenario = ScenarioTree.parse(
                        "{protocol: pbft, nodes: 4, duration: 9s, workload: {openLoop: {rate: 20}},"
                                + " faults: [{dropMessages: {type: Reply, at: 2s, lasts: 400ms, every: 2s, times: 3}}]}")
                .bind();
        BottleneckAnalysis analysis =
                observe(scenario, Seeds.range(1, 2), Goal.parse("messages", false, MetricRegistry.common()), 1);
        analysis.prepare(1).run(analysis);

        assertThat(analysis.diagnosis().advice()).isEmpty();
        assertThat(tried(analysis.diagnosis(), "retryTimeout").reason()).startsWith("lowers success");
    }
}
