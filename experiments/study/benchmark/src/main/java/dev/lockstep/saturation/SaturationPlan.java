package dev.lockstep.saturation;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.groups.GroupedProtocol;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.SpreadMeasure;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of a search for the highest offered load at which a scenario meets its bounds.
 *
 * @param scenario the scenario; its workload must be an open loop with a constant rate, at which the search starts
 * @param seeds the seeds, each of which yields its own saturation rate
 * @param bounds the thresholds that a run must meet, in the syntax of {@link Thresholds#parse}; at least one
 * @param precision the maximum relative gap between the last passing and the first failing rate
 * @param mostRate the upper limit of the search in operations per second, at most 1e9
 */
public record SaturationPlan(Scenario scenario, Seeds seeds, List<String> bounds, double precision, double mostRate) {

    /** The default success bound, which requires nearly all requests to succeed, apart from those in flight. */
    public static final String MOST_SUCCEED = "succeeded>=95%";

    /** The reason why a plan with a {@link #missingDeliveryBound} is rejected. */
    @Internal
    public static final String NEEDS_DELIVERY_BOUND =
            "the capacity of an overlay needs a threshold on delivery, because a request succeeds as soon as one node accepts it";

    /** The default of {@link #seeds}. */
    @Internal
    public static final Seeds DEFAULT_SEEDS = Seeds.upTo(5);

    /** The default of {@link #precision}. */
    @Internal
    public static final double DEFAULT_PRECISION = 0.02;

    /** The default of {@link #mostRate}. */
    @Internal
    public static final int DEFAULT_MAX_RATE = 1_000_000;

    /** The lower limit of the search, as a fraction of the starting rate. */
    private static final double MIN_RATE_FRACTION = 1.0 / 4_096;

    /**
     * Validates the plan.
     *
     * @throws InvalidInputException if a value is out of range, a bound is invalid, or the workload is not a
     *     constant-rate open loop
     */
    public SaturationPlan {
        bounds = List.copyOf(bounds);
        if (bounds.isEmpty()) {
            throw new InvalidInputException(
                    "bounds must not be empty: the search needs a threshold that defines saturation");
        }
        Thresholds.parse(bounds, MetricRegistry.of(scenario));
        requireNoAdaptiveLoad(scenario);
        double rate = steadyRate(scenario);
        if (!(mostRate >= rate && mostRate <= 1e9)) {
            throw new InvalidInputException("most=" + mostRate + " must be between the rate of the scenario, " + rate
                    + ", and 1e9 operations per second");
        }
        new RateLattice(rate, precision);
        // Each seed needs at least one passing and one failing run.
        seeds.requireRoom(2);
    }

    /**
     * Returns the given bounds, plus {@link #MOST_SUCCEED} unless one of them already constrains successes or failures.
     */
    public static List<String> withSuccess(List<String> bounds) {
        boolean isSuccessBound =
                bounds.stream().anyMatch(bound -> bound.strip().matches("(succeeded|failed|operations\\w+)\\W.*"));
        List<String> all = new ArrayList<>(bounds);
        if (!isSuccessBound) {
            all.add(MOST_SUCCEED);
        }
        return all;
    }

    /**
     * Returns a bound that the search of an overlay needs, unless it has one on the reach or time of its items. Requests succeed far above
     * the rate at which items can spread, so the search would raise the load while the backlog fills the heap.
     */
    @Internal
    public Optional<String> missingDeliveryBound() {
        List<Metric> own = scenario.deployment().protocol().metrics();
        List<String> bounded = thresholds().metrics();
        // SWIM lists the metrics of user events even if they are disabled
        boolean hasItems = scenario.deployment().measures().stream()
                .flatMap(measure -> GroupedProtocol.spreadsOf(measure).stream())
                .anyMatch(SpreadMeasure::tracksDeliveries);
        if (!hasItems
                || !MetricRegistry.of(scenario).onlyAcceptsItems()
                || own.stream()
                        .filter(SaturationPlan::showsBacklog)
                        .map(Metric::name)
                        .anyMatch(bounded::contains)) {
            return Optional.empty();
        }
        return own.stream().filter(Metric::isReach).findFirst().map(reach -> switch (reach.name()) {
            // rumors miss some nodes at any load
            case "deliveryRatio" -> "deliveryRatio>=0.5";
            default -> reach.name() + (reach.direction() == Metric.Direction.LOWER ? "<=0.01" : ">=0.99");
        });
    }

    private static boolean showsBacklog(Metric metric) {
        return metric.isReach() || metric.unit() == Metric.Unit.SECONDS;
    }

    /** Returns the scenario with the given offered load and duration. */
    Scenario at(double rate, Duration length) {
        OpenLoop loop = (OpenLoop) scenario.workload();
        ScenarioEditor loaded = scenario.edit().workload(loop.withRate(Rate.steady(rate)));
        return (length.equals(scenario.duration()) ? loaded : loaded.duration(length)).build();
    }

    /** Returns the bounds as new thresholds. */
    @Internal
    public Thresholds thresholds() {
        return Thresholds.parse(bounds, MetricRegistry.of(scenario));
    }

    SampleSize sampleSize() {
        return new SampleSize(scenario, precision);
    }

    /** Returns the step of the search range that is closest to the given one. */
    int clamp(int step) {
        return Math.max(firstStep(), Math.min(lastStep(), step));
    }

    RateLattice lattice() {
        return new RateLattice(steadyRate(scenario), precision);
    }

    /** Returns the lowest step of the search range. */
    int firstStep() {
        return lattice().near(0, MIN_RATE_FRACTION);
    }

    /** Returns the highest step of the search range. */
    int lastStep() {
        return lattice().atLeast(mostRate);
    }

    private static void requireNoAdaptiveLoad(Scenario scenario) {
        List<ControllerConfig> controllers = scenario.controllers();
        if (controllers != null && controllers.stream().anyMatch(ControllerConfig.AdaptiveLoad.class::isInstance)) {
            throw new InvalidInputException(
                    "controllers must not contain adaptiveLoad: the search sets the offered load of each run");
        }
    }

    private static double steadyRate(Scenario scenario) {
        if (!(scenario.workload() instanceof OpenLoop loop)) {
            throw new InvalidInputException(
                    "workload must be an openLoop, such as --set \"workload={openLoop: {rate: 100}}\": "
                            + whyNotSearched(scenario.workload()));
        }
        if (!(loop.rate() instanceof Rate.Steady steady)) {
            throw new InvalidInputException(
                    "workload.openLoop.rate must be a number, such as 100: the search changes it from run to run");
        }
        return steady.perSecond();
    }

    private static String whyNotSearched(Workload workload) {
        if (workload instanceof Trace) {
            return "a trace has no single rate. To find its headroom, run lockstep sweep with --set workload.trace.speed=1,2,4,8";
        }
        return workload instanceof ClosedLoop
                ? "closed-loop clients slow down with the system, so the offered load never exceeds its capacity"
                : "the search changes one steady rate from run to run";
    }
}
