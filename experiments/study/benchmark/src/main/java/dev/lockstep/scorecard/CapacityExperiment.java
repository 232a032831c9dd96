package dev.lockstep.scorecard;

import com.google.common.primitives.Ints;
import dev.lockstep.data.Comparators;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.RunCost;
import dev.lockstep.sweep.Measured;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;

/**
 * Measures latency against load, and with it the peak throughput. Closed-loop clients multiply their operations in flight from
 * run to run until throughput stops growing. Unlike a search over open-loop rates, this never builds an unbounded backlog, and a
 * run needs only a few round trips, so its cost follows the operations in flight and not the throughput.
 *
 * <p>A step is saturated if the last fourfold increase of the operations in flight, such as from 256 to 1,024, raised the
 * throughput by less than 20 %. The search ends if a saturated step is within 5 % of the previous one, if three steps in a
 * row are saturated, or if the fourfold increase lowered the throughput by 5 % or more. In a large cluster, it skips its
 * first doubling.
 *
 * <p>A step ends before a protocol that replicates in the background has paid for its writes. Its throughput is therefore that of
 * a longer run, which repeats the best step for several of its periods, and lets the writes spread.
 */
final class CapacityExperiment {

    static final List<Criterion> SCALING = List.of(Criterion.THROUGHPUT, Criterion.LATENCY_P50, Criterion.MESSAGES);

    /**
     * Saturation is assessed over this multiple of the concurrency, because the gain from one doubling is too noisy.
     */
    private static final int SPAN = 4;
    /** Over {@link #SPAN}, the throughput of a saturated system grows by less than this factor. */
    private static final double GAIN = 1.2;

    /** Throughputs within this factor count as equal. */
    private static final double FLAT = 1.05;

    /** Keeps a noisy plateau from leading the search deep into overload. */
    private static final int MAX_SATURATED_STEPS = 3;
    /** A system that achieves this fraction of the ideal gain is far from saturation. */
    private static final double LINEAR = 0.85;

    /** Bounds the cost of a run. A fast protocol on a slow network can need more to saturate. */
    private static final int MAX_IN_FLIGHT = 20_000;

    /** The warm-up is this fraction of the measured rounds, and at least one and a half. */
    private static final double WARM_UP = 0.3;

    private static final int MIN_ROUNDS = 3;
    /**
     * The target number of measured operations. Runs with few operations in flight are cheap, so they measure more
     * rounds.
     */
    private static final int MEASURED_OPERATIONS = 18_000;
    /** The cap on measured rounds, because low concurrency also means no batching. */
    private static final int MAX_ROUNDS = 12;

    /** If less than this fraction of the expected operations completes, the round length was underestimated. */
    private static final double ENOUGH = 0.6;

    /** A run measures no more rounds than take this many events, unless that is below {@link #MIN_ROUNDS}. */
    private static final long MEASURED_EVENTS = 2_000_000;

    /** The time within which the clients of a large cluster connect. */
    private static final Duration BURST = Duration.ofMillis(1);

    /** Searches of the built-in protocols at 5 and 100 nodes serve 30,000 to 160,000 operations. */
    private static final double SEARCH_OPERATIONS = 6e4;

    /**
     * The replication in a search costs this multiple of the square root of one batch's cost, because dearer batches are
     * larger and fewer. At 5, 22 and 100 nodes, PBFT takes about 0.4, 3 and 10 million round trips.
     */
    private static final double REPLICATION = 1e5;

    /** Half of a typical peak throughput, for the seconds until a recovery. */
    private static final double LOADED_CRASH_OPERATIONS = 4e5;

    /** The periods for which a step is sustained. */
    private static final int PERIODS = 3;

    /** Bounds the time and memory of a run over several periods. */
    private static final double MAX_OPERATIONS = 8e6;

    /** What a replica that answers by itself typically serves in a second. */
    private static final double OPERATIONS_PER_REPLICA = 2e4;

    private static final long FIRST_GUESS_NANOS = 1_000_000;

    /**
     * The outcome of one run.
     *
     * @param inFlight the operations in flight, summed over all clients
     */
    record Step(int inFlight, double perSecond, double p50Millis, double p99Millis) {

        /** Returns the mean time per operation and slot, by Little's law. */
        long roundNanos() {
            return Math.max(1, Math.round(inFlight / perSecond * 1e9));
        }
    }

    private final ScorecardPlan plan;
    private final Trial trial;
    private final Scenario cluster;
    private Absence whyStopped = Absence.NO_SUCCESS;
    private boolean isLowerBound;
    /** The cost of a round in the previous run, or 0 before the first. */
    private long eventsPerRound;

    private CapacityExperiment(ScorecardPlan plan, Trial trial, Scenario cluster) {
        this.plan = plan;
        this.trial = trial;
        this.cluster = cluster;
    }

    /**
     * Measures the curve and the peak throughput of the contender's own cluster. The first seed also crashes the leader at
     * half of that peak, which costs more than any other run.
     */
    static void run(ScorecardPlan plan, Trial trial) {
        CapacityExperiment experiment = new CapacityExperiment(
                plan,
                trial,
                trial.scenario("load").clients(plan.saturatingClients()).build());
        trial.curve.addAll(experiment.rampUp(false));
        experiment.record(Criterion.THROUGHPUT, trial.curve);
        if (plan.crashesUnderLoad(trial.seed)) {
            Measured peak = trial.values.get(Criterion.THROUGHPUT);
            if (peak == null) {
                trial.put(Criterion.LOADED_RECOVERY, null, experiment.whyStopped);
            } else {
                LoadedCrashExperiment.run(plan, trial, peak.value());
            }
        }
    }

    /**
     * Measures latency and messages at another cluster size. Peak throughput is the most expensive measurement, so only
     * the first seed measures it, in coarser steps.
     */
    static void scale(ScorecardPlan plan, Trial trial, int nodes) {
        Scenario cluster;
        try {
            cluster = trial.scenario("nodes-" + nodes)
                    .nodes(nodes)
                    .clients(plan.saturatingClients())
                    .build();
        } catch (IllegalArgumentException rejected) {
            trial.omit(SCALING.stream().map(criterion -> criterion.at(nodes)).toList(), "n/a: size rejected");
            trial.notes.add(trial.contender.name() + " does not run on " + nodes + " nodes: " + rejected.getMessage());
            return;
        }
        if (trial.seed == plan.seeds().at(0)) {
            CapacityExperiment experiment = new CapacityExperiment(plan, trial, cluster);
            experiment.record(Criterion.THROUGHPUT.at(nodes), experiment.rampUp(true));
        }
        trial.averageOverPlacements(cluster, placed -> SteadyExperiment.scale(plan, placed, cluster));
    }

    /** Returns the rough {@link RunCost} of {@link #run}. */
    static double cost(ScorecardPlan plan, Contender contender, long seed) {
        Scenario own = contender.scenario();
        double search = searchCost(contender, own.nodes());
        return plan.crashesUnderLoad(seed) ? search + batchedCost(own, own.nodes(), LOADED_CRASH_OPERATIONS) : search;
    }

    /** Returns the rough {@link RunCost} of {@link #scale}. */
    static double scalingCost(ScorecardPlan plan, Contender contender, long seed, int nodes) {
        Scenario own = contender.scenario();
        double operations = plan.rate() * plan.schedule().unit().toMillis() / 1e3;
        double steady = RunCost.ofBatches(own, nodes, operations, operations);
        return seed == plan.seeds().at(0) ? steady + searchCost(contender, nodes) : steady;
    }

    private static double searchCost(Contender contender, int nodes) {
        double sustained = contender.replicatesInBackground()
                ? OPERATIONS_PER_REPLICA
                        * nodes
                        * PERIODS
                        * new Timeouts(contender.scenario()).period().toMillis()
                        / 1e3
                : 0;
        return batchedCost(contender.scenario(), nodes, SEARCH_OPERATIONS + Math.min(sustained, MAX_OPERATIONS));
    }

    private static double batchedCost(Scenario own, int nodes, double operations) {
        return RunCost.ofBatches(own, nodes, operations, 0)
                + REPLICATION * Math.sqrt(RunCost.ofBatches(own, nodes, 0, 1));
    }

    private void record(Criterion criterion, List<Step> steps) {
        Optional<Double> peak = steps.stream()
                .max(Comparator.comparingDouble(Step::perSecond))
                .map(best ->
                        trial.contender.replicatesInBackground() ? sustain(best) : Double.valueOf(best.perSecond()));
        trial.put(criterion, peak.orElse(null), whyStopped);
        if (peak.isPresent()) {
            trial.observe(criterion, trial.lastRun(), "operationsPerSecond");
        }
        // a server's clients have a fixed number of connections, which may be the bottleneck
        if (isLowerBound || trial.contender.capabilities().poolsConnections()) {
            trial.values.computeIfPresent(criterion, (same, value) -> value.withLowerBound(true));
        }
    }

    /**
     * Returns the throughput of a step over several periods, or null if that would take too long or a check fails. Saturated replicas fall
     * behind for dozens of periods, so the work that they do after the load counts too: operations are divided by the busiest resource's time.
     */
    private @Nullable Double sustain(Step step) {
        // a short period must not make the run shorter than a step
        Duration length = Comparators.max(
                new Timeouts(cluster).period().multipliedBy(PERIODS), Duration.ofNanos(MAX_ROUNDS * step.roundNanos()));
        if (step.perSecond() * length.toMillis() / 1e3 > MAX_OPERATIONS) {
            whyStopped = Absence.of("n/a: load too high");
            return null;
        }
        Duration start = plan.schedule().loadStart();
        Duration stop = start.plus(length);
        // at worst, each replica has yet to store all that the others have served
        Duration end = stop.plus(length.multipliedBy(cluster.nodes()));
        CompletionWindow window = new CompletionWindow(start, end);
        RunResult result = trial.run(scenario(step.inFlight() / cluster.clients(), stop, end), window);
        if (!result.held()) {
            whyStopped = Absence.CHECK_FAILED;
            return null;
        }
        double utilization = result.nodes().stream()
                .flatMapToDouble(node -> DoubleStream.of(node.cpu(), node.networkCard(), node.disk()))
                .max()
                .orElse(0);
        return window.count() / Math.max(length.toNanos() / 1e9, utilization * result.virtualSeconds());
    }

    /** Returns the steps up to saturation, or none if a check failed or no operation succeeded in the first step. */
    private List<Step> rampUp(boolean isCoarse) {
        List<Step> steps = new ArrayList<>();
        int outstanding = 1;
        int max = Math.max(1, MAX_IN_FLIGHT / cluster.clients());
        Step step = measure(outstanding, FIRST_GUESS_NANOS);
        while (step != null) {
            double gain = gain(steps, step, SPAN);
            steps.add(step);
            if (hasPeaked(steps)) {
                return steps;
            } else if (outstanding * 2 > max) {
                break;
            }
            // Far from saturation, a coarse search skips every other doubling. A large cluster skips the first, because
            // a step with few operations in flight has small batches, so it costs almost as much as the peak.
            boolean maySkip = isCoarse || (steps.size() == 1 && plan.isLarge(cluster));
            int factor = maySkip && gain > SPAN / 2.0 && outstanding * SPAN <= max ? SPAN : 2;
            outstanding *= factor;
            // Latency stays about constant while throughput scales with concurrency; at saturation, latency scales
            // instead.
            double slowdown = gain > SPAN * LINEAR ? 1.25 : factor;
            step = measure(outstanding, Math.round(step.roundNanos() * slowdown));
        }
        // the concurrency limit was reached, or the system stalled
        isLowerBound = !steps.isEmpty() && isStillGrowing(steps);
        return whyStopped.isFailure() ? List.of() : steps;
    }

    /** Returns whether the search may end. A low gain alone is not enough, because batching can cause a dip before the peak. */
    static boolean hasPeaked(List<Step> steps) {
        Step last = steps.getLast();
        long saturated = steps.reversed().stream()
                .takeWhile(step -> gain(steps, step, SPAN) < GAIN)
                .count();
        double lastGain = gain(steps, last, 2);
        boolean isFlat = Math.max(lastGain, 1 / lastGain) < FLAT;
        boolean isFalling = gain(steps, last, SPAN) < 1 / FLAT;
        return (saturated > 0 && isFlat) || isFalling || saturated >= MAX_SATURATED_STEPS;
    }

    static boolean isStillGrowing(List<Step> steps) {
        Step last = steps.getLast();
        return gain(steps, last, SPAN) >= GAIN && gain(steps, last, 2) > FLAT;
    }

    private static double gain(List<Step> steps, Step step, int span) {
        return steps.reversed().stream()
                .filter(before -> before.inFlight * span <= step.inFlight)
                .findFirst()
                .map(before -> step.perSecond / before.perSecond)
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** Lengthens the run until it covers enough round trips. Returns null if even a long one does not, or a check fails. */
    private @Nullable Step measure(int outstanding, long guessedRoundNanos) {
        int inFlight = outstanding * cluster.clients();
        Schedule schedule = plan.schedule();
        long longestRoundNanos =
                Math.max(guessedRoundNanos, schedule.faultLength().toNanos());
        long roundNanos = guessedRoundNanos;
        while (roundNanos <= longestRoundNanos) {
            int rounds = rounds(inFlight);
            Duration from = schedule.loadStart().plusNanos(Math.round(Math.max(1.5, WARM_UP * rounds) * roundNanos));
            Duration until = from.plusNanos(rounds * roundNanos);
            CompletionWindow window = new CompletionWindow(from, until);
            RunResult result = trial.run(scenario(outstanding, null, until), window);
            if (!result.held()) {
                whyStopped = Absence.CHECK_FAILED;
                return null;
            }
            eventsPerRound = result.events()
                    * inFlight
                    / Math.max(inFlight, result.operations().succeeded());
            double completed = window.count() / ((double) inFlight * rounds);
            if (completed >= ENOUGH) {
                return new Step(inFlight, window.perSecond(), window.millis(50), window.millis(99));
            }
            trial.rejected.add(trial.lastRun());
            roundNanos = Math.round(roundNanos / Math.max(completed, 1.0 / SPAN));
        }
        return null;
    }

    private int rounds(int inFlight) {
        long affordable = MEASURED_EVENTS / Math.max(1, eventsPerRound);
        return Ints.constrainToRange(
                (int) Math.min(MEASURED_OPERATIONS / inFlight, affordable), MIN_ROUNDS, MAX_ROUNDS);
    }

    private Scenario scenario(int outstanding, @Nullable Duration stop, Duration end) {
        Schedule schedule = plan.schedule();
        OperationMix mix = plan.load().operations();
        // each client finds the leader and opens its session first
        Duration spread = plan.isLarge(cluster) ? BURST : schedule.deadline();
        Workload connect = Workloads.openLoop(cluster.clients() * 1e3 / spread.toMillis())
                .withArrivals(Arrivals.CONSTANT)
                .withOperations(mix)
                .startingAt(schedule.connect())
                .until(schedule.connect().plus(spread));
        ClosedLoop load = Workloads.closedLoop(outstanding).withOperations(mix).startingAt(schedule.loadStart());
        return cluster.edit()
                .workload(Workloads.phases(connect, stop == null ? load : load.until(stop)))
                .duration(end)
                .build();
    }
}
