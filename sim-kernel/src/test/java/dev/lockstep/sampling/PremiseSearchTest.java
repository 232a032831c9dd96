package dev.lockstep.sampling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class PremiseSearchTest {

    @Test
    void theFirstResultThatMeetsThePremiseIsReturned() {
        long first = PremiseSearch.first("a multiple of 7", seed -> seed, seed -> seed % 7 == 0);
        long later = PremiseSearch.firstFrom(80, "a multiple of 7", seed -> seed, seed -> seed % 7 == 0);

        assertThat(first).isEqualTo(7);
        assertThat(later).isEqualTo(84);
    }

    @Test
    void aPremiseThatNoSeedMeetsFailsTheTest() {
        assertThatThrownBy(() -> PremiseSearch.first("a negative seed", seed -> seed, seed -> seed < 0))
                .isInstanceOf(AssertionError.class)
                .hasMessageEndingWith("meets the premise: a negative seed");
    }
}
