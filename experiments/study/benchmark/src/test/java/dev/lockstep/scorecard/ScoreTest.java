package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.sweep.Measured;
import org.junit.jupiter.api.Test;

class ScoreTest {

    private static final Score EMPTY = Score.empty(Criterion.THROUGHPUT);

    @Test
    void ratiosArePairedBySeed() {
        Ratio ratio = EMPTY.with(1, Measured.of(20))
                .with(2, Measured.of(200))
                .ratioTo(EMPTY.with(1, Measured.of(10)).with(2, Measured.of(100)));
        assertThat(ratio).isEqualTo(new Ratio(2, 2, 2));
    }

    @Test
    void theIntervalOfARatioIsThatOfItsLogarithm() {
        Ratio ratio = EMPTY.with(1, Measured.of(100))
                .with(2, Measured.of(121))
                .ratioTo(EMPTY.with(1, Measured.of(1)).with(2, Measured.of(1)));
        double factor = Math.pow(1.1, 12.7062);
        assertThat(ratio.mean()).isCloseTo(110, within(1e-9));
        assertThat(ratio.low()).isCloseTo(110 / factor, within(0.01));
        assertThat(ratio.high()).isCloseTo(110 * factor, within(0.01));
    }

    @Test
    void oneLowerBoundMarksTheScoreButAThroughputKeepsItsInterval() {
        Measured bound = Measured.of(12).withLowerBound(true);
        Score throughput = EMPTY.with(1, Measured.of(10)).with(2, bound);
        Score latency =
                Score.empty(Criterion.LATENCY_P99).with(1, Measured.of(10)).with(2, bound);

        assertThat(throughput.isLowerBound()).isTrue();
        assertThat(throughput.estimate().halfWidth()).isPositive();
        assertThat(latency.estimate().isLowerBound()).isTrue();
    }

    @Test
    void aScoreThatLacksASeedHasNoRatio() {
        Score partial = EMPTY.with(1, Measured.of(20)).without(Absence.of("no recovery"));
        assertThat(partial.isComplete()).isFalse();
        assertThat(partial.ratioTo(EMPTY.with(1, Measured.of(10)).with(2, Measured.of(100))))
                .isNull();
    }
}
