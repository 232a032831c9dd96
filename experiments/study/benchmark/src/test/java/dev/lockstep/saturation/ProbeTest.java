package dev.lockstep.saturation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.NoteCounts;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class ProbeTest {

    /** Serves 50 operations per second. */
    private static final String SERVER = "protocol: queue, nodes: 1, options: {serviceTime: 20ms}";

    private static SaturationPlan plan(String fields, int seconds, String bound) {
        Scenario scenario =
                Scenario.fromYaml("{" + fields + ", workload: {openLoop: {rate: 20}}, duration: " + seconds + "s}");
        return new SaturationPlan(scenario, Seeds.range(1, 3), List.of(bound), 0.05, 1e6);
    }

    private static Probe partial(SaturationPlan plan, double rate) {
        return Probe.of(plan, rate, plan.scenario().duration(), 1, Probe.Extent.PARTIAL, 1, ProgressListener.NONE);
    }

    private static Probe complete(SaturationPlan plan, double rate) {
        return Probe.of(plan, rate, plan.scenario().duration(), 1, Probe.Extent.COMPLETE, 1, ProgressListener.NONE);
    }

    private static SweepSink sink(RunLog log, SaturationPlan plan, SweepSink recorder) {
        return log.within(Cell.of(0, Map.of(), plan.scenario()), "", recorder);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft",
                "protocol: raft, nodes: 6, clients: 2, groups: 2",
                "protocol: raft, faults: [crash: {at: 4s, nodes: [leader]}]",
                "protocol: pbft",
                "protocol: gossip, nodes: 5, clients: 2"
            })
    void aProbeHasTheFingerprintChecksAndMetricsOfTheCompleteRun(String fields) {
        SaturationPlan plan = plan(fields, 8, "latency.p50<1h");
        RunResult probe = partial(plan, 20).run().result();
        RunResult whole = complete(plan, 20).run().result();

        assertThat(probe.fingerprint()).isEqualTo(whole.fingerprint());
        assertThat(probe.checks()).isEqualTo(whole.checks());
        Map<String, Number> metrics = MetricValues.of(probe);
        assertThat(metrics)
                .containsKeys("latencyP99Millis", "succeededShare")
                .hasSizeLessThan(MetricValues.of(whole).size());
        if (fields.contains("gossip")) {
            // these count until a write has spread, so a bound on them needs the protocol's measures
            metrics.keySet().removeAll(List.of("messagesPerOperation", "bytesPerOperation", "cpuMicrosPerOperation"));
            Probe ofCost = partial(plan(fields, 8, "messagesPerOperation<100"), 20);
            assertThat(MetricValues.of(ofCost.run().result())).isEqualTo(MetricValues.of(whole));
        }
        assertThat(MetricValues.of(whole)).containsAllEntriesOf(metrics);
    }

    @Test
    void aBoundOnAMetricOfTheProtocolIsMeasured() {
        assertThat(partial(plan("protocol: raft", 5, "elections<9"), 20).passes())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "latency.p50<80ms, true",
        "steady.p99<200ms, true",
        "latency.max<=300ms, true",
        "latency.mean<100ms, true",
        "latency.p99>1ms, false",
        "wholeRun.latency.p99<200ms, false",
        "succeeded>=95%, false"
    })
    void onlyAProbeThatWouldViolateABoundStops(String bound, boolean stopsInOverload) {
        SaturationPlan plan = plan(SERVER, 10, bound);
        for (int rate = 30; rate <= 60; rate += 5) {
            if (partial(plan, rate).run().isStopped()) {
                assertThat(complete(plan, rate).violated()).contains(bound);
            }
        }
        assertThat(partial(plan, 55).run().isStopped()).isEqualTo(stopsInOverload);
    }

    @Test
    void groupsStopToo() {
        Probe probe = partial(plan("protocol: raft, nodes: 6, clients: 2, groups: 2", 20, "latency.p99<1us"), 20);

        assertThat(probe.run().result().virtualSeconds()).isLessThan(10);
        assertThat(probe.passes()).isFalse();
    }

    @Test
    void aCheckFailsInAPartialProbe() {
        SaturationPlan plan = plan("protocol: echo, options: {breakAfter: 50}", 10, "latency.p99<1h");

        assertThat(partial(plan, 100).run().capsule()).isNotNull();
    }

    @Test
    void partialProbesChangeNoResultAndAreCountedButNotRecorded() {
        SaturationPlan plan = plan(SERVER, 10, "latency.p99<200ms");
        List<SweepRun> all = new ArrayList<>();
        Saturation expected = new SaturationSearch(plan, 1, ProgressListener.NONE, all::add).run();
        List<SweepRun> recorded = new ArrayList<>();
        RunLog log = new RunLog(List.of());

        assertThat(new SaturationSearch(plan, 3, ProgressListener.NONE, sink(log, plan, recorded::add)).run())
                .isEqualTo(expected);
        assertThat(log.stoppedProbes()).isPositive();
        assertThat(recorded).isNotEmpty().noneMatch(SweepRun::isStopped);
        assertThat(all)
                .noneMatch(SweepRun::isStopped)
                .extracting(run -> run.cell().text() + " " + run.result().seed())
                .doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"10, true", "200, false"})
    void runsThatCouldHideOverloadAreNoted(int seconds, boolean isNoted) {
        SaturationPlan plan = plan(SERVER.replace("20ms", "200ms"), seconds, SaturationPlan.MOST_SUCCEED);
        RunLog log = new RunLog(List.of());

        assertThat(new SaturationSearch(plan, 1, ProgressListener.NONE, sink(log, plan, SweepSink.NONE)).seeds())
                .hasSize(3);
        assertThat(log.notes().notes().stream()
                        .map(NoteCounts.Count::kind)
                        .anyMatch(RunNote.Kind.HIDDEN_OVERLOAD::equals))
                .isEqualTo(isNoted);
    }
}
