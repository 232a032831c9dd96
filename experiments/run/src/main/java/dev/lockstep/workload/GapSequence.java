package dev.lockstep.workload;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Mix;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.apache.commons.math3.distribution.NormalDistribution;

/**
 * One renewal process with the {@link OpenLoop#gaps}, whose arrivals go to the clients in turn. With a process for each
 * client, the sum would approach a Poisson process, whatever the distribution (the Palm-Khintchine theorem).
 */
final class GapSequence {

    private static final long GAP = ContentHash.hash("workload shared gap");
    /** Allows for a rate that was rounded. */
    private static final double RATE_TOLERANCE = 0.01;

    private final Distribution gapNanos;
    private final double meanNanos;
    private final long seed;
    /** For each client, the intervals that were generated but not yet taken. */
    private final List<Queue<Double>> intervals = new ArrayList<>();

    private final double[] lastArrival;
    private double position;
    private long index;

    GapSequence(DurationDistribution gaps, int clients, long seed) {
        this.gapNanos = gaps.nanos();
        this.meanNanos = meanNanos(gaps);
        this.seed = seed;
        this.lastArrival = new double[clients];
        for (int client = 0; client < clients; client++) {
            intervals.add(new ArrayDeque<>(1));
        }
    }

    /**
     * Returns the interval until a client's next arrival, in units of its mean. Clients may call from different threads;
     * the order of their calls does not affect the results.
     */
    synchronized double next(int client) {
        while (intervals.get(client).isEmpty()) {
            int turn = (int) (index % lastArrival.length);
            position += Math.max(0, gapNanos.sample(Mix.key(seed, GAP, 0, index++, 0))) / meanNanos;
            intervals.get(turn).add((position - lastArrival[turn]) / lastArrival.length);
            lastArrival[turn] = position;
        }
        return intervals.get(client).remove();
    }

    static void requireMean(DurationDistribution gaps) {
        double mean = meanNanos(gaps);
        if (!Double.isFinite(mean)) {
            throw new IllegalArgumentException("gaps must have a finite mean; a Pareto shape must be above 1");
        } else if (mean <= 0) {
            throw new IllegalArgumentException("gaps must have a positive mean");
        }
    }

    /** Returns a note unless the gaps already have the mean that the rate requires. */
    static Optional<String> scalingNote(DurationDistribution gaps, double perSecond) {
        double unscaled = NANOS_PER_SECOND / meanNanos(gaps);
        String rate = BigDecimal.valueOf(unscaled)
                .round(new MathContext(3))
                .stripTrailingZeros()
                .toPlainString();
        return Math.abs(perSecond / unscaled - 1) <= RATE_TOLERANCE
                ? Optional.empty()
                : Optional.of("the workload's gaps are scaled to its rate; as written, they give " + rate + " op/s");
    }

    /** Returns the mean, with negative samples counted as zero. */
    private static double meanNanos(DurationDistribution gaps) {
        if (gaps instanceof DurationDistribution.Mixture mixture) {
            double sum = 0;
            double weights = 0;
            for (DurationDistribution.Mixture.Part part : mixture.parts()) {
                sum += part.weight() * meanNanos(part.of());
                weights += part.weight();
            }
            return sum / weights;
        }
        double mean = gaps.nanos().mean();
        if (gaps instanceof DurationDistribution.Normal normal
                && !normal.standardDeviation().isZero()) {
            double deviation = (double) normal.standardDeviation().toNanos();
            NormalDistribution standard = new NormalDistribution();
            return mean * standard.cumulativeProbability(mean / deviation)
                    + deviation * standard.density(mean / deviation);
        }
        return mean;
    }
}
