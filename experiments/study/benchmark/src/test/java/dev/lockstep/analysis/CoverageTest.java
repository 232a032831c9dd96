package dev.lockstep.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Interval;
import dev.lockstep.sweep.QuantileEstimate;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.math3.distribution.GammaDistribution;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.distribution.RealDistribution;
import org.apache.commons.math3.random.Well19937c;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.apache.commons.math3.util.ResizableDoubleArray;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** 95 % intervals cover what is true in 95 % of the cases, as far as can be seen where the truth is known. */
class CoverageTest {

    private static final double MEAN = 40;
    private static final double DEVIATION = 10;
    /** The tolerance of 2 points is 5.8 standard errors: one of 48 exact intervals misses it with a probability below 0.001 %. */
    private static final int MANY = 4_000;

    @Tag("ci")
    @Test
    void intervalsCoverTheTruthInAFewHundredSamples() {
        assertThat(coverage(normal(), 40, 300))
                .hasSize(4)
                .allSatisfy((kind, share) -> assertThat(share).as(kind).isBetween(0.91, 0.98));
    }

    @Test
    void whoStopsAtEachNarrowIntervalCoversTheTruthTooSeldom() {
        RealDistribution values = normal();
        double wanted = 1.96 * DEVIATION / Math.sqrt(40);
        int covered = 0;
        for (int repetition = 0; repetition < 2_000; repetition++) {
            SummaryStatistics sample = new SummaryStatistics();
            sample.addValue(values.sample());
            do {
                sample.addValue(values.sample());
            } while (Estimate.of(sample).halfWidth() > wanted);
            covered += isWithin(
                            Estimate.of(sample).low(), MEAN, Estimate.of(sample).high())
                    ? 1
                    : 0;
        }
        assertThat(covered / 2_000.0).isLessThan(0.92);
    }

    @Tag("validation")
    @ParameterizedTest
    @ValueSource(ints = {20, 50, 100})
    void intervalsCoverTheTruthInSamplesOfAnySize(int runs) {
        assertCovered(coverage(normal(), runs, MANY));
        assertCovered(coverage(skewed(), runs, MANY));
    }

    /** How many runs it takes is up to the runs: about as many as given here, which is less than at the first look, or more. */
    @Tag("validation")
    @ParameterizedTest
    @ValueSource(ints = {20, 40, 80})
    void intervalsCoverTheTruthWhereTheyAreNarrowEnoughToStop(int runs) {
        double wanted = 1.96 * DEVIATION / Math.sqrt(runs);
        assertCovered(coverageUntil(normal(), wanted, MANY));
        assertCovered(coverageUntil(skewed(), wanted, MANY));
    }

    private static void assertCovered(Map<String, Double> coverage) {
        assertThat(coverage)
                .allSatisfy((kind, share) -> assertThat(share).as(kind).isBetween(0.93, 0.97));
    }

    private static Map<String, Double> coverage(RealDistribution values, int runs, int repetitions) {
        Map<String, Double> covered = new LinkedHashMap<>();
        for (int repetition = 0; repetition < repetitions; repetition++) {
            count(values.sample(runs), values, repetitions, covered);
        }
        return covered;
    }

    private static Map<String, Double> coverageUntil(RealDistribution values, double wanted, int repetitions) {
        Map<String, Double> covered = new LinkedHashMap<>();
        for (int repetition = 0; repetition < repetitions; repetition++) {
            SequentialInterval rule = new SequentialInterval(wanted / MEAN, true);
            ResizableDoubleArray sample = new ResizableDoubleArray();
            do {
                sample.addElement(values.sample());
            } while (!rule.addAndTest(sample.getElement(sample.getNumElements() - 1)));
            count(sample.getElements(), values, repetitions, covered);
        }
        return covered;
    }

    /** Adds the share that one sample is of all, for each interval that covers the truth. */
    private static void count(double[] sample, RealDistribution values, int samples, Map<String, Double> covered) {
        SummaryStatistics sum = new SummaryStatistics();
        Arrays.stream(sample).forEach(sum::addValue);
        Estimate student = Estimate.of(sum);
        add("Student", new Interval(student.low(), student.high()), MEAN, samples, covered);
        add("BCa", Bootstrap.ofMean(sample), MEAN, samples, covered);
        for (double share : new double[] {0.5, 0.8}) {
            double truth = values.inverseCumulativeProbability(share);
            add("quantile " + share, QuantileEstimate.of(sample, share).interval(), truth, samples, covered);
        }
    }

    private static void add(String kind, Interval interval, double truth, int samples, Map<String, Double> covered) {
        covered.merge(kind, isWithin(interval.low(), truth, interval.high()) ? 1.0 / samples : 0, Double::sum);
    }

    private static boolean isWithin(double low, double value, double high) {
        return low <= value && value <= high;
    }

    private static RealDistribution normal() {
        return new NormalDistribution(new Well19937c(19), MEAN, DEVIATION);
    }

    /** The same mean and deviation with a skewness of 0.5. */
    private static RealDistribution skewed() {
        return new GammaDistribution(new Well19937c(19), 16, 2.5);
    }
}
