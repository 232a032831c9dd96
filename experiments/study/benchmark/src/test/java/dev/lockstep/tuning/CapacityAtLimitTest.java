package dev.lockstep.tuning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.sweep.Measured;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A capacity at the upper limit of its search is a lower bound, which still proves a gain over a lower one. */
class CapacityAtLimitTest {

    private static final Goal GOAL = Goal.parse(Goal.SATURATION, true, MetricRegistry.common());
    private static final Evaluation LOW = evaluation(List.of(Measured.of(100), Measured.of(101), Measured.of(102)));
    private static final Evaluation AT_LIMIT =
            evaluation(Collections.nCopies(3, Measured.of(1e6).withLowerBound(true)));

    @Test
    void aSettingAtTheLimitIsKeptWithAGainThatIsALowerBound() {
        Acceptance.Decision decision = new Acceptance(GOAL, 0.05).decide(LOW, AT_LIMIT);

        assertThat(decision.verdict()).isEqualTo(Verdict.KEPT);
        assertThat(Objects.requireNonNull(decision.gain()).isLowerBound()).isTrue();
    }

    @Test
    void nothingGainsOverASettingAtTheLimit() {
        Acceptance.Decision decision = new Acceptance(GOAL, 0.05).decide(AT_LIMIT, AT_LIMIT);

        assertThat(decision.verdict()).isEqualTo(Verdict.REVERTED);
        assertThat(decision.gain()).isNull();
    }

    private static Evaluation evaluation(List<Measured> rates) {
        return new Evaluation(rates, List.of(0.0, 0.0, 0.0), new TreeMap<>(), List.of(), List.of(), List.of());
    }
}
