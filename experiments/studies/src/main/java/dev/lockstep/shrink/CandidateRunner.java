package dev.lockstep.shrink;

import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs candidate scenarios in parallel and finds the first, in their order, that reproduces the failure. Runs are counted as if they
 * were sequential, so neither the count nor the outcome depends on the number of workers.
 */
final class CandidateRunner implements AutoCloseable {

    private final long seed;
    private final FailureShape shape;
    private final ShrinkLimits limits;
    private final BooleanSupplier isOver;
    private final IntConsumer counter;
    private final OrderedExecutor<Optional<Capsule>> pool;
    /** What has had its turn: to try it again would give the same. */
    private final Set<Scenario> tried = new HashSet<>();

    private int runs;

    /** A further condition under which no more runs are made; evaluated between runs. */
    private BooleanSupplier isPhaseOver = () -> false;

    /**
     * Creates a runner.
     *
     * @param original fails as it should, and is no candidate
     * @param isOver whether time is up; asked from several threads
     * @param counter is told the number of runs so far after each of them
     */
    CandidateRunner(
            Scenario original,
            long seed,
            FailureShape shape,
            ShrinkLimits limits,
            BooleanSupplier isOver,
            IntConsumer counter) {
        this.tried.add(original);
        this.seed = seed;
        this.shape = shape;
        this.limits = limits;
        this.isOver = isOver;
        this.counter = counter;
        this.pool = new OrderedExecutor<>("shrink-worker", limits.workers());
    }

    /**
     * A scenario that fails as it should.
     *
     * @param candidate the scenario
     * @param capsule reproduces its run
     */
    record Winner(Candidate candidate, Capsule capsule) {}

    /** Runs that have been made. */
    int runs() {
        return runs;
    }

    /** Runs a part of the search, for which {@link #isOver} also holds once this condition does. */
    void phase(BooleanSupplier end, Runnable search) {
        isPhaseOver = end;
        search.run();
        isPhaseOver = () -> false;
    }

    /** Whether no more runs may be made. */
    boolean isOver() {
        return runs >= limits.mostRuns()
                || isPhaseOver.getAsBoolean()
                || isOver.getAsBoolean()
                || Thread.currentThread().isInterrupted();
    }

    /** The first scenario that fails as it should, or null if none does, or it is over before. */
    @Nullable
    Winner first(Iterator<Candidate> candidates) {
        Round round = new Round();
        try {
            while (!isOver()) {
                while (round.entries.size() < limits.workers() && candidates.hasNext()) {
                    round.add(candidates.next());
                }
                if (round.entries.isEmpty()) {
                    return null;
                }
                Candidate candidate = round.entries.removeFirst();
                Capsule capsule = outcome(candidate);
                if (capsule != null) {
                    return new Winner(candidate, capsule);
                }
            }
            return null;
        } catch (CancellationException interrupted) {
            return null;
        } finally {
            round.isDecided = true;
            pool.discard(pool.pending());
        }
    }

    @Override
    public void close() {
        pool.close();
    }

    private @Nullable Capsule outcome(Candidate candidate) {
        if (tried.contains(candidate.scenario())) {
            // a duplicate of a candidate that was still pending
            pool.discard(1);
            return null;
        }
        Capsule capsule = pool.take().orElse(null);
        if (capsule == null && isOver.getAsBoolean()) {
            return null;
        }
        tried.add(candidate.scenario());
        runs++;
        counter.accept(runs);
        return capsule;
    }

    /** The pending candidates, in submission order. */
    private final class Round {

        private final Deque<Candidate> entries = new ArrayDeque<>();
        private volatile boolean isDecided;

        void add(Candidate candidate) {
            if (!tried.contains(candidate.scenario())) {
                entries.addLast(candidate);
                pool.submit(() -> Optional.ofNullable(failing(candidate.scenario())));
            }
        }

        /** What reproduces the run, if it fails as it should. Of a run that was given up nothing is known. */
        private @Nullable Capsule failing(Scenario scenario) {

            try {
                Run run = Runner.prepare(scenario, seed);
                return run.findViolation(ProgressListener.cancellingWhen(() -> isDecided || isOver.getAsBoolean()))
                        .filter(violation -> FailureShape.of(violation).equals(shape))
                        .map(violation -> Capsule.of(run, violation))
                        .orElse(null);
            } catch (RuntimeException e) {
                // a scenario that was cancelled, cannot be run or hits a defect is no simpler form of the failure
                return null;
            }
        }
    }
}
