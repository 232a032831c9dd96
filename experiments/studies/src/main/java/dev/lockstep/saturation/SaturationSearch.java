package dev.lockstep.saturation;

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
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offered load at which a scenario starts to violate its bounds. The search for the first seed starts at the
 * scenario's rate and doubles or halves it; the other seeds start from the first seed's result. Each seed yields its
 * own saturation rate, which makes a mean and a confidence interval meaningful.
 */
public final class SaturationSearch {

    private final SaturationPlan plan;
    private final RateLattice lattice;
    private final int workers;
    private final ProgressListener progress;
    private final SweepSink sink;
    private int probes;
    private long events;
    private volatile boolean isOver;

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
        List<LoadPoint> curve =
                rate == null ? List.of() : new LoadCurve(plan, workers, this::count).around(median(found));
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
        Found first = find(plan.seeds().at(0), 0, lattice.stepsPerDoubling(), this::count);
        found.add(first);
        int guess = Math.max(
                plan.firstStep(), Math.min(plan.lastStep(), first.frontier().lastPassing()));
        found.addAll(findOthers(guess));
        return found;
    }

    /** The search result for one seed. */
    private record Found(Frontier frontier, SeedSaturation seed) {}

    /** Counts the probes seed by seed, so that those after a failure never count, however far their workers have come. */
    private List<Found> findOthers(int guess) {
        OrderedExecutor<Found> pool = new OrderedExecutor<>("saturation-worker", workers);
        Deque<List<Probe>> probesBySeed = new ArrayDeque<>();
        try {
            for (int index = 1; index < plan.seeds().count(); index++) {
                long seed = plan.seeds().at(index);
                List<Probe> ofSeed = new ArrayList<>();
                probesBySeed.add(ofSeed);
                pool.submit(() -> find(seed, guess, 1, ofSeed::add));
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
            isOver = true;
            pool.closeAndWait();
        }
    }

    private Found find(long seed, int guess, int stride, Consumer<Probe> probed) {
        ProgressListener cancelling = ProgressListener.both(
                ProgressListener.cancellingWhen(() -> isOver), ProgressListener.polling(progress::poll));
        List<Integer> tried = new ArrayList<>();
        List<List<String>> crossed = new ArrayList<>();
        Frontier frontier =
                Frontier.find(guess, stride, lattice.stepsPerDoubling(), plan.firstStep(), plan.lastStep(), step -> {
                    Probe probe = Probe.of(plan, lattice.rate(step), seed, cancelling);
                    tried.add(step);
                    crossed.add(probe.violated());
                    probed.accept(probe);
                    // At other rates, an empty window means overload or too few arrivals.
                    if (step == guess && guess > plan.firstStep()) {
                        probe.requireWindow();
                    }
                    return probe.passes();
                });
        int broken = tried.indexOf(frontier.firstFailing());
        return new Found(
                frontier,
                new SeedSaturation(
                        seed,
                        frontier.lastPassing() < plan.firstStep()
                                ? null
                                : (Double) lattice.rate(frontier.lastPassing()),
                        broken < 0 ? null : (Double) lattice.rate(frontier.firstFailing()),
                        broken < 0 ? List.of() : crossed.get(broken),
                        tried.size()));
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
        count(probe.run(), probe.violated().isEmpty());
    }

    private void count(SweepRun run, boolean passes) {
        if (passes) {
            sink.completed(run);
        } else {
            sink.rejected(run);
        }
        probes++;
        events += run.result().events();
        int expected = 12
                + 6 * (plan.seeds().count() - 1)
                + LoadCurve.POINTS * plan.seeds().count();
        progress.reached(probes, Math.max(expected, probes), events);
    }
}
