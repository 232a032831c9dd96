package dev.lockstep.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.validation.Samples.Quantity;
import dev.lockstep.validation.Samples.Request;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Keeps the simulated half of the harness working. Starts no real program. */
class ComparisonTest {

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(Measurement.class)
    void everyQuantityOfTheSavedSamplesIsPredicted(Measurement measurement) throws Exception {
        Validate.Recording real = Validate.read(
                Path.of(ComparisonTest.class.getResource(measurement + ".json").toURI()));

        Samples predicted = new Prediction(measurement, real.setup(), null).simulate(1);

        assertThat(predicted.values().keySet())
                .isNotEmpty()
                .isEqualTo(real.samples().values().keySet());
    }

    @Test
    void aWriteTakesOneRoundTripOneRequestAndTheFsyncs() {
        Setup setup = new Setup(3, 40, 100, 1_000, false, "lan", 2);

        Samples predicted = new Prediction(Measurement.ETCD_WRITE, setup, new Machine(2_000, 3_000)).simulate(1);

        assertThat(Collections.min(predicted.of(Quantity.LATENCY))).isBetween(45.0, 48.5);
    }

    @Test
    void aWrongPredictionShowsItsErrorAndAMissingOneIsNotZero() {
        Samples real = new Samples();
        real.addLatencies(List.of(new Request(0, 80_000_000, true), new Request(0, 7_000_000_000L, false)));
        real.add(Quantity.FAILED_WRITES, 50);
        Samples predicted = new Samples();
        predicted.addLatencies(List.of(new Request(0, 160_000_000, true)));

        assertThat(Comparison.table(real, predicted).replaceAll(" +", " "))
                .contains("latency, ms 80 (80 to 80) 1 160 (160 to 160) 1 +100.0 %")
                .contains("operations that failed 1 (50.0 %) 2 0 (0.0 %) 1")
                .contains("failed writes 50 (50 to 50) 1 none 0");
    }
}
