package dev.lockstep.bottleneck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TriedTest {

    @ParameterizedTest
    @CsvSource({"-0.4, 1.2, true", "0.02, 0.04, true", "0.01, 0.03, false", "-0.1, 0.12, false"})
    void aRemedyIsRuledOutOnlyIfItsWholeIntervalIsBelowFivePercent(double mean, double halfWidth, boolean isUncertain) {
        Proposal proposal = Proposal.change("nodes=3");
        Finding finding = new Finding("distance", false, "", List.of(proposal));
        Estimate gain = new Estimate(5, mean, halfWidth, halfWidth);

        assertThat(new Tried(finding, proposal, gain, Effect.NOTHING, "").isUncertain())
                .isEqualTo(isUncertain);
    }
}
