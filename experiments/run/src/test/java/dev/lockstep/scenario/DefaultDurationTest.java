package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationText;
import dev.lockstep.scenario.engine.EarlyWarnings;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultDurationTest {
    private static final String CSV = "at_s\n0\n600\n";
    private static final String FILE = "{protocol: raft, workload: {trace: {csv: \"at_s\\n0\\n600\\n\"}}}";
    private static final String SPEED = "workload.trace.speed";
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration WHOLE = Duration.ofSeconds(631);
    private static final Duration TWICE_AS_FAST = Duration.ofSeconds(331);

    private static Scenario with(ScenarioTree tree, String... assignments) {
        return tree.with(List.of(assignments)).bind();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {trace: {csv: "at_s\\n0\\n5\\n"}}                                         | 1m
            {trace: {csv: "at_s\\n0\\n600\\n", start: 2m}}                            | 730s
            {trace: {csv: "at_s\\n0\\n600\\n", start: 0s, speed: 4, spreadOver: 2s}}  | 161s
            {trace: {csv: "at_s\\n0\\n600\\n", stop: 100s}}                           | 110s
            {trace: {csv: "at_s\\n0\\n100\\n", start: 0s, stop: 1h}}                  | 110s
            {script: [{at: 90s, client: 0, kind: GET}]}                               | 100s
            {phases: [{openLoop: {stop: 70s}}, {closedLoop: {start: 70s, stop: 2m}}]} | 130s
            {phases: [{openLoop: {stop: 30s}}, {closedLoop: {start: 30s}}]}           | 1m
            {phases: [{openLoop: {stop: 70s}}, {closedLoop: {start: 70s}}]}           | 80s
            {openLoop: {stop: 5m}}                                                    | 310s
            {openLoop: {rate: {ramp: {from: 1, to: 9, over: 2m}}}}                    | 131s
            {openLoop: {rate: {spike: {base: 1, peak: 9, at: 2m, lasts: 4s}}}}        | 135s
            {openLoop: {rate: {burst: {base: 1, peak: 9, every: 2m, lasts: 4s}}}}     | 1m
            {closedLoop: {joinOver: 2m}}                                              | 131s
            {renewals: {load: {openLoop: {stop: 2m}}}}                                | 130s
            {openLoop: {rate: 5, start: 50s}}                                         | 1m
            {openLoop: {rate: 5, start: 59s}}                                         | 69s
            {closedLoop: {start: 5m}}                                                 | 310s
            """)
    void itCoversTheWorkload(String workload, String duration) {
        assertThat(Scenario.fromYaml("{protocol: raft, workload: " + workload + "}")
                        .duration())
                .isEqualTo(DurationText.parse(duration));
    }

    @Test
    void itFollowsTheSpeedByEveryRoute() {
        Scenario read = Scenario.fromYaml(FILE);
        Trace trace = Workloads.trace(CSV);

        assertThat(List.of(read, Scenario.builder("raft").workload(trace).build()))
                .extracting(Scenario::duration)
                .containsOnly(WHOLE);
        assertThat(List.of(
                        with(ScenarioTree.parse(FILE), SPEED + "=2"),
                        with(ScenarioTree.of(read), SPEED + "=2"),
                        read.toBuilder().set(SPEED, 2).build(),
                        read.toBuilder().workload(trace.withSpeed(2)).build()))
                .extracting(Scenario::duration)
                .containsOnly(TWICE_AS_FAST);
        assertThat(read.toBuilder().workload(Workloads.openLoop(1)).build().duration())
                .isEqualTo(MINUTE);
    }

    @Test
    void itOutlastsTheJoinsOfAnOverlay() {
        assertThat(Scenario.fromYaml("{protocol: broadcast, options: {joinWindow: 2m}}")
                        .duration())
                .isEqualTo(Duration.ofSeconds(131));
    }

    @Test
    void aSetDurationIsKept() {
        Scenario read = Scenario.fromYaml(FILE);

        assertThat(List.of(
                        with(ScenarioTree.parse(FILE), "duration=1m"),
                        with(ScenarioTree.of(read.toBuilder().duration(MINUTE).build()), SPEED + "=2")))
                .extracting(Scenario::duration)
                .containsOnly(MINUTE);
    }

    @Test
    void faultsMayBeginAndRepeatAfterTheFirstMinute() {
        Scenario scenario =
                with(ScenarioTree.parse(FILE), "faults=[{pause: {node: 0, at: 100s, lasts: 1s, every: 100s}}]");

        assertThat(scenario.faults().size()).isEqualTo(6);
    }

    @Test
    void aTraceOfDaysSaysFirstHowLongItIs() {
        Scenario slow = with(ScenarioTree.parse(FILE), SPEED + "=0.001");

        assertThat(EarlyWarnings.of(List.of(slow)))
                .singleElement()
                .asString()
                .contains(DurationText.format(slow.duration()));
        assertThat(EarlyWarnings.of(List.of(Scenario.fromYaml(FILE)))).isEmpty();
    }
}
