package dev.lockstep.results;

import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.QuantileEstimate;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The quantiles in a {@link Frame}, of samples that are not empty. */
final class Quantiles {
    private Quantiles() {}

    /** Returns the quantile of a sweep's summary, with the marks that a mean of the sample would have for its interval. */
    static Estimate ofSeeds(List<Measured> sample, double share) {
        return QuantileEstimate.of(sample, share)
                .estimate(sample.size(), MetricSample.of(sample).unreliable());
    }

    /** Returns the nearest rank, like the built-in percentiles. It has no interval, because requests are not independent. */
    static Estimate ofRequests(List<Measured> sample, double share) {
        int rank = BigDecimal.valueOf(share)
                .multiply(BigDecimal.valueOf(sample.size()))
                .setScale(0, RoundingMode.CEILING)
                .intValueExact();
        double value = atRank(sample, Measured::value, rank);
        boolean isBound = atRank(sample, Measured::highestPossible, rank) > value;
        return new Estimate(sample.size(), value, null, null).marked(isBound ? Estimate.Bound.LOWER : null, null);
    }

    private static double atRank(List<Measured> sample, ToDoubleFunction<Measured> number, int rank) {
        double[] values = sample.stream().mapToDouble(number).toArray();
        Arrays.sort(values);
        return values[rank - 1];
    }
}
