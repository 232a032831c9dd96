package dev.lockstep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepSink;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BaselineSeedsTest {
    private static final GateChoice THROUGHPUT = new GateChoice(List.of("operationsPerSecond"), false);

    private static SweepExecution cases(String arrivals) {
        Arms arms = new Arms();
        for (int rate : List.of(100, 200)) {
            String yaml = "{name: at%d, protocol: echo, duration: 3s, workload: {openLoop: {rate: %d, arrivals: %s}}}";
            arms.add("at" + rate, Scenario.fromYaml(yaml.formatted(rate, rate, arrivals)));
        }
        return arms.prepare(Seeds.range(1, BaselineSeeds.MIN_SEEDS), 1);
    }

    @Test
    void aSteadyMetricNeedsThreeSeeds() {
        BaselineSeeds seeds = BaselineSeeds.choose(cases("CONSTANT"), THROUGHPUT, 0.2, 1);

        assertThat(seeds.execution().plan().seeds().count()).isEqualTo(3);
        assertThat(seeds.imprecise()).isEmpty();
    }

    @Test
    void aNoisyMetricGetsMoreSeedsWhoseRunsAreThoseOfAPlainSweep() {
        BaselineSeeds seeds = BaselineSeeds.choose(cases("POISSON"), THROUGHPUT, 0.2, 1);
        Seeds chosen = seeds.execution().plan().seeds();

        assertThat(chosen.count()).isBetween(4, 30);
        assertThat(seeds.imprecise()).isEmpty();
        assertThat(seeds.execution().run(SweepSink.NONE).fingerprint())
                .isEqualTo(cases("POISSON")
                        .withSeeds(chosen, 1)
                        .run(SweepSink.NONE)
                        .fingerprint());
    }

    @Tag("ci")
    @Test
    void aMetricThatTheBudgetCannotResolveIsNamed() {
        BaselineSeeds seeds = BaselineSeeds.choose(cases("POISSON"), THROUGHPUT, 0.001, 1);

        assertThat(seeds.execution().plan().seeds().count()).isEqualTo(100);
        assertThat(seeds.imprecise()).containsExactly("operationsPerSecond");
    }
}
