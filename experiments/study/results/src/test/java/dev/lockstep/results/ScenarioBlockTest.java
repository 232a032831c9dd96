package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScenarioBlockTest {

    @Test
    void aScenarioThatCanBeReadIsShownAsItIs() {
        Scenario scenario = scenario(30, 30);
        assertThat(ScenarioBlock.of(scenario).text()).isEqualTo(scenario.toYaml());
    }

    @Tag("ci")
    @Test
    void longTracesAndPlansAreCutAndSayHowMuchIsMissing() {
        assertThat(ScenarioBlock.of(scenario(9_000, 2_000)).text())
                .hasSizeLessThan(10_000)
                .startsWith("# long strings and lists are truncated; ")
                .contains("0.001,put,a", "... and 1,980 more", "duration: ")
                .containsPattern("\\.\\.\\. and 8,9\\d\\d more lines");
    }

    private static Scenario scenario(int rows, int faults) {
        String trace = IntStream.rangeClosed(1, rows)
                .mapToObj(row -> String.format(Locale.ROOT, "%.3f,put,a", row / 1e3))
                .collect(Collectors.joining("\\n", "at_s,kind,key\\n", "\\n"));
        List<Fault> pauses = IntStream.range(0, faults)
                .<Fault>mapToObj(
                        i -> new NodeFault.Pause(NodeTarget.node(i % 3), Duration.ofMillis(i), Duration.ofNanos(1_000)))
                .toList();
        return Scenario.fromYaml("{protocol: echo, nodes: 3, clients: 1, duration: 10s, workload: {trace: {csv: \""
                        + trace + "\"}}}")
                .toBuilder()
                .faults(new FaultPlan(pauses))
                .build();
    }
}
