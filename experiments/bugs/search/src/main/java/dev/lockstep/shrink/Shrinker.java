package dev.lockstep.shrink;

import com.google.common.base.Stopwatch;
import com.google.common.base.Suppliers;
import com.google.common.base.Ticker;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LogContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Searches for the simplest scenario that reproduces a failure, with its seed or another. An instance can shrink several
 * failures in sequence; {@link #stop} applies to the current one and all later ones.
 *
 * <p>If the violation names a log index or height above 16, the end of the run is tried alone with hundreds of seeds, except
 * for whole servers and runs with administrative actions.
 *
 * <p>A generated workload triggers a bug in many ways, so it is replaced by a script only after faults and nodes are
 * removed. It stays if the script keeps more than 128 operations, or more than 32 and half of the original number.
 */
public final class Shrinker {

    /** The number of steps that a reader takes in at a glance. Removing more is not worth runs with other seeds at first. */
    @Internal
    public static final int READABLE_STEPS = 3;

    /** After a stop, the original run still gets this many events to reproduce the failure. */
    private static final long SHORT_RUN_EVENTS = 50_000;

    /** The wall-clock limit for those events. */
    private static final Duration SHORT_RUN_TIME = Duration.ofSeconds(1);

    private final ShrinkLimits limits;
    private final Ticker clock;
    private @Nullable Duration timeLimit;
    private Function<Scenario, Simplifier<Scenario>> simplifiers =
            scenario -> new ScenarioSimplifier(Frame.of(scenario));
    private Predicate<Scenario> isAllowed = scenario -> true;
    private @Nullable ConsoleProgress progress;
    private volatile boolean isStopped;

    /** Creates a shrinker that applies the given limits to each failure. */
    public Shrinker(ShrinkLimits limits) {
        this(limits, Ticker.systemTicker());
    }

    Shrinker(ShrinkLimits limits, Ticker clock) {
        this.limits = limits;
        this.clock = clock;
    }

    /**
     * Stops shrinking a failure after a wall-clock time, as {@link #stop} does. The time never steers the search, so it matters
     * only if it is reached.
     *
     * @param limit includes the run that confirms the failure; null for none, which is the default
     */
    @Internal
    public Shrinker stoppingAfter(@Nullable Duration limit) {
        timeLimit = limit;
        return this;
    }

    /** Applies a caller's constraints: its simplifier replaces the default one, and only allowed candidates run. */
    @Internal
    public Shrinker constrainedBy(Simplifier<Scenario> simplifier, Predicate<Scenario> allowed) {
        simplifiers = scenario -> simplifier;
        isAllowed = allowed;
        return this;
    }

    /** Shows the first run, the candidates and any time limit on a progress line. */
    @Internal
    public Shrinker showing(ConsoleProgress line) {
        progress = line;
        return this;
    }

    /** Stops shrinking, which then returns the smallest failing run so far. May be called from any thread. */
    public void stop() {
        isStopped = true;
    }

    /**
     * Shrinks a failure. The original scenario always runs first, to confirm that it fails.
     *
     * @param resolved the scenario with all faults and actions listed explicitly, as returned by
     *     {@link Capsule#resolvedScenario}
     * @param violation the violation to reproduce
     * @throws NotReproducedException if the scenario does not violate the same check and rule
     * @throws CancellationException if shrinking is stopped before a long original run has reproduced the failure
     */
    public Shrunk shrink(Scenario resolved, long seed, Violation violation, ShrinkListener listener) {
        return shrink(resolved, seed, violation, null, listener);
    }

    /** Shrinks the failure of a capsule, and preserves the log lines that distinguish it from other variants. */
    @Internal
    public Shrunk shrink(Capsule capsule, ShrinkListener listener) {
        return shrink(capsule.resolvedScenario(), capsule.seed(), capsule.violation(), capsule.log(), listener);
    }

    private Shrunk shrink(
            Scenario resolved, long seed, Violation violation, @Nullable LogContext log, ShrinkListener caller) {
        // The original description and window would not apply to the shrunk scenario.
        Scenario scenario = resolved.toBuilder().description("").window(null).build();
        BooleanSupplier isOver = stopCondition();
        Run first = Runner.prepare(scenario, seed);
        Capsule original = original(first, violation, isOver).withLog(log);
        Simplifier<Scenario> simplifier = simplifiers.apply(scenario);
        ShrinkListener listener = shown(caller);
        Descent descent = new Descent(scenario, original, simplifier, listener);
        try (CandidateRunner runner = new CandidateRunner(
                scenario, original, first.hasBegunCalmPhase(), limits, isAllowed, isOver, descent::tried)) {
            BooleanSupplier isHalfSpent = runner.afterOneIn(2);
            descent.thinOut(runner);
            if (scenario.deployment().capabilities().isExpensive()) {
                descent.removeStepsFirst(runner);
            }
            descent.nameSlowThreads(runner);
            // A generated workload triggers a bug in many ways, so it survives changes that a minimal script does not.
            runner.phase(isHalfSpent, () -> descent.descendWithOtherSeeds(runner));
            descent.shortenLog(runner);
            descent.descendWithScript(runner, true);
            descent.retryFrom(new Descent(scenario, original, simplifier, listener), runner);
            descent.descendWithOtherSeeds(runner);
            descent.descendWithoutTriggers(runner);
            Capsule simplest = descent.capsule();
            return new Shrunk(
                    simplest,
                    Steps.count(resolved),
                    Steps.count(descent.scenario()),
                    runner.runs(),
                    runner.events(),
                    runner.isOver());
        }
    }

    private BooleanSupplier stopCondition() {
        Duration limit = timeLimit;
        if (limit == null) {
            return () -> isStopped;
        }
        if (progress != null) {
            progress.limitedTo(limit);
        }
        long startNanos = clock.read();
        return () -> isStopped || clock.read() - startNanos > TimeUnit.NANOSECONDS.convert(limit);
    }

    private ShrinkListener shown(ShrinkListener listener) {
        ConsoleProgress line = progress;
        if (line == null) {
            return listener;
        }
        line.update("shrinking");
        return (runs, steps) -> {
            line.update("shrinking, run " + runs + "; faults and actions left: " + steps);
            listener.tried(runs, steps);
        };
    }

    private Capsule original(Run run, Violation violation, BooleanSupplier isOver) {
        Supplier<Stopwatch> sinceOver = Suppliers.memoize(() -> Stopwatch.createStarted(clock));
        BooleanSupplier isLate =
                () -> isOver.getAsBoolean() && sinceOver.get().elapsed(TimeUnit.NANOSECONDS) > SHORT_RUN_TIME.toNanos();
        ProgressListener cancelling = ProgressListener.cancellingWhen(() -> isLate.getAsBoolean()
                || (isOver.getAsBoolean() && run.simulation().events() > SHORT_RUN_EVENTS));
        ProgressListener listener = progress == null
                ? cancelling
                : ProgressListener.both(cancelling, ProgressListener.atEveryPosition(progress::pollAt));
        Violation found = OrderedExecutor.callUnless(isLate, () -> run.findViolation(listener))
                .orElseThrow(() -> new NotReproducedException(
                        "the failure no longer reproduces; the capsule has a violation of " + violation.invariant(),
                        List.of()));
        // throw sites move with the source, and older capsules have no rule
        String rule = violation.facts().rule();
        boolean isOtherRule = !rule.isEmpty()
                && !found.facts().rule().isEmpty()
                && !rule.equals(found.facts().rule());
        if ((!found.invariant().equals(violation.invariant()) || isOtherRule) && !found.supersedes(violation)) {
            throw new NotReproducedException(
                    "the capsule has a violation of " + violation.invariant()
                            + (found.invariant().equals(violation.invariant()) ? " with the rule " + rule : "")
                            + "; the new run has a " + found.text(),
                    List.of(found));
        }
        return Capsule.of(run, found);
    }
}
