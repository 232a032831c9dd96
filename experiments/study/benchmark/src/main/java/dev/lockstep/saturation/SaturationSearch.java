package dev.lockstep.saturation;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.MetricSample;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the offered load at which a scenario starts to violate its bounds. The search for the first seed starts at the
 * scenario's rate and doubles or halves it; the other seeds start from the first seed's result. Each seed yields its
 * own saturation rate, which makes a mean and a confidence interval meaningful.
 *
 * <p>Unless the sink reads every run, the probes that only locate the first seed's result are partial. Those of the other seeds are
 * near their results, so they are complete, and the load curve reuses them.
 *
 * <p>If the scenario sets no duration and is uniform in time, short runs locate each result, and runs of the full length confirm it.
 *
 * <p>A pilot run at no more than 100 op/s measures the start-up and the median latency. A short run then lasts for the
 * start-up and the required requests, or 50 latencies if those take longer. It is used only if that is at most half of
 * the default minute: at 10,000 op/s, about 7 s. If runs of the full length do not confirm the result, the search
 * continues at that length. If the result then moves by more than twice the precision, no later run is short.
 *
 * <p>Every seed is searched. With the default seeds, the deciding runs are capped: they end after five
 * times the required requests. If the results then differ by more than twice the precision, some cost is rare, and a
 * capped run may have missed it. Runs of the full length then decide every result.
 *
 * <p>Partial probes have the same events and checks as any run. If all bounds are on the latency, success or throughput
 * of all requests, they skip phases and the protocol's own metrics. They stop once a bound on {@code succeeded}, {@code
 * failed}, or the mean, maximum or a percentile of latency can no longer be met. With at most 1,000 arrivals, a dozen
 * slower requests rule out {@code latency.p99<5ms}. Runs with controllers do not stop.
 */
public final class SaturationSearch {

    /** The usual number of runs that locate the first seed's result, of which half are far below it. */
    private static final int LOCATING_RUNS = 12;

    private final SaturationPlan plan;
    private final RateLattice lattice;
    private final int workers;
    private final ProgressListener progress;
    private final ProgressListener cancelling;
    private final SweepSink sink;
    private final List<SeedSearch> searches = new ArrayList<>();
    private final SearchWork.Share work;
    private int probes;
    private long events;
    private volatile boolean isClosing;

    /**
     * Creates a search that also reports its runs.
     *
     * @param sink receives the runs on the calling thread, in an order that does not depend on the workers
     */
    public SaturationSearch(SaturationPlan plan, int workers, ProgressListener progress, SweepSink sink) {
        this(plan, workers, progress, sink, SearchWork.unseen());
    }

    SaturationSearch(SaturationPlan plan, int workers, ProgressListener progress, SweepSink sink, SearchWork estimate) {
        this.work = estimate.begin();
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
        Saturation found = runWithoutCurve();
        return found.rate() == null ? found : new Saturation(plan, found.seeds(), found.rate(), curve());
    }

    /**
     * Finds the saturation point of each seed, without measuring the load curve.
     *
     * @throws SaturationFailedException if a check fails in a run
     * @throws dev.lockstep.data.InvalidInputException if the run is too short for its measurement window
     */
    public List<SeedSaturation> seeds() {
        findAll();
        return searches.stream().map(SeedSearch::result).toList();
    }

    /** Like {@link #run}, without the load curve. */
    Saturation runWithoutCurve() {
        List<SeedSaturation> seeds = seeds();
        return new Saturation(plan, seeds, rate(seeds), List.of());
    }

    /** Returns what a cancelled search has found, for each seed that has a run. */
    List<Bracket> brackets() {
        return searches.stream()
                .map(SeedSearch::bracket)
                .filter(bracket -> bracket.rates().probes() > 0)
                .toList();
    }

    private void findAll() {
        // a window may be longer than a short run
        SeedSearch first = newSearch(
                0, plan.sampleSize().allowsShortRuns() && !plan.thresholds().hasWindows());
        searches.clear();
        searches.add(first);
        first.find(0, true, probe -> {
            count(probe);
            expect(
                    first,
                    probe.rate(),
                    Math.max(1, LOCATING_RUNS - probes),
                    plan.seeds().count());
        });
        if (!first.trustsShortRuns() && first.isCapped()) {
            first.confirm(SampleSize.ALL_REQUESTS, this::count);
        }
        findOthers(first);
        // Some notes derive from the protocol's metrics, which otherwise come from the other seeds.
        if (searches.size() == 1) {
            first.completePassingRun(this::count);
        }
        for (SeedSearch search : searches) {
            search.passingRun()
                    .map(Probe::run)
                    .flatMap(run -> OfferedLoad.hiddenOverload(run.cell().scenario(), run.result(), plan.precision()))
                    .ifPresent(sink::noted);
        }
    }

    private void findOthers(SeedSearch first) {
        int guess = plan.clamp(first.frontier().lastPassing());
        List<SeedSearch> others = IntStream.range(1, plan.seeds().count())
                .mapToObj(index -> newSearch(index, first.trustsShortRuns()))
                .toList();
        searches.addAll(others);
        expect(first, lattice.rate(guess), 0, others.size());
        if (first.trustsShortRuns() && plan.sampleSize().capsRuns(plan.seeds())) {
            inParallel(
                    others,
                    (search, probed) -> search.decide(guess, plan.sampleSize().maxRequests(), probed));
            if (!doSeedsAgree()) {
                work.expect(2 * searches.size() * requests(lattice.rate(guess), SampleSize.ALL_REQUESTS));
                inParallel(searches, (search, probed) -> search.confirm(SampleSize.ALL_REQUESTS, probed));
            }
        } else {
            inParallel(others, (search, probed) -> search.find(guess, false, probed));
        }
    }

    /** Expects some locating runs at a rate, then three runs that decide each of these seeds, and the load curve. */
    private void expect(SeedSearch first, double rate, int locatingRuns, int seeds) {
        SampleSize size = plan.sampleSize();
        boolean isShort = first.trustsShortRuns();
        boolean isCapped = isShort && size.capsRuns(plan.seeds());
        double locating = requests(rate, isShort ? size.requests() : SampleSize.ALL_REQUESTS);
        double deciding = requests(rate, isCapped ? size.maxRequests() : SampleSize.ALL_REQUESTS);
        // of capped runs, the one that fails is usually short
        double ofSeed = isCapped ? deciding + 2 * locating : 2 * deciding + locating;
        int curveRuns = (LoadCurve.POINTS - 1) * (isCapped ? 2 : plan.seeds().count());
        work.expect((locatingRuns + curveRuns) * locating + seeds * ofSeed);
    }

    private double requests(double rate, double cap) {
        return Math.min(cap, rate * plan.scenario().duration().toMillis() / 1e3);
    }

    private boolean doSeedsAgree() {
        Frontier first = searches.get(0).frontier();
        return searches.stream().allMatch(search -> search.agreesWith(first));
    }

    private SeedSearch newSearch(int index, boolean trustsShortRuns) {
        // the first seed is searched alone, and then all others at once
        int threads = index == 0 ? workers : Math.max(1, workers / (plan.seeds().count() - 1));
        return new SeedSearch(
                plan,
                plan.seeds().at(index),
                sink.ofPartialRuns().isPresent(),
                trustsShortRuns,
                threads,
                cancelling,
                work);
    }

    /** Counts the probes seed by seed, so that those after a failure never count, however far their workers have come. */
    private void inParallel(List<SeedSearch> seeds, BiFunction<SeedSearch, Consumer<Probe>, SeedSearch> work) {
        OrderedExecutor<SeedSearch> pool = new OrderedExecutor<>("saturation-worker", workers);
        Deque<List<Probe>> probesBySeed = new ArrayDeque<>();
        try {
            for (SeedSearch search : seeds) {
                List<Probe> ofSeed = new ArrayList<>();
                probesBySeed.add(ofSeed);
                pool.submit(() -> work.apply(search, ofSeed::add));
            }
            while (pool.pending() > 0) {
                pool.take();
                probesBySeed.remove().forEach(this::count);
            }
        } catch (SaturationFailedException failure) {
            probesBySeed.remove().forEach(this::count);
            throw failure;
        } catch (CancellationException interrupted) {
            // a later seed may already have failed
            close(pool);
            probesBySeed.stream()
                    .flatMap(List::stream)
                    .filter(probe -> probe.run().capsule() != null)
                    .findFirst()
                    .ifPresent(this::count);
            throw interrupted;
        } finally {
            close(pool);
        }
    }

    /** Measures the load curve, without repeating a complete run of the search. */
    private List<LoadPoint> curve() {
        boolean isCapped = searches.stream().anyMatch(SeedSearch::isCapped);
        // a capped run could pass above the first seed's result
        int center = isCapped ? passingSteps()[0] : passingSteps()[searches.size() / 2];
        double centerRequests = isCapped ? plan.sampleSize().maxRequests() : SampleSize.ALL_REQUESTS;
        List<SeedSearch> sampled = searches.subList(0, seedsOfCurve());
        OrderedExecutor<Probe> pool = new OrderedExecutor<>("saturation-worker", workers);
        try {
            List<List<Optional<Probe>>> rows = new ArrayList<>();
            for (int step : LoadCurve.around(center, lattice)) {
                double requests = sampled.stream().allMatch(search -> search.trustsShortRunAt(step))
                        ? plan.sampleSize().requests()
                        : SampleSize.ALL_REQUESTS;
                rows.add(
                        step == center
                                ? submit(pool, searches, step, centerRequests)
                                : submit(pool, sampled, step, requests));
            }
            List<LoadPoint> points = new ArrayList<>();
            for (List<Optional<Probe>> row : rows) {
                List<Probe> ofStep = new ArrayList<>();
                row.forEach(known -> ofStep.add(known.orElseGet(() -> take(pool))));
                points.add(LoadCurve.point(plan, ofStep));
            }
            return points;
        } finally {
            close(pool);
        }
    }

    /**
     * Returns each seed's run at one load, or empty if the pool has to execute it. The runs are all short or all full, because a mean
     * over both kinds describes neither.
     */
    private List<Optional<Probe>> submit(
            OrderedExecutor<Probe> pool, List<SeedSearch> seeds, int step, double requests) {
        Duration full = plan.scenario().duration();
        boolean isShort =
                seeds.stream().anyMatch(search -> search.completeRun(step, full).isEmpty())
                        && seeds.stream()
                                .allMatch(search -> !search.reportedLength(step, requests, this::count)
                                        .equals(full));
        List<Optional<Probe>> row = new ArrayList<>();
        for (SeedSearch search : seeds) {
            Duration length = isShort ? search.reportedLength(step, requests, this::count) : full;
            Optional<Probe> known = search.completeRun(step, length);
            if (known.isEmpty()) {
                pool.submit(search.prepare(step, length));
            }
            row.add(known);
        }
        return row;
    }

    /** If all seeds agree, the curve needs only those that supply the requests, and two for an interval. */
    private int seedsOfCurve() {
        if (!doSeedsAgree() || !plan.sampleSize().capsRuns(plan.seeds())) {
            return searches.size();
        }
        long requests = searches.get(0)
                .passingRun()
                .orElseThrow()
                .run()
                .result()
                .operations()
                .invoked();
        return (int) Math.min(
                searches.size(), Math.max(2, Math.ceil(plan.sampleSize().requests() / requests)));
    }

    private Probe take(OrderedExecutor<Probe> pool) {
        Probe probe = pool.take();
        count(probe);
        probe.requireNoFailure();
        return probe;
    }

    private void close(OrderedExecutor<?> pool) {
        isClosing = true;
        pool.closeAndWait();
        isClosing = false;
    }

    /** Returns the mean saturation rate, or null if a seed has no passing rate or no failing rate. */
    private static @Nullable Estimate rate(List<SeedSaturation> seeds) {
        List<Double> rates = new ArrayList<>();
        for (SeedSaturation seed : seeds) {
            if (seed.brokenRate() == null || seed.keptRate() == null) {
                return null;
            }
            rates.add(Objects.requireNonNull(seed.keptRate()));
        }
        return MetricSample.mean(Metric.Unit.PER_SECOND, rates);
    }

    /** Returns the seeds' passing steps in ascending order. */
    private int[] passingSteps() {
        return searches.stream()
                .mapToInt(one -> one.frontier().lastPassing())
                .sorted()
                .toArray();
    }

    /** Corrects the estimate of a search that has ended. */
    void endWork() {
        work.expect(0);
    }

    private void count(Probe probe) {
        SweepRun run = probe.run();
        SweepSink receiver = probe.isPartial() && run.capsule() == null
                ? sink.ofPartialRuns().orElseThrow()
                : sink;
        // the notes and undecided checks of a pilot or short run do not describe the result
        if (probe.passes() && !probe.isPilot() && !probe.isShort(plan)) {
            receiver.completed(run);
        } else {
            receiver.rejected(run);
        }
        probes++;
        events += run.result().events();
        progress.reached(probes, 0, events);
    }
}
