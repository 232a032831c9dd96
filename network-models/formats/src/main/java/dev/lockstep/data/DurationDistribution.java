package dev.lockstep.data;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Shifted;
import java.time.Duration;
import java.util.List;

/**
 * A serializable distribution of durations. In YAML and JSON it is an object with a single field, such as {@code
 * {uniform: {min: 5ms, max: 10ms}}}, or a plain duration if it is constant. Use {@link #nanos()} to sample it.
 */
public sealed interface DurationDistribution {

    /** The constant zero duration. */
    DurationDistribution ZERO = constant(Duration.ZERO);

    /** Returns the distribution to sample from, in nanoseconds. */
    Distribution nanos();

    /** Returns a constant distribution. */
    static DurationDistribution constant(Duration value) {
        return new Constant(value);
    }

    /** Returns a uniform distribution between {@code min} and {@code max}. */
    static DurationDistribution uniform(Duration min, Duration max) {
        return new Uniform(min, max);
    }

    /** Returns an exponential distribution with the given mean. */
    static DurationDistribution exponential(Duration mean) {
        return new Exponential(mean);
    }

    /** Returns a log-normal distribution with the given median and 90th percentile. */
    static DurationDistribution logNormal(Duration median, Duration p90) {
        return new LogNormal(median, p90);
    }

    /** A constant, non-negative duration, serialized as a plain duration. */
    @Shorthand(nameless = true)
    record Constant(Duration value) implements DurationDistribution {

        public Constant {
            Quantities.requireNotNegative("value", value);
        }

        @Override
        public Distribution nanos() {
            return Distribution.constant(Quantities.nanos(value));
        }

        @Override
        public String toString() {
            return DurationText.format(value);
        }
    }

    /** A uniform distribution between {@code min} and {@code max}. */
    record Uniform(Duration min, Duration max) implements DurationDistribution {

        /** Checks that {@code 0 <= min <= max}. */
        public Uniform {
            Quantities.requireNotNegative("min", min);
            Quantities.requireAtLeast("max", max, "min", min);
        }

        @Override
        public Distribution nanos() {
            return Distribution.uniform(Quantities.nanos(min), Quantities.nanos(max));
        }
    }

    /** An exponential distribution with a positive mean. It is memoryless, like the time between Poisson arrivals. */
    record Exponential(Duration mean) implements DurationDistribution {

        public Exponential {
            Quantities.requirePositive("mean", mean);
        }

        @Override
        public Distribution nanos() {
            return Distribution.exponential(Quantities.nanos(mean));
        }
    }

    /** A normal distribution. Negative samples are treated as zero wherever a duration is needed. */
    record Normal(Duration mean, Duration standardDeviation) implements DurationDistribution {

        /** Checks that neither parameter is negative. */
        public Normal {
            Quantities.requireNotNegative("mean", mean);
            Quantities.requireNotNegative("standardDeviation", standardDeviation);
        }

        @Override
        public Distribution nanos() {
            return Distribution.normal(Quantities.nanos(mean), Quantities.nanos(standardDeviation));
        }
    }

    /** A log-normal distribution, specified by its median and 90th percentile. */
    record LogNormal(Duration median, Duration p90) implements DurationDistribution {

        /** Checks that {@code 0 < median < p90}. */
        public LogNormal {
            Quantities.requirePositive("median", median);
            Quantities.requireAbove("p90", p90, "median", median);
        }

        @Override
        public Distribution nanos() {
            return Distribution.logNormalOfPercentiles(Quantities.nanos(median), Quantities.nanos(p90));
        }
    }

    /** A minimum plus a log-normal duration. The median and the 90th percentile include the minimum. */
    record ShiftedLogNormal(Duration min, Duration median, Duration p90) implements DurationDistribution {

        /** Checks that {@code 0 <= min < median < p90}. */
        public ShiftedLogNormal {
            Quantities.requireNotNegative("min", min);
            Quantities.requireAbove("median", median, "min", min);
            Quantities.requireAbove("p90", p90, "median", median);
        }

        @Override
        public Distribution nanos() {
            return new Shifted(Quantities.nanos(min), aboveMin().nanos());
        }

        /** Returns the distribution of the time above the minimum. */
        @Internal
        public LogNormal aboveMin() {
            return new LogNormal(median.minus(min), p90.minus(min));
        }
    }

    /** A Pareto distribution with minimum {@code scale} and survival function {@code (scale / x) ^ shape}. */
    record Pareto(Duration scale, double shape) implements DurationDistribution {

        /** Checks that both parameters are positive. */
        public Pareto {
            Quantities.requirePositive("scale", scale);
            Quantities.requirePositive("shape", shape);
        }

        @Override
        public Distribution nanos() {
            return Distribution.pareto(Quantities.nanos(scale), shape);
        }
    }

    /** A Weibull distribution with survival function {@code exp(-(x / scale) ^ shape)}. */
    record Weibull(Duration scale, double shape) implements DurationDistribution {

        /** Checks that both parameters are positive. */
        public Weibull {
            Quantities.requirePositive("scale", scale);
            Quantities.requirePositive("shape", shape);
        }

        @Override
        public Distribution nanos() {
            return Distribution.weibull(Quantities.nanos(scale), shape);
        }
    }

    /** A gamma distribution with mean {@code scale * shape}. */
    record Gamma(Duration scale, double shape) implements DurationDistribution {

        /** Checks that both parameters are positive. */
        public Gamma {
            Quantities.requirePositive("scale", scale);
            Quantities.requirePositive("shape", shape);
        }

        @Override
        public Distribution nanos() {
            return Distribution.gamma(Quantities.nanos(scale), shape);
        }
    }

    /** An empirical distribution in which each measured sample is equally likely. */
    record Empirical(List<Duration> samples) implements DurationDistribution {

        /** Checks that there is at least one sample and that none is negative. */
        public Empirical {
            samples = List.copyOf(samples);
            Quantities.requireNotEmpty("samples", samples);
            samples.forEach(sample -> Quantities.requireNotNegative("samples", sample));
        }

        @Override
        public Distribution nanos() {
            return Distribution.empirical(
                    samples.stream().mapToDouble(Quantities::nanos).toArray());
        }
    }

    /**
     * An empirical distribution given by points of its quantile function, with linear interpolation between them.
     * Probability mass outside the given range is assigned to the first or last value.
     */
    @Shorthand
    record Quantiles(List<Point> points) implements DurationDistribution {

        /** Checks that there is at least one point, that probabilities increase, and that values do not decrease. */
        public Quantiles {
            points = List.copyOf(points);
            Quantities.requireRising(
                    "quantiles",
                    points.stream().mapToDouble(Point::probability).toArray(),
                    points.stream()
                            .mapToDouble(point -> Quantities.nanos(point.value()))
                            .toArray());
        }

        @Override
        public Distribution nanos() {
            return Distribution.quantiles(
                    points.stream().mapToDouble(Point::probability).toArray(),
                    points.stream()
                            .mapToDouble(point -> Quantities.nanos(point.value()))
                            .toArray());
        }

        /** A quantile: the fraction {@code probability} of all samples is at most {@code value}. */
        public record Point(@Share double probability, Duration value) {

            /** Checks the probability, and that the value is not negative. */
            public Point {
                Quantities.requireProbability("probability", probability);
                Quantities.requireNotNegative("value", value);
            }
        }
    }

    /** A mixture distribution. Each component is selected with a probability proportional to its weight. */
    @Shorthand
    record Mixture(List<Part> parts) implements DurationDistribution {

        /** Checks that there is at least one component. */
        public Mixture {
            parts = List.copyOf(parts);
            Quantities.requireNotEmpty("mixture", parts);
        }

        @Override
        public Distribution nanos() {
            return Distribution.mixture(
                    parts.stream().mapToDouble(Part::weight).toArray(),
                    parts.stream().map(part -> part.of().nanos()).toArray(Distribution[]::new));
        }

        /**
         * A component of a mixture.
         *
         * @param weight the relative weight; positive
         */
        public record Part(double weight, DurationDistribution of) {

            public Part {
                Quantities.requirePositive("weight", weight);
            }
        }
    }
}
