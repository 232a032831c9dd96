package dev.lockstep.analysis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Interval;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.junit.jupiter.api.Test;

class BootstrapTest {

    @Test
    void anEvenSampleHasStudentsInterval() {
        double[] values = IntStream.range(0, 50).mapToDouble(i -> i).toArray();
        SummaryStatistics sample = new SummaryStatistics();
        Arrays.stream(values).forEach(sample::addValue);
        Estimate student = Estimate.of(sample);
        Interval interval = Bootstrap.ofMean(values);
        assertThat(interval.low()).isCloseTo(student.low(), within(0.3));
        assertThat(interval.high()).isCloseTo(student.high(), within(0.3));
    }

    @Test
    void theIntervalLeansToWhereTheSampleDoes() {
        Interval interval = Bootstrap.ofMean(new double[] {1, 1, 1, 1, 2, 2, 2, 3, 3, 4, 9, 19});
        double mean = 4;
        assertThat(interval.high() - mean).isGreaterThan(1.5 * (mean - interval.low()));
    }

    @Test
    void theSameSampleHasTheSameInterval() {
        double[] values = {5, 3, 8, 1, 9, 2, 7, 7, 6};
        assertThat(Bootstrap.ofMean(values)).isEqualTo(Bootstrap.ofMean(values.clone()));
    }

    @Test
    void valuesThatAreAllTheSameHaveAnIntervalOfWidthZero() {
        assertThat(Bootstrap.ofMean(new double[] {4, 4, 4, 4, 4, 4, 4, 4})).isEqualTo(new Interval(4, 4));
    }

    @Test
    void sevenValuesAreTooFew() {
        assertThat(Bootstrap.ofMean(new double[] {1, 2, 3, 4, 5, 6, 7})).isNull();
    }
}
