package dev.lockstep.shrink;

import com.google.common.math.LongMath;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Jdk;
import dev.lockstep.store.LogContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs candidate scenarios in parallel and finds the first in order that reproduces the failure. Runs and their events
 * are counted as if they were sequential, so neither the counts nor the outcome depend on the number of workers.
 */
final class CandidateRunner implements AutoCloseable {

    /**
     * A run that starts before its predecessors are rejected is wasted if one of them is accepted. The search therefore
     * adds one worker per this many consecutive rejections.
     */
    private static final int REJECTIONS_PER_WORKER = 2;

    /** Each worker also has to load and compile its own copy of a threaded library. */
    private static final int REJECTIONS_PER_THREADED_WORKER = 32;

    /** A candidate with this many times the events of the original run is no simplification, and must not use up the budget. */
    private static final int MAX_GROWTH = 10;

    /** A candidate may always have this many events, because a simpler workload can be heavier. */
    private static final long MIN_EVENT_LIMIT = 1_000_000;

    private final long eventsPerRun;

    /**
     * The calm phase heals faults and sends requests, so a run could shrink until only those show the bug. Its scenario would then not
     * explain the failure, and would give the check nothing to examine after the fix.
     */
    private final boolean mayFailInCalmPhase;

    private final int rejectionsPerWorker;
    private final FailureShape shape;
    private final @Nullable LogContext context;
    private final ShrinkLimits limits;
    private final Predicate<Scenario> isAllowed;
    private final BooleanSupplier isOver;
    private final IntConsumer counter;
    private final OrderedExecutor<Outcome> pool;
    /** The runs already tested. They are deterministic, so none is tested twice. */
    private final Set<Attempt> tried = new HashSet<>();

    private int runs;
    private long events;
    private int rejectionsInARow;

    /** An additional stop condition for the current phase, evaluated between runs. */
    private BooleanSupplier isPhaseOver = () -> false;

    /**
     * Creates a runner.
     *
     * @param original the failing scenario, which is never tested as a candidate
     * @param failure the capsule of its run
     * @param isAllowed selects the candidates that may run
     * @param isOver returns whether shrinking has been stopped; called from several threads
     * @param counter receives the number of runs so far after each run
     */
    CandidateRunner(
            Scenario original,
            Capsule failure,
            boolean failedInCalmPhase,
            ShrinkLimits limits,
            Predicate<Scenario> isAllowed,
            BooleanSupplier isOver,
            IntConsumer counter) {
        this.tried.add(new Attempt(original, failure.seed(), Long.MAX_VALUE));
        this.eventsPerRun = Math.max(
                MIN_EVENT_LIMIT, LongMath.saturatedMultiply(failure.violation().event(), MAX_GROWTH));
        this.mayFailInCalmPhase = failedInCalmPhase;
        this.shape = FailureShape.of(failure.violation());
        this.context = failure.log();
        // only the capsules of threaded libraries name a JDK
        this.rejectionsPerWorker =
                Jdk.in(failure.lockstepVersion()).isEmpty() ? REJECTIONS_PER_WORKER : REJECTIONS_PER_THREADED_WORKER;
        this.limits = limits;
        this.isAllowed = isAllowed;
        this.isOver = isOver;
        this.counter = counter;
        this.pool = new OrderedExecutor<>("shrink-worker", limits.workers());
    }

    /**
     * A candidate that reproduces the failure.
     *
     * @param candidate the candidate
     * @param capsule reproduces its run
     */
    record Reproduction(Candidate candidate, Capsule capsule) {}

    private record Attempt(Scenario scenario, long seed, long horizonNanos) {}

    /** The capsule of a run if it reproduces the failure, and the events that it took. */
    private record Outcome(@Nullable Capsule capsule, long events) {}

    /** Returns the number of events so far. */
    long events() {
        return events;
    }

    /** Returns a condition that holds once one part in this many of the remaining runs or events is spent. */
    BooleanSupplier afterOneIn(int parts) {
        long lastRun = runs + (long) Math.ceilDiv(remainingRuns(), parts);
        long lastEvent = events + Math.ceilDiv(limits.mostEvents() - events, parts);
        return () -> runs >= lastRun || events >= lastEvent;
    }

    /** Returns the number of runs so far. */
    int runs() {
        return runs;
    }

    int remainingRuns() {
        return limits.mostRuns() - runs;
    }

    /** Runs one phase of the search, during which {@link #isOver} also becomes true when {@code end} does. */
    void phase(BooleanSupplier end, Runnable search) {
        isPhaseOver = end;
        search.run();
        isPhaseOver = () -> false;
    }

    /** Returns whether the search must not start any more runs. */
    boolean isOver() {
        return runs >= limits.mostRuns()
                || events >= limits.mostEvents()
                || isPhaseOver.getAsBoolean()
                || isOver.getAsBoolean()
                || Thread.currentThread().isInterrupted();
    }

    /** Returns the first candidate that reproduces the failure, or null if none does or a limit is reached first. */
    @Nullable
    Reproduction first(Iterator<Candidate> candidates) {
        return first(candidates, Long.MAX_VALUE);
    }

    /** Like {@link #first(Iterator)}, but rejects a candidate that has not failed by the given virtual time. */
    @Nullable
    Reproduction first(Iterator<Candidate> candidates, long horizonNanos) {
        Round round = new Round(horizonNanos);
        try {
            while (!isOver()) {
                int workers = Math.min(limits.workers(), 1 + rejectionsInARow / rejectionsPerWorker);
                while (round.entries.size() < workers && candidates.hasNext()) {
                    round.add(candidates.next());
                }
                if (round.entries.isEmpty()) {
                    return null;
                }
                Candidate candidate = round.entries.removeFirst();
                Capsule capsule = outcome(round.attempt(candidate));
                if (capsule != null) {
                    return new Reproduction(candidate, capsule);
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

    /** Executes a run that is not a candidate, passing it the stop condition. Returns empty if the search stops first. */
    <T> Optional<T> unlessOver(Function<BooleanSupplier, Optional<T>> run) {
        try {
            return OrderedExecutor.callUnless(isOver, () -> run.apply(isOver));
        } catch (CancellationException stopped) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        pool.close();
    }

    private @Nullable Capsule outcome(Attempt attempt) {
        if (tried.contains(attempt)) {
            // a duplicate of a candidate that was still pending
            pool.discard(1);
            return null;
        }
        Outcome outcome = pool.takeUnless(isOver);
        Capsule capsule = outcome.capsule();
        if (capsule == null && isOver.getAsBoolean()) {
            return null;
        }
        tried.add(attempt);
        rejectionsInARow = capsule == null ? rejectionsInARow + 1 : 0;
        runs++;
        events += outcome.events();
        counter.accept(runs);
        return capsule;
    }

    /** The pending candidates, in submission order. */
    private final class Round {

        private final Deque<Candidate> entries = new ArrayDeque<>();
        private final long horizonNanos;
        private volatile boolean isDecided;

        Round(long horizonNanos) {
            this.horizonNanos = horizonNanos;
        }

        Attempt attempt(Candidate candidate) {
            boolean endsEarly = horizonNanos < candidate.scenario().duration().toNanos();
            return new Attempt(candidate.scenario(), candidate.seed(), endsEarly ? horizonNanos : Long.MAX_VALUE);
        }

        void add(Candidate candidate) {
            if (!tried.contains(attempt(candidate)) && isAllowed.test(candidate.scenario())) {
                entries.addLast(candidate);
                pool.submit(() -> execute(attempt(candidate)));
            }
        }

        private Outcome execute(Attempt attempt) {
            // a run reports its progress at the same events on every machine
            ProgressListener limit = (nowNanos, endNanos, soFar) -> {
                if (nowNanos > attempt.horizonNanos() || soFar > eventsPerRun) {
                    throw new CancellationException("the run has passed its limit");
                }
            };
            Run run = null;
            Capsule capsule = null;
            try {
                LogKinds log = new LogKinds(attempt.scenario().cluster());
                run = Runner.prepare(attempt.scenario(), attempt.seed(), context == null ? List.of() : List.of(log));
                Violation found = run.findViolation(ProgressListener.both(
                                limit, ProgressListener.cancellingWhen(() -> isDecided || isOver.getAsBoolean())))
                        .orElse(null);
                if (found != null
                        && (mayFailInCalmPhase || !run.hasBegunCalmPhase())
                        && FailureShape.of(found).equals(shape)
                        && (context == null || context.accepts(log.before(found)))) {
                    capsule = Capsule.of(run, found).withLog(context);
                }
            } catch (RuntimeException _) {
                // A scenario that was cancelled, is invalid or hits a defect does not reproduce the failure.
            }
            return new Outcome(capsule, run == null ? 0 : run.dispatchedEvents());
        }
    }
}
