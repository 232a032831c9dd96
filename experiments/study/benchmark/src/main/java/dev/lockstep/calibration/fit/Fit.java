package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Parameters, and how well they match the points.
 *
 * @param residuals the fitted points, in input order
 */
record Fit(Assumption assumption, Parameters parameters, List<Residual> residuals) {

    private static final double SATURATED_INFLUENCE = 0.6;

    /**
     * The mismatch at one point.
     *
     * @param logRatio the logarithm of simulated over measured throughput
     * @param response how the point reacts to nearby parameters
     */
    record Residual(BenchmarkPoint point, double logRatio, Response response) {

        /** Exceeding a lower bound is no error. */
        double error() {
            return point.isLowerBound() ? Math.min(0, logRatio) : logRatio;
        }
    }

    double squaredError() {
        return residuals.stream()
                .mapToDouble(residual -> residual.error() * residual.error())
                .sum();
    }

    /** Returns the root mean square of the errors. */
    double error() {
        return Math.sqrt(squaredError() / residuals.size());
    }

    List<BenchmarkPoint> points() {
        return residuals.stream().map(Residual::point).toList();
    }

    /** Returns what the responses predict for other parameters. */
    Fit extrapolated(Parameters other) {
        return new Fit(
                assumption,
                other,
                residuals.stream()
                        .map(old -> new Residual(
                                old.point,
                                old.logRatio + StrictMath.log(old.response.time(parameters) / old.response.time(other)),
                                old.response))
                        .toList());
    }

    /** Returns whether the CPU limits some point with many clients. A single client cannot tell CPU time from delay. */
    boolean saturatesCpu() {
        return only(Benchmark::isConcurrent).influence(Parameter::isCpuPerRequest) >= SATURATED_INFLUENCE;
    }

    Fit without(Benchmark benchmark) {
        return only(other -> !other.equals(benchmark));
    }

    private Fit only(Predicate<Benchmark> isKept) {
        return new Fit(
                assumption,
                parameters,
                residuals.stream()
                        .filter(residual -> isKept.test(Benchmark.of(residual.point)))
                        .toList());
    }

    /** Returns the largest fraction that these parameters have in the time of a point, other than a lower bound. */
    double influence(Predicate<Parameter> selected) {
        return residuals.stream()
                .filter(residual -> !residual.point.isLowerBound())
                .mapToDouble(residual -> Stream.of(Parameter.values())
                        .filter(selected)
                        .mapToDouble(parameter -> residual.response.fraction(parameter, parameters))
                        .sum())
                .max()
                .orElse(0);
    }
}
