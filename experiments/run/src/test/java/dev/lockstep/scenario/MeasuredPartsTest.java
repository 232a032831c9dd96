package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasuredPartsTest {

    private static final String BUSY =
            "{protocol: raft, nodes: 3, clients: 16, duration: 2s, workload: {closedLoop: {}},"
                    + " costs: {receiveMessage: 1ms}}";

    private static final String THINKING = "workload.closedLoop.thinkTime=10ms";

    @TempDir
    private Path folder;

    @Test
    void aScenarioTakesCostsByNameFromBesideItAndIsWholeWithoutTheFile() throws IOException {
        Path model = Files.createDirectory(folder.resolve("costs")).resolve("here.yaml");
        Files.writeString(model, "costs: {apply: 7us, handle: {Appended: 2us}}");
        Scenario scenario = ScenarioTree.parse("{protocol: raft, costs: here}")
                .readFrom(folder.resolve("my.yaml"))
                .with(List.of("costs.sign=0s"))
                .bind();
        Files.delete(model);
        assertThat(scenario.costs().apply()).hasNanos(7_000);
        assertThat(scenario.costs().sign()).isZero();
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @Test
    void aNameWithoutAFileIsRefusedWithTheCommandThatWritesOne() {
        assertThatThrownBy(() -> busy("costs=nowhere"))
                .hasMessageContainingAll("costs=nowhere", "lockstep calibrate", "costs/nowhere.yaml");
    }

    @Test
    void aKindOfMessageCostsWhatTheModelSays() {
        RunResult plain = Runner.run(busy("clients=0"), 1);
        RunResult dear = Runner.run(busy("clients=0", "costs.handle.AppendEntries=3ms"), 1);
        long messages =
                Objects.requireNonNull(dear.messages().get("AppendEntries")).messages();
        assertThat(cpuSeconds(dear) - cpuSeconds(plain)).isCloseTo(messages * 0.003, within(0.007));
    }

    @Test
    void replicasThatShareOneCoreUseAllOfItAndNoMore() {
        String led = "options.initialState={term: 1, leader: 0}";
        assertThat(cpuSeconds(Runner.run(busy(led), 1))).isGreaterThan(1.2);
        double beforeLoad = cpuSeconds(Runner.run(busy(led, process(1, "0s"), "duration=1001ms"), 1));
        assertThat(cpuSeconds(Runner.run(busy(led, process(1, "0s")), 1)) - beforeLoad)
                .isBetween(0.9, 1.01);
    }

    @Test
    void threadsThatWakeUpLateAddToEachHop() {
        double prompt = Runner.run(busy("clients=1", THINKING, process(8, "0s")), 1)
                .wholeRunLatency()
                .p50Millis();
        double late = Runner.run(busy("clients=1", THINKING, process(8, "1ms")), 1)
                .wholeRunLatency()
                .p50Millis();
        assertThat(late - prompt)
                .as("client, leader, follower, perhaps its disk, leader, client")
                .isBetween(4.5, 7.0);
    }

    @Test
    void heavierCallbacksOfClientsCauseMoreCollections() {
        String collector = "process.collector={everyCallbacks: 1000000, lasts: 100ms, clientWeight: %d}";

        RunResult light = Runner.run(busy("clients=1", THINKING, process(8, "0s"), collector.formatted(1)), 1);
        RunResult heavy = Runner.run(busy("clients=1", THINKING, process(8, "0s"), collector.formatted(250_000)), 1);

        assertThat(light.wholeRunLatency().p50Millis()).isLessThan(50);
        assertThat(heavy.wholeRunLatency().p50Millis()).isGreaterThan(50);
    }

    @Test
    void recordedPausesComeAsOftenAsTheyDidAndToEachReplicaAtItsOwnTimes() {
        long tickNanos = 1_000_000;
        Pauses pauses = Pauses.fromRecorded(
                        new TreeMap<>(Map.of(300 * tickNanos, 20 * tickNanos, 800 * tickNanos, 20 * tickNanos)),
                        1_000 * tickNanos)
                .orElseThrow();
        Scenario scenario = busy("clients=0").toBuilder().pauses(pauses).build();
        List<FaultWindow> faults = Runner.run(scenario, 1).faults();
        assertThat(faults).hasSize(3 * 4).allMatch(fault -> fault.fault().contains("20ms"));
        assertThat(faults).extracting(FaultWindow::fromSeconds).doesNotHaveDuplicates();
        assertThat(Runner.run(scenario, 2).faults()).isNotEqualTo(faults);
    }

    @Test
    void morePausesThanARunCanHoldAreRefused() {
        assertThatThrownBy(() -> busy("pauses={every: 0s, lasts: 0s}")).hasMessageContaining("at most 100000");
    }

    private static String process(int cores, String late) {
        return "process={cores: " + cores + ", wakesLate: " + late
                + ", replicaWakeUp: 0s, clients: {wakeUp: 0s, callback: 0s}, observers: {wakeUp: 0s, callback: 0s}}";
    }

    private static Scenario busy(String... changes) {
        return ScenarioTree.parse(BUSY).with(List.of(changes)).bind();
    }

    private static double cpuSeconds(RunResult result) {
        return result.nodeCpuSeconds().stream().mapToDouble(Double::doubleValue).sum();
    }
}
