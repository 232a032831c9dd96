package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.input.BenchmarkPoint;
import java.util.HashMap;
import java.util.Map;

/** Alternates between solving a {@link FitProblem} and simulating its solution, which corrects the next step. */
final class FitSearch {

    private static final int MAX_STEPS = 12;
    private static final int MIN_STEPS = 2;

    /** Limits the effort of one search for a large table. */
    private static final long MAX_EVENTS = 2_500_000;

    /** About what a search simulates for each point, as measured with etcd's benchmarks. */
    private static final long EVENTS_PER_POINT = 120_000;

    /** A step must promise to reduce the objective by this fraction, and by the square of an error of 1.5 %. */
    private static final double MIN_RELATIVE_GAIN = 0.03;

    private static final double MIN_GAIN = 0.015 * 0.015;

    /** Below this error, new responses cannot help much. */
    private static final double SMALL_ERROR = 0.03;

    private static final double FIRST_DAMPING = 0.05;

    /** A parameter with at most this fraction of the latency is not worth a simulation. */
    private static final double NEGLIGIBLE = 0.03;

    private final FitInput input;
    private final BenchmarkScenarios scenarios;
    private final BenchmarkRuns runs;
    private final Map<Benchmark, Double> corrections = new HashMap<>();

    FitSearch(FitInput input, BenchmarkScenarios scenarios, BenchmarkRuns runs) {
        this.input = input;
        this.scenarios = scenarios;
        this.runs = runs;
    }

    /** Scales all later short runs of a benchmark to match a long one, which includes rare work such as snapshots. */
    void correct(Benchmark benchmark, Parameters parameters, double longThroughput) {
        corrections.put(benchmark, longThroughput / runs.throughput(benchmark, parameters));
    }

    double throughput(Benchmark benchmark, Parameters parameters) {
        return corrections.getOrDefault(benchmark, 1.0) * runs.throughput(benchmark, parameters);
    }

    /** Estimates the events of one search. */
    long expectedEvents() {
        return Math.min(MAX_EVENTS, EVENTS_PER_POINT * input.fitted.size());
    }

    /** Searches from the arithmetic estimates. */
    Fit fromEstimates(Assumption assumption) {
        long eventLimit = runs.events() + MAX_EVENTS;
        Parameters estimates = new FitProblem(assumption, input.fitted, input.floors).estimates();
        return improve(withNewResponses(assumption, estimates), eventLimit);
    }

    /** Searches from another fit. */
    Fit from(Fit other, Assumption assumption) {
        return improve(
                simulated(new Fit(assumption, other.parameters(), other.residuals()), other.parameters()),
                runs.events() + MAX_EVENTS / 2);
    }

    /** Returns the throughput that the other points predict for a benchmark. They also provide the estimates. */
    double predictWithout(Benchmark benchmark, Fit fit) {
        Fit rest = fit.without(benchmark);
        return throughput(benchmark, new FitProblem(fit.assumption(), rest.points(), input.floors).solve(rest, 0));
    }

    private Fit improve(Fit start, long eventLimit) {
        FitProblem problem = new FitProblem(start.assumption(), input.fitted, input.floors);
        Fit fit = start;
        boolean hasMoved = false;
        double damping = FIRST_DAMPING;
        for (int step = 0; step < MAX_STEPS && (step < MIN_STEPS || runs.events() < eventLimit); step++) {
            Parameters proposed = problem.solve(fit, damping);
            double objective = problem.objective(fit);
            boolean isPromising = objective - problem.objective(fit.extrapolated(proposed))
                    > MIN_GAIN + MIN_RELATIVE_GAIN * objective;
            Fit next = isPromising ? simulated(fit, proposed) : fit;
            if (problem.objective(next) < objective) {
                fit = next;
                hasMoved = true;
            } else if (hasMoved && fit.error() > SMALL_ERROR && runs.events() < eventLimit) {
                fit = withNewResponses(fit.assumption(), fit.parameters());
                hasMoved = false;
            } else if (isPromising) {
                damping *= 4;
            } else {
                break;
            }
        }
        return fit;
    }

    private Fit withNewResponses(Assumption assumption, Parameters parameters) {
        return new Fit(
                assumption,
                parameters,
                input.fitted.stream()
                        .map(point -> residual(point, parameters, response(Benchmark.of(point), parameters)))
                        .toList());
    }

    private Response response(Benchmark benchmark, Parameters origin) {
        double negligibleNanos = NEGLIGIBLE * 1e9 * benchmark.clients() / runs.throughput(benchmark, origin);
        return Response.at(
                origin,
                parameter -> scenarios.fitted().contains(parameter)
                        && scenarios.mayAffect(parameter, benchmark)
                        && parameter.maxCount(benchmark) * origin.get(parameter) > negligibleNanos,
                parameters -> runs.throughput(benchmark, parameters));
    }

    private Fit simulated(Fit near, Parameters parameters) {
        return new Fit(
                near.assumption(),
                parameters,
                near.residuals().stream()
                        .map(old -> residual(old.point(), parameters, old.response()))
                        .toList());
    }

    private Fit.Residual residual(BenchmarkPoint point, Parameters parameters, Response response) {
        return new Fit.Residual(
                point, StrictMath.log(throughput(Benchmark.of(point), parameters) / point.throughput()), response);
    }
}
