package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import org.junit.jupiter.api.Test;

class ScoreTest {

    private static final Score EMPTY = Score.empty(Criterion.THROUGHPUT);

    @Test
    void ratiosArePairedBySeed() {
        Estimate ratio =
                EMPTY.with(1, 20).with(2, 200).ratioTo(EMPTY.with(1, 10).with(2, 100));
        assertThat(ratio.mean()).isEqualTo(2);
        assertThat(ratio.halfWidth()).isZero();
    }

    @Test
    void aScoreThatLacksASeedHasNoRatio() {
        Score partial = EMPTY.with(1, 20).without("no recovery");
        assertThat(partial.isComplete()).isFalse();
        assertThat(partial.ratioTo(EMPTY.with(1, 10).with(2, 100))).isNull();
    }
}
