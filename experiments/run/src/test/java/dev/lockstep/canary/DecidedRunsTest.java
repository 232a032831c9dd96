package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.scenario.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** With the default checks, ordinary runs of correct protocols pass, and every lasting defect fails. */
@Tag("slow")
@Tag("canary")
class DecidedRunsTest {

    private static final boolean IS_COMPLETE = "all".equals(System.getProperty("canary"));

    private static final String CLUSTER =
            "{nodes: 4, clients: 4, workload: {openLoop: {rate: 50}}, duration: 20s, protocol: ";

    /** What users do to a cluster: overload, loss, faults and groups. Most faults are still active at the end. */
    private static final List<String> CONDITIONS = List.of(
            "duration=20s",
            "costs.apply=20ms; workload.openLoop.rate=150",
            "costs.apply=5ms; workload.openLoop.rate=600",
            "costs.receiveMessage=3ms; workload.openLoop.rate=600",
            "costs.apply=10ms; workload.openLoop.rate={spike: {base: 20, peak: 1000, at: 15s, lasts: 5s}}",
            "costs.apply=20ms; workload={closedLoop: {outstanding: 64}}",
            "disk.fsync=200ms; workload.openLoop.rate=200",
            "network.bandwidth=1Mbps; workload.openLoop.operations.valueSize=4KiB",
            "network.topology.mesh.delay=300ms",
            "network.loss=0.1",
            "network={loss: 0.02, ordering: DATAGRAM}",
            "network={loss: 0.15, ordering: DATAGRAM}",
            "network={loss: 0.05, ordering: DATAGRAM}; faults=[crash: {node: 0, at: 10s}]",
            "faults=[crash: {node: 0, at: 19s}]",
            "faults=[crash: {node: [0, 1], at: 10s}]",
            "faults=[crash: {node: all, at: 5s, lasts: 14s}]",
            "faults=[crash: {node: 4, at: 10s}]",
            "faults=[pause: {node: 0, at: 10s, lasts: 1m}]",
            "faults=[pause: {node: 0, at: 2s, lasts: 1s, every: 2s, times: 9}]",
            "faults=[isolate: {node: 0, at: 10s}]",
            "faults=[isolate: {node: 5, at: 10s}]",
            "faults=[partition: {groups: [[0, 1], [2, 3]], at: 10s}]",
            "faults=[oneWay: {from: [0], to: [1, 2, 3], at: 10s}]",
            "faults=[degrade: {at: 5s, lasts: 10s, delay: 1s}]",
            "faults=[degrade: {at: 10s, loss: 0.5}]",
            "faults=[degrade: {at: 10s, bandwidth: 20kbps}]",
            "faults=[slow: {node: 0, at: 10s, cpuFactor: 5000, diskFactor: 5000}]",
            "faults=[clock: {node: 0, at: 10s, step: 5s}]",
            "groups=3; nodes=12; clients=3; faults=[crash: {node: [0, 1], at: 10s}]",
            "groups=3; nodes=12; clients=3; machines={count: 4, cores: 1}; costs.apply=20ms; workload.openLoop.rate=200",
            "groups=3; nodes=12; clients=3; machines={count: 4}; faults=[crash: {machine: 0, at: 19s}]");

    @TestFactory
    Stream<DynamicTest> anOrdinaryRunPasses() {
        Stream<String> cells = Stream.of("raft", "pbft", "gossip", "anti-entropy", "rumor")
                .flatMap(protocol -> CONDITIONS.stream().map(condition -> protocol + "; " + condition));
        return sample(cells).map(cell -> dynamicTest(cell, () -> Verdicts.assertPassed(run(cell))));
    }

    /** The defect begins early, or too late for any limit to pass within the run. */
    @TestFactory
    Stream<DynamicTest> aLastingDefectFails() {
        List<String> defects = List.of(
                "options.victims=ALL; options.from=19500ms; options.rejects=true",
                "options.victims=ALL; options.from=17s",
                "options.victims=LAST_CLIENT; options.from=5s",
                "options.victims=WRITES; options.from=5s; options.rejects=true",
                "options.victims=FIRST_KEY; workload.openLoop.operations.keys.count=100",
                "options.victims=RANDOM; options.share=0.1; options.rejects=true");
        Stream<String> cells = defects.stream()
                .flatMap(defect -> CONDITIONS.stream()
                        .filter(condition -> !condition.contains("closedLoop") || !defect.contains("openLoop"))
                        .map(condition -> "neglectful-raft; " + condition + "; " + defect));
        return sample(cells)
                .map(cell -> dynamicTest(cell, () -> {
                    RunResult result = run(cell);
                    assertThat(result.violations())
                            .as("%s", result.checks())
                            .extracting(Violation::invariant)
                            .containsExactly("progress");
                }));
    }

    /** Runs a protocol with assignments. */
    private static RunResult run(String cell) {
        List<String> parts = Splitter.on("; ").splitToList(cell);
        return Runner.run(
                ScenarioTree.parse(CLUSTER + parts.getFirst() + "}")
                        .with(parts.subList(1, parts.size()))
                        .bind(),
                SampleSize.firstSeed());
    }

    private static Stream<String> sample(Stream<String> cells) {
        List<String> all = new ArrayList<>(cells.toList());
        Collections.shuffle(all, new Random(SampleSize.firstSeed()));
        return all.stream().limit(IS_COMPLETE ? all.size() : 25);
    }
}
