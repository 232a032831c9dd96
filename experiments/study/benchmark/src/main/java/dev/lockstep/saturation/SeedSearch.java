package dev.lockstep.saturation;

import com.google.common.base.Verify;
import com.google.common.collect.Sets;
import dev.lockstep.saturation.Probe.Extent;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.progress.WorkMeter;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search of one seed. Short runs may locate its result, and longer runs decide it.
 *
 * <p>One thread at a time may execute runs. Each method that does so passes them to its consumer, and throws a
 * {@link SaturationFailedException} if a check fails.
 */
final class SeedSearch {

    /** Two results agree if they are at most this many steps apart. */
    private static final int TOLERANCE = 2;

    /** The highest load of the run that measures the start-up and the latency without queueing. */
    private static final double PILOT_RATE = 100;

    private final SaturationPlan plan;
    private final RateLattice lattice;
    private final SampleSize size;
    private final long seed;
    private final boolean allowsPartial;
    private final int threads;
    private final ProgressListener progress;
    private final SearchWork.Share work;
    private final NavigableMap<Integer, Probe> fullRuns = new TreeMap<>();
    private final NavigableMap<Integer, Probe> shortRuns = new TreeMap<>();
    private boolean trustsShortRuns;
    private @Nullable Probe pilot;
    private @Nullable Frontier frontier;

    /** Creates a search whose runs may each use this many threads. */
    SeedSearch(
            SaturationPlan plan,
            long seed,
            boolean allowsPartial,
            boolean trustsShortRuns,
            int threads,
            ProgressListener progress,
            SearchWork.Share work) {
        this.plan = plan;
        this.lattice = plan.lattice();
        this.size = plan.sampleSize();
        this.seed = seed;
        this.allowsPartial = allowsPartial;
        this.trustsShortRuns = trustsShortRuns;
        this.threads = threads;
        this.progress = progress;
        this.work = work;
    }

    /** Finds the result. If the guess may be far from it, the runs that only approach it are partial. */
    SeedSearch find(int guess, boolean isFar, Consumer<Probe> probed) {
        Frontier located = search(guess, isFar ? lattice.stepsPerDoubling() : 1, step -> {
            // Next to a passing step, a failure is the result.
            Probe below = fullRuns.get(step - 1);
            boolean isRead = !isFar || step == guess || (below != null && below.passes());
            Probe probe = run(step, locatingLength(step, probed), isRead ? Extent.COMPLETE : Extent.PARTIAL, probed);
            // At other rates, an empty window means overload or too few arrivals.
            if (step == guess && guess > plan.firstStep() && !probe.isShort(plan)) {
                probe.requireWindow();
            }
            return probe.passes();
        });
        frontier = located;
        if (!shortRuns.isEmpty()) {
            confirm(size.decidingRequests(plan.seeds()), probed);
        }
        // Only a run to the end shows all bounds that a rate violates. That is too costly at rates that have short
        // runs.
        int failing = frontier().firstFailing();
        if (shortRuns.isEmpty()
                && fullRun(failing).filter(probe -> probe.run().isStopped()).isPresent()) {
            Verify.verify(
                    !run(failing, fullLength(), Extent.COMPLETE, probed).passes(),
                    "a stopped run met its bounds when repeated");
        }
        return this;
    }

    /** Searches on with runs of this many requests. If the short runs were right, that takes one that passes and one that fails. */
    SeedSearch confirm(double requests, Consumer<Probe> probed) {
        Frontier located = frontier();
        decide(plan.clamp(located.lastPassing()), requests, probed);
        trustsShortRuns &= agreesWith(located);
        return this;
    }

    /** Returns whether the result is within the {@link #TOLERANCE} of another. */
    boolean agreesWith(Frontier other) {
        return Math.abs(frontier().lastPassing() - other.lastPassing()) <= TOLERANCE;
    }

    private Frontier search(int guess, int stride, IntPredicate passes) {
        return Frontier.find(guess, stride, lattice.stepsPerDoubling(), plan.firstStep(), plan.lastStep(), passes);
    }

    /** Finds the result from a close guess, in runs that end after this many requests, or at the full length. */
    SeedSearch decide(int guess, double requests, Consumer<Probe> probed) {
        frontier = search(guess, 1, step -> {
            // a longer run can reveal a rare cost, but does not cure an overload
            if (step > guess && requests < SampleSize.ALL_REQUESTS && failsInShortRun(step, probed)) {
                return false;
            }
            return fullRun(step)
                    .orElseGet(() -> run(step, reportedLength(step, requests, probed), Extent.UNTIL_LOST, probed))
                    .passes();
        });
        return this;
    }

    private boolean failsInShortRun(int step, Consumer<Probe> probed) {
        return !longestRun(step)
                .orElseGet(() -> run(step, locatingLength(step, probed), Extent.UNTIL_LOST, probed))
                .passes();
    }

    /** Returns whether a short run decided the passing rate. */
    boolean isCapped() {
        return passingRun().filter(probe -> probe.isShort(plan)).isPresent();
    }

    /** Repeats the passing run if it lacks metrics. */
    void completePassingRun(Consumer<Probe> probed) {
        if (passingRun().filter(Probe::isPartial).isPresent()) {
            Verify.verify(
                    run(frontier().lastPassing(), fullLength(), Extent.COMPLETE, probed)
                            .passes(),
                    "a passing run violated its bounds when repeated");
        }
    }

    /** Returns the complete run of the search that has this load and length. */
    Optional<Probe> completeRun(int step, Duration length) {
        return Stream.of(fullRuns.get(step), shortRuns.get(step))
                .filter(probe ->
                        probe != null && !probe.isPartial() && probe.length().equals(length))
                .findFirst();
    }

    /** Prepares a run of the load curve, which any thread may execute. */
    Callable<Probe> prepare(int step, Duration length) {
        return () -> execute(lattice.rate(step), length, Extent.COMPLETE, 1);
    }

    /** Returns whether short runs are trusted, and none at this load has contradicted the result. */
    boolean trustsShortRunAt(int step) {
        Probe earlier = shortRuns.get(step);
        return trustsShortRuns
                && (earlier == null || earlier.passes() == (step <= frontier().lastPassing()));
    }

    /** Returns the length of a run that only locates the result. */
    private Duration locatingLength(int step, Consumer<Probe> probed) {
        double loadSeconds = size.requests() / lattice.rate(step);
        return mayBeShort(loadSeconds)
                ? size.shortLength(loadSeconds, pilot(probed)).orElse(fullLength())
                : fullLength();
    }

    /** Returns the length of a run that has at least this many requests, and the metrics of a full run. */
    Duration reportedLength(int step, double requests, Consumer<Probe> probed) {
        double loadSeconds = requests / lattice.rate(step);
        return mayBeShort(loadSeconds)
                ? size.reportedLength(loadSeconds, pilot(probed)).orElse(fullLength())
                : fullLength();
    }

    private boolean mayBeShort(double loadSeconds) {
        return trustsShortRuns && size.isShort(loadSeconds);
    }

    private RunResult pilot(Consumer<Probe> probed) {
        if (pilot == null) {
            pilot = report(
                    execute(Math.min(PILOT_RATE, lattice.rate(0)), fullLength(), Extent.COMPLETE, threads)
                            .asPilot(),
                    probed);
        }
        return pilot.run().result();
    }

    private Duration fullLength() {
        return plan.scenario().duration();
    }

    private Probe run(int step, Duration length, Extent extent, Consumer<Probe> probed) {
        Probe probe = execute(lattice.rate(step), length, extent, threads);
        (probe.isShort(plan) ? shortRuns : fullRuns).put(step, probe);
        return report(probe, probed);
    }

    private Probe execute(double rate, Duration length, Extent extent, int maxThreads) {
        WorkMeter.Part part = work.start(rate * length.toMillis() / 1e3);
        ProgressListener listener = ProgressListener.both(progress, part.listener());
        Probe probe =
                Probe.of(plan, rate, length, seed, allowsPartial ? extent : Extent.COMPLETE, maxThreads, listener);
        part.finish();
        return probe;
    }

    private static Probe report(Probe probe, Consumer<Probe> probed) {
        probed.accept(probe);
        probe.requireNoFailure();
        return probe;
    }

    /** Returns whether short runs are allowed, and no run of the full length has contradicted them. */
    boolean trustsShortRuns() {
        return trustsShortRuns;
    }

    Frontier frontier() {
        return Objects.requireNonNull(frontier);
    }

    Optional<Probe> passingRun() {
        return longestRun(frontier().lastPassing());
    }

    private Optional<Probe> longestRun(int step) {
        return fullRun(step).or(() -> Optional.ofNullable(shortRuns.get(step)));
    }

    private Optional<Probe> fullRun(int step) {
        return Optional.ofNullable(fullRuns.get(step));
    }

    SeedSaturation result() {
        return result(passingRun(), longestRun(frontier().firstFailing()));
    }

    /** Returns the bracket of a search that may be unfinished. A short run counts unless one of the full length contradicts it. */
    Bracket bracket() {
        NavigableMap<Integer, Probe> runs = new TreeMap<>(shortRuns);
        fullRuns.forEach((step, full) -> (full.passes() ? runs.headMap(step, true) : runs.tailMap(step, true)).clear());
        runs.putAll(fullRuns);
        Optional<Probe> failing =
                runs.values().stream().filter(probe -> !probe.passes()).findFirst();
        Optional<Probe> passing =
                runs.values().stream().takeWhile(Probe::passes).reduce((lower, higher) -> higher);
        return new Bracket(
                result(passing, failing),
                Stream.concat(passing.stream(), failing.stream()).anyMatch(probe -> probe.isShort(plan)));
    }

    private SeedSaturation result(Optional<Probe> passing, Optional<Probe> failing) {
        return new SeedSaturation(
                seed,
                passing.map(Probe::rate).orElse(null),
                failing.map(Probe::rate).orElse(null),
                failing.map(Probe::violated).orElse(List.of()),
                Sets.union(fullRuns.keySet(), shortRuns.keySet()).size());
    }
}
