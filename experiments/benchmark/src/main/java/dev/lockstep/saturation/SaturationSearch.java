package dev.lockstep.saturation;

import com.google.common.base.Verify;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offered load at which a scenario starts to violate its bounds. The search for the first seed starts at the
 * scenario's rate and doubles or halves it; the other seeds start from the first seed's result. Each seed yields its
 * own saturation rate, which makes a mean and a confidence interval meaningful.
 *
 * <p>Unless the sink reads every run, the probes that only locate the first seed's result are partial. Those of the other seeds are
 * near their results, so they are complete, and the load curve reuses them.
 */
public final class SaturationSearch {

    private final SaturationPlan plan;
    private final RateLattice lattice;
    private final int workers;
    private final ProgressListener progress;
    private final ProgressListener cancelling;
    private final SweepSink sink;
    private int probes;
    private long events;
    private volatile boolean isClosing;

    /**
     * Creates a search.
     *
     * @param workers the number of concurrent runs, at least 1; the result does not depend on it
     * @param progress notified after each run, with the number of completed runs and an estimate of the total
     */
    public SaturationSearch(SaturationPlan plan, int workers, ProgressListener progress) {
        this(plan, workers, progress, SweepSink.NONE);
    }

    /**
     * Creates a search that also reports its runs.
     *
     * @param sink receives the runs on the calling thread, in an order that does not depend on the workers
     */
    public SaturationSearch(SaturationPlan plan, int workers, ProgressListener progress, SweepSink sink) {
        this.sink = sink;
        this.plan = plan;
        this.lattice = plan.lattice();
        this.workers = workers;
        this.progress = progress;
        this.cancelling = ProgressListener.both(
                ProgressListener.cancellingWhen(() -> isClosing), ProgressListener.polling(progress::poll));
    }

    /**
     * Runs the search and measures the load curve around the saturation rate.
     *
     * @throws SaturationFailedException if a check fails in a run
     * @throws dev.lockstep.data.InvalidInputException if the run is too short for its measurement window
     */
    public Saturation run() {
        List<Found> found = findAll();
        Estimate rate = rate(found);
        List<LoadPoint> curve = rate == null ? List.of() : curve(found);
        return new Saturation(plan, found.stream().map(Found::seed).toList(), rate, curve);
    }

    /**
     * Finds the saturation point of each seed, without measuring the load curve.
     *
     * @throws SaturationFailedException if a check fails in a run
     * @throws dev.lockstep.data.InvalidInputException if the run is too short for its measurement window
     */
    public List<SeedSaturation> seeds() {
        return findAll().stream().map(Found::seed).toList();
    }

    /** Like {@link #run}, without the load curve. */
    Saturation runWithoutCurve() {
        List<Found> found = findAll();
        return new Saturation(plan, found.stream().map(Found::seed).toList(), rate(found), List.of());
    }

    private List<Found> findAll() {
        List<Found> found = new ArrayList<>();
        Found first = find(plan.seeds().at(0), 0, true, this::count);
        found.add(first);
        int guess = Math.max(
                plan.firstStep(), Math.min(plan.lastStep(), first.frontier().lastPassing()));
        found.addAll(findOthers(guess));
        for (Found one : found) {
            Optional.ofNullable(one.probes().get(one.frontier().lastPassing()))
                    .map(Probe::run)
                    .flatMap(run -> OfferedLoad.hiddenOverload(run.cell().scenario(), run.result(), plan.precision()))
                    .ifPresent(sink::noted);
        }
        return found;
    }

    /** The search result for one seed, and its probes by step. */
    private record Found(Frontier frontier, SeedSaturation seed, Map<Integer, Probe> probes) {}

    /** Counts the probes seed by seed, so that those after a failure never count, however far their workers have come. */
    private List<Found> findOthers(int guess) {
        OrderedExecutor<Found> pool = new OrderedExecutor<>("saturation-worker", workers);
        Deque<List<Probe>> probesBySeed = new ArrayDeque<>();
        try {
            for (int index = 1; index < plan.seeds().count(); index++) {
                long seed = plan.seeds().at(index);
                List<Probe> ofSeed = new ArrayList<>();
                probesBySeed.add(ofSeed);
                pool.submit(() -> find(seed, guess, false, ofSeed::add));
            }
            List<Found> found = new ArrayList<>();
            while (pool.pending() > 0) {
                found.add(pool.take());
                probesBySeed.remove().forEach(this::count);
            }
            return found;
        } catch (SaturationFailedException failure) {
            probesBySeed.remove().forEach(this::count);
            throw failure;
        } finally {
            close(pool);
        }
    }

    private Found find(long seed, int guess, boolean isFirst, Consumer<Probe> probed) {
        Map<Integer, Probe> tried = new TreeMap<>();
        boolean allowsPartial = isFirst && sink.ofPartialRuns().isPresent();
        IntPredicate passes = step -> {
            // Next to a passing step, a failure is the result. A repeated step is part of it too.
            Probe below = tried.get(step - 1);
            boolean isRead = step == guess || tried.containsKey(step) || (below != null && below.passes());
            Probe probe = allowsPartial && !isRead
                    ? Probe.partial(plan, lattice.rate(step), seed, cancelling)
                    : Probe.complete(plan, lattice.rate(step), seed, cancelling);
            tried.put(step, probe);
            probed.accept(probe);
            probe.requireNoFailure();
            // At other rates, an empty window means overload or too few arrivals.
            if (step == guess && guess > plan.firstStep()) {
                probe.requireWindow();
            }
            return probe.passes();
        };
        int doubling = lattice.stepsPerDoubling();
        Frontier frontier =
                Frontier.find(guess, isFirst ? doubling : 1, doubling, plan.firstStep(), plan.lastStep(), passes);
        // Only a run to the end shows all bounds that a rate violates.
        Probe failing = tried.get(frontier.firstFailing());
        if (failing != null && failing.run().isStopped()) {
            Verify.verify(!passes.test(frontier.firstFailing()), "a stopped run met its bounds when repeated");
            failing = tried.get(frontier.firstFailing());
        }
        // Some notes derive from the protocol's metrics, which otherwise come from the other seeds.
        Probe passing = tried.get(frontier.lastPassing());
        if (passing != null && passing.isPartial() && plan.seeds().count() == 1) {
            Verify.verify(passes.test(frontier.lastPassing()), "a passing run violated its bounds when repeated");
        }
        SeedSaturation result = new SeedSaturation(
                seed,
                passing == null ? null : (Double) passing.rate(),
                failing == null ? null : (Double) failing.rate(),
                failing == null ? List.of() : failing.violated(),
                tried.size());
        return new Found(frontier, result, tried);
    }

    /** Measures the load curve, without repeating a complete run of the search. */
    private List<LoadPoint> curve(List<Found> found) {
        int[] steps = LoadCurve.around(median(found), lattice);
        found.forEach(one -> one.probes().values().removeIf(Probe::isPartial));
        OrderedExecutor<Probe> pool = new OrderedExecutor<>("saturation-worker", workers);
        try {
            for (int step : steps) {
                found.stream()
                        .filter(one -> !one.probes().containsKey(step))
                        .forEach(one -> pool.submit(() -> Probe.complete(
                                plan, lattice.rate(step), one.seed().seed(), cancelling)));
            }
            List<LoadPoint> points = new ArrayList<>();
            for (int step : steps) {
                List<Probe> ofStep = new ArrayList<>();
                for (Found one : found) {
                    Probe probe = one.probes().get(step);
                    if (probe == null) {
                        probe = pool.take();
                        count(probe);
                        probe.requireNoFailure();
                    }
                    ofStep.add(probe);
                }
                points.add(LoadCurve.point(plan, ofStep));
            }
            return points;
        } finally {
            close(pool);
        }
    }

    private void close(OrderedExecutor<?> pool) {
        isClosing = true;
        pool.closeAndWait();
        isClosing = false;
    }

    /** Returns the mean saturation rate, or null if a seed has no passing rate or no failing rate. */
    private static @Nullable Estimate rate(List<Found> found) {
        List<Double> rates = new ArrayList<>();
        for (Found one : found) {
            if (one.seed().brokenRate() == null || one.seed().keptRate() == null) {
                return null;
            }
            rates.add(Objects.requireNonNull(one.seed().keptRate()));
        }
        return MetricSample.mean(Metric.Unit.PER_SECOND, rates);
    }

    private static int median(List<Found> found) {
        int[] steps = found.stream()
                .mapToInt(one -> one.frontier().lastPassing())
                .sorted()
                .toArray();
        return steps[steps.length / 2];
    }

    private void count(Probe probe) {
        SweepRun run = probe.run();
        SweepSink receiver = probe.isPartial() && run.capsule() == null
                ? sink.ofPartialRuns().orElseThrow()
                : sink;
        if (probe.passes()) {
            receiver.completed(run);
        } else {
            receiver.rejected(run);
        }
        probes++;
        events += run.result().events();
        int expected = 12
                + 6 * (plan.seeds().count() - 1)
                + LoadCurve.POINTS * plan.seeds().count();
        progress.reached(probes, Math.max(expected, probes), events);
    }
}
