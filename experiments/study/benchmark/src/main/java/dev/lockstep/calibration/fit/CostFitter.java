package dev.lockstep.calibration.fit;

import dev.lockstep.calibration.CalibrationFailedException;
import dev.lockstep.calibration.Rounded;
import dev.lockstep.calibration.fit.FitResult.ParameterRange;
import dev.lockstep.calibration.fit.FitResult.Point;
import dev.lockstep.calibration.fit.FitResult.Range;
import dev.lockstep.calibration.fit.FitResult.Unmeasured;
import dev.lockstep.calibration.input.BenchmarkPoint;
import dev.lockstep.calibration.input.BenchmarkPoint.Target;
import dev.lockstep.calibration.input.Measurements;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fits that match benchmark results equally well, and assesses them. The result depends only on the input.
 *
 * <p>Several arithmetic {@link Estimates} lead to several fits. Where the points do not determine a parameter, a small
 * penalty keeps it near its estimate. The central fit counts as the best, unless another is clearly closer to the points.
 */
public final class CostFitter {

    /** Fits are equally good if their errors differ by less than this factor plus the noise of a benchmark. */
    private static final double EQUAL_FACTOR = 1.15;

    private static final double NOISE = 0.03;

    /** Values within this factor count as the same. */
    private static final double AGREEMENT = 1.25;

    private static final double MIN_INFLUENCE = 0.1;

    /** The operations that the long runs of a list of points share. */
    private static final int LONG_OPERATIONS = 240_000;

    /** About the events of those runs, at a dozen for each operation. Only the time left depends on it. */
    private static final long LONG_EVENTS = 12L * LONG_OPERATIONS;

    private final Scenario base;
    private final FitProgress progress;
    private final BenchmarkScenarios scenarios;
    private final FitInput input;
    private final BenchmarkRuns runs;
    private final FitSearch search;

    private CostFitter(Scenario base, Measurements measurements, ConsoleProgress line, BooleanSupplier isCancelled) {
        this.base = base;
        progress = new FitProgress(line);
        scenarios = new BenchmarkScenarios(base);
        input = new FitInput(base, scenarios, measurements);
        runs = new BenchmarkRuns(scenarios, ProgressListener.cancellingWhen(isCancelled), progress::ran);
        search = new FitSearch(input, scenarios, runs);
    }

    /**
     * Fits the costs of a scenario's protocol.
     *
     * @param progress receives the runs and steps; the caller keeps it ticking
     * @throws InvalidInputException if there are too few points, or the scenario cannot simulate one
     * @throws CalibrationFailedException if a check fails
     * @throws CancellationException once {@code isCancelled} holds
     */
    public static FitResult fit(
            Scenario base, Measurements measurements, ConsoleProgress progress, BooleanSupplier isCancelled) {
        return new CostFitter(base, measurements, progress, isCancelled).execute();
    }

    /** Returns the preset of a scenario, or else its protocol. */
    public static String systemOf(Scenario scenario) {
        return scenario.preset().orElse(scenario.protocol());
    }

    private FitResult execute() {
        // the central fit, the alternatives and their refinement; the long runs before and after them
        progress.plan((Assumption.ALTERNATIVES.size() + 2) * search.expectedEvents() + 2 * LONG_EVENTS);
        progress.begin("fitting " + input.fitted.size() + " points", search.expectedEvents());
        Fit first = search.fromEstimates(Assumption.CENTRAL);
        progress.begin("checking the fit in longer runs", LONG_EVENTS);
        // many clients with large values are too slow to run twice
        List<BenchmarkPoint> cheap = input.fitted.stream()
                .filter(point -> !Benchmark.of(point).isConcurrent()
                        || !Benchmark.of(point).hasLargeValues())
                .toList();
        List<String> problems = verify(cheap, first);
        List<Fit> fits = equallyGood(search.from(first, Assumption.CENTRAL));
        Fit best = fits.get(0);
        progress.begin("estimating the errors", LONG_EVENTS);
        boolean isVerified = cheap.equals(input.fitted) && best.parameters().equals(first.parameters());
        List<String> doubts = new ArrayList<>(isVerified ? problems : verify(input.fitted, best));
        if (!best.saturatesCpu()) {
            doubts.add(
                    "no point shows the limit of the CPU, so capacity is a guess and may be outside the range; measure with more clients");
        }
        fits.subList(1, fits.size()).removeIf(fit -> !passesChecks(fit, best, doubts));
        List<String> warnings = new ArrayList<>(input.warnings);
        warnings.addAll(doubts);
        List<Point> fitted =
                input.fitted.stream().map(point -> compare(point, fits)).toList();
        List<Unmeasured> unmeasured = unmeasured(fits);
        FittedCosts model = model(fits, fitted, unmeasured, doubts);
        // last, so that held-out points cannot affect the model
        warnings.addAll(verify(input.heldOut, best));
        return new FitResult(
                model,
                fitted.stream().anyMatch(point -> point.error() > FitResult.POOR_ERROR),
                scenarios.fitted().stream()
                        .map(parameter -> rangeOf(parameter, fits))
                        .toList(),
                fitted,
                input.heldOut.stream().map(point -> compare(point, fits)).toList(),
                unmeasured,
                List.copyOf(warnings));
    }

    /** Corrects the search with a long run of each point, and returns the problems of those runs. */
    private List<String> verify(List<BenchmarkPoint> points, Fit fit) {
        List<String> problems = new ArrayList<>();
        List<Benchmark> benchmarks =
                points.stream().map(Benchmark::of).distinct().toList();
        for (Benchmark benchmark : benchmarks) {
            BenchmarkRuns.Verified run = runs.verify(benchmark, fit.parameters(), LONG_OPERATIONS / benchmarks.size());
            search.correct(benchmark, fit.parameters(), run.throughput());
            run.problems()
                    .forEach(problem -> problems.add("in the simulation of " + benchmark.description() + ", " + problem
                            + "; do not rely on the model at this load"));
        }
        return problems;
    }

    /**
     * Checks an alternative at the point with the longest queues, where elections are most likely. One that breaks the
     * protocol there does not describe the measured cluster.
     */
    private boolean passesChecks(Fit fit, Fit best, List<String> warnings) {
        Benchmark slowest = Benchmark.of(Collections.max(input.fitted, Comparator.comparingDouble(Estimates::cycle)));
        String context = "in the simulation of " + slowest.description() + " by a fit with "
                + differences(fit, best).get(0) + ", ";
        try {
            runs.verify(slowest, fit.parameters(), 0).problems().forEach(problem -> warnings.add(context + problem));
            return true;
        } catch (CalibrationFailedException e) {
            warnings.add(context + "A CHECK FAILED, so that fit is left out: " + e.getMessage());
            return false;
        }
    }

    /** Returns distinct fits, the best first. That is the central one, unless another is clearly better. */
    private List<Fit> equallyGood(Fit central) {
        List<Assumption> assumptions = new ArrayList<>(Assumption.ALTERNATIVES);
        if (!central.saturatesCpu()) {
            assumptions.add(Assumption.SPARE_CPU);
            progress.plan(search.expectedEvents());
        }
        List<Fit> all = new ArrayList<>(List.of(central));
        for (Assumption assumption : assumptions) {
            progress.begin("fitting alternative " + all.size() + " of " + assumptions.size(), search.expectedEvents());
            all.add(search.fromEstimates(assumption));
        }
        Fit closest = Collections.min(all, Comparator.comparingDouble(Fit::error));
        double tolerated = EQUAL_FACTOR * closest.error() + NOISE;
        progress.begin("refining the alternatives", search.expectedEvents());
        // the points may rule out an assumption's bottleneck, and still leave its other parts open
        all.replaceAll(fit -> fit.error() <= tolerated ? fit : search.from(closest, fit.assumption()));
        List<Fit> distinct = new ArrayList<>(List.of(all.get(0).error() <= tolerated ? all.get(0) : closest));
        for (Fit fit : all) {
            if (fit.error() <= tolerated
                    && distinct.stream()
                            .noneMatch(other -> differences(fit, other).isEmpty())) {
                distinct.add(fit);
            }
        }
        return distinct;
    }

    /** Returns phrases such as "higher apply": increases first, and among them the costs per request. */
    private List<String> differences(Fit fit, Fit reference) {
        ToDoubleFunction<Parameter> ratio = parameter ->
                fit.parameters().get(parameter) / reference.parameters().get(parameter);
        return scenarios.fitted().stream()
                .filter(parameter -> factor(ratio.applyAsDouble(parameter)) > AGREEMENT)
                .sorted(Comparator.comparing((Parameter parameter) -> ratio.applyAsDouble(parameter) < 1)
                        .thenComparing(parameter -> !parameter.isCpuPerRequest()))
                .map(parameter -> (ratio.applyAsDouble(parameter) > 1 ? "higher " : "lower ") + parameter.label)
                .toList();
    }

    private Point compare(BenchmarkPoint point, List<Fit> fits) {
        Benchmark benchmark = Benchmark.of(point);
        Range simulated = predict(benchmark, fits);
        double ratio = simulated.best() / point.throughput();
        Double leftOut = point.isHeldOut() || point.isLowerBound()
                ? null
                : factor(search.predictWithout(benchmark, fits.get(0)) / point.throughput());
        return new Point(
                point.source(),
                benchmark,
                point.throughput(),
                point.isLowerBound(),
                simulated,
                factor(point.isLowerBound() ? Math.min(1, ratio) : ratio),
                leftOut);
    }

    private Range predict(Benchmark benchmark, List<Fit> fits) {
        return Range.of(fits, parameters -> search.throughput(benchmark, parameters));
    }

    private static ParameterRange rangeOf(Parameter parameter, List<Fit> fits) {
        Range nanos = Range.of(fits, parameters -> Rounded.number(parameters.get(parameter)));
        return new ParameterRange(
                parameter.label,
                nanos,
                nanos.spread() <= AGREEMENT && fits.get(0).influence(parameter::equals) >= MIN_INFLUENCE);
    }

    private List<Unmeasured> unmeasured(List<Fit> fits) {
        int largest =
                input.fitted.stream().mapToInt(BenchmarkPoint::members).max().orElseThrow();
        // a single member reveals nothing about replication
        return Benchmark.informative(largest == 1 ? 3 : largest).stream()
                .filter(benchmark -> scenarios.attachesClients() || benchmark.target() == Target.LEADER)
                .filter(benchmark -> input.fitted.stream()
                        .noneMatch(point ->
                                !point.isLowerBound() && Benchmark.of(point).equals(benchmark)))
                .filter(benchmark -> scenarios.obstacle(benchmark).isEmpty())
                .map(benchmark -> new Unmeasured(benchmark, predict(benchmark, fits)))
                .filter(open -> open.simulated().spread() > AGREEMENT)
                .sorted(Comparator.comparingDouble(open -> -open.simulated().spread()))
                .toList();
    }

    /** Names a benchmark for each kind of load, since reads, for example, do not narrow the range of writes. */
    private static @Nullable String nextMeasurement(List<Unmeasured> widestFirst) {
        Map<String, String> byLoad = new LinkedHashMap<>();
        for (Unmeasured open : widestFirst) {
            Benchmark benchmark = open.benchmark();
            String load = benchmark.hasLargeValues() ? "large values" : benchmark.writes() ? "writes" : "reads";
            byLoad.putIfAbsent(load, benchmark.description() + " (for " + load + ")");
        }
        return byLoad.isEmpty() ? null : String.join(" or ", byLoad.values());
    }

    private FittedCosts model(List<Fit> fits, List<Point> fitted, List<Unmeasured> unmeasured, List<String> doubts) {
        Map<String, FittedCosts.Alternative> alternatives = new LinkedHashMap<>();
        for (Fit fit : fits.subList(1, fits.size())) {
            String difference = differences(fit, fits.get(0)).get(0);
            String label =
                    alternatives.containsKey(difference) ? difference + " " + (alternatives.size() + 1) : difference;
            Parameters other = fit.parameters();
            alternatives.put(
                    label,
                    new FittedCosts.Alternative(
                            label, scenarios.costs(other), scenarios.disk(other), scenarios.topology(other)));
        }
        double[] errors = fitted.stream()
                .map(Point::leaveOneOutError)
                .filter(Objects::nonNull)
                .mapToDouble(Double::doubleValue)
                .toArray();
        Parameters best = fits.get(0).parameters();
        return new FittedCosts(
                systemOf(base),
                RuntimeRevision.LATEST,
                scenarios.costs(best),
                scenarios.disk(best),
                scenarios.topology(best),
                base.network().bandwidth(),
                List.copyOf(alternatives.values()),
                Rounded.number(StatUtils.percentile(errors, 50)),
                Rounded.number(StatUtils.max(errors)),
                nextMeasurement(unmeasured),
                storedWarnings(fitted, doubts),
                input.sizes);
    }

    private static List<String> storedWarnings(List<Point> fitted, List<String> doubts) {
        List<String> warnings = new ArrayList<>();
        Point worst = Collections.max(fitted, Comparator.comparingDouble(Point::error));
        if (worst.error() > FitResult.POOR_ERROR) {
            warnings.add("POOR FIT: the costs miss the measured throughput of "
                    + worst.benchmark().description() + " by a factor of " + Rounded.number(worst.error())
                    + "; results may be as far off");
        }
        doubts.forEach(doubt -> warnings.add("calibrate warned: " + doubt));
        return warnings;
    }

    private static double factor(double ratio) {
        return Math.max(ratio, 1 / ratio);
    }
}
