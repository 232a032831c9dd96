package dev.lockstep.scenario.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.FaultEnds;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SettlingTimesTest {

    private static final int SECONDS = 600;
    private static final UnaryOperator<Duration> SETTLING = outage -> outage.dividedBy(2);
    private static final List<String> FAULTS = List.of(
            "isolate: {node: 1, lasts: %ds",
            "degrade: {delay: 3s, lasts: %ds",
            "slow: {node: 0, diskFactor: 20000, lasts: %ds",
            "pause: {node: 2, lasts: %ds",
            "trigger: {when: SYNC, inject: [isolate: {node: self, lasts: 1s}], lasts: %ds",
            "heal: {");

    @Test
    void episodesGiveTheSameTimesAsTheWholePlan() {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, duration: 1h, faults: [" + faults() + "]}");
        SettlingTimes times = new SettlingTimes(scenario.faults(), SETTLING);
        FaultEnds ends = new FaultEnds(scenario.faults());

        for (int second = SECONDS; second >= 0; second--) {
            Duration time = Duration.ofSeconds(second);
            List<Fault> ended = ends.endingBy(time, scenario.faults().faults());
            Duration ofLinks = FaultTimes.settled(ended, new FaultEnds(new FaultPlan(ended)), SETTLING);

            assertThat(times.after(time)).isEqualTo(Collections.max(List.of(time, ofLinks)));
        }
    }

    private static String faults() {
        Random random = new Random(1);
        return Stream.generate(() -> {
                    String fault = FAULTS.get(random.nextInt(FAULTS.size()))
                            .replace("%d", String.valueOf(1 + random.nextInt(10)));
                    return "{" + fault + (fault.endsWith("{") ? "" : ", ") + "at: " + random.nextInt(SECONDS) + "s}}";
                })
                .limit(60)
                .collect(Collectors.joining(", "));
    }
}
