package dev.lockstep.property;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.generate.DerivedDeadlines;
import dev.lockstep.explore.hunt.GeneratedRun;
import dev.lockstep.explore.hunt.Shortcuts;
import dev.lockstep.fault.Fault;
import dev.lockstep.host.Observer;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;

/**
 * One try of a property, whose runs may execute on any thread. The deadlines of a scenario from exploration hold only as generated,
 * so the property receives it with the progress check instead, and {@link Simulations#check} restores the deadlines, or derives
 * them again if the property has changed the scenario.
 */
final class ExploredTry {

    private static final String UNFINISHED = "runs that did not finish within their try";

    private final RunningProperty property;
    private final Thread thread = Thread.currentThread();
    private final TestClassLoader loader = TestClassLoader.ofThisThread();

    /** The generated scenario for each one from exploration that the property has received. */
    private final Map<Scenario, Scenario> generated = new ConcurrentHashMap<>();

    private final Set<Fault> generatedFaults = ConcurrentHashMap.newKeySet();
    private final TriedRuns recent = new TriedRuns();
    private final Set<Scenario> failedAsGenerated = ConcurrentHashMap.newKeySet();

    /** The number of runs that are in flight or were cancelled. */
    private final AtomicInteger unfinished = new AtomicInteger();

    private final PropertyChecks checks;

    private volatile boolean hasRun;
    private volatile boolean hasRunGenerated;
    private volatile boolean hasEnded;
    private volatile boolean hasFailed;

    /** A run and its result. */
    record Finished(Scenario scenario, RunResult result) implements GeneratedRun.Outcome {

        @Override
        public CheckStatus status() {
            return result.status();
        }
    }

    ExploredTry(RunningProperty property) {
        this.property = property;
        // the runs of shrinking are not counted
        checks = property.isFalsified() ? new PropertyChecks() : property.checks();
    }

    RunningProperty property() {
        return property;
    }

    PropertyChecks checks() {
        return checks;
    }

    TriedRuns recent() {
        return recent;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    boolean isOnThisThread() {
        return thread.equals(Thread.currentThread());
    }

    /** Replaces the deadlines with the progress check of a bounded run, whose limits follow from the scenario that is run. */
    static Scenario withoutDeadlines(Scenario scenario) {
        Checks explored = scenario.checks();
        Checks checks = Checks.defaults()
                .withNodeFailures(explored.nodeFailurePolicy(), explored.restartFailedAfter())
                .withApplicationChecksOf(explored);
        if (explored.hasSetLinearizability()) {
            checks = explored.linearizability() ? checks.withLinearizability() : checks.withoutLinearizability();
        }
        return ScenarioSpace.withChecks(scenario, ScenarioSpace.outlasting(scenario.duration(), checks));
    }

    /** Executes the try, and discards it if the property's change does not fit the generated scenario. */
    TryExecutionResult execute(TryExecutor attempt, List<Object> parameters) {
        List<Object> received = new ArrayList<>(parameters);
        for (int i = 0; i < received.size(); i++) {
            if (received.get(i) instanceof Scenario scenario) {
                received.set(i, visible(scenario, i));
            }
        }
        boolean hasScenario = parameters.stream().anyMatch(Scenario.class::isInstance);
        Supplier<TryExecutionResult> once = () -> unwrapped(attempt.execute(hasScenario ? received : parameters));
        TryExecutionResult result = null;
        try {
            result = CurrentTry.during(this, () -> reviewed(once.get()));
            if (result.isSatisfied()) {
                noteOmissions();
            }
            return result;
        } finally {
            hasFailed = result == null || result.isFalsified();
            hasEnded = true;
        }
    }

    private Scenario visible(Scenario scenario, int parameter) {
        boolean isExplored = property.explored().contains(scenario);
        Scenario visible = CurrentTry.labelled(
                isExplored && property.hidesDeadlines(parameter) ? withoutDeadlines(scenario) : scenario, this);
        if (isExplored) {
            generated.put(visible, scenario);
        }
        if (isExplored || property.generatesFaults(parameter)) {
            generatedFaults.addAll(scenario.faults().faults());
        }
        return visible;
    }

    /** Replaces the exception of a future with its cause, so that a failure is shrunk and discarded as on the try's own thread. */
    private TryExecutionResult unwrapped(TryExecutionResult result) {
        Throwable thrown = result.throwable().orElse(null);
        boolean isWrapped = thrown instanceof ExecutionException || thrown instanceof CompletionException;
        Throwable cause = thrown != null && isWrapped ? thrown.getCause() : null;
        return cause == null || !result.isFalsified() || (generated.isEmpty() && !hasRun)
                ? result
                : unwrapped(TryExecutionResult.falsified(cause));
    }

    private void noteOmissions() {
        Omissions omissions = property.omissions();
        boolean hidesDeadlines = !generated.keySet().containsAll(generated.values());
        if (unfinished.get() > 0) {
            omissions.addOfTry(UNFINISHED);
        } else if (hidesDeadlines && !hasRunGenerated) {
            omissions.addOfTry("liveness bounds (a try did not pass its scenario to Simulations.check)");
        }
    }

    private TryExecutionResult reviewed(TryExecutionResult result) {
        Throwable failure = result.throwable().orElse(null);
        if (failure == null || !result.isFalsified() || generated.isEmpty() || hasRun || !isFromValidation(failure)) {
            return result;
        }
        property.omissions().discard("the changed scenario is invalid", failure);
        // jqwik would search all simplifications of an invalid shrinking candidate
        return property.isFalsified() ? TryExecutionResult.satisfied() : TryExecutionResult.invalid();
    }

    private static boolean isFromValidation(Throwable failure) {
        return failure instanceof IllegalArgumentException
                && Stream.of(failure.getStackTrace())
                        .anyMatch(frame -> frame.getClassName().equals(ScenarioBuilder.class.getName()));
    }

    /** Returns whether a violation is that of a scenario which the property has not changed. */
    boolean isAsGenerated(ViolationError error) {
        return failedAsGenerated.contains(error.scenario());
    }

    /** Runs and counts a scenario, as exploration would if the try has received it. */
    Finished run(Scenario scenario, long seed) {
        Supplier<Finished> run = () -> {
            Finished finished = simulate(scenario, seed);
            hasRun = true;
            checks.add(scenario, finished);
            return finished;
        };
        // the threads of a pool may not see the test's protocols
        return isOnThisThread() ? run.get() : loader.call(run);
    }

    private Finished simulate(Scenario scenario, long seed) {
        PlannedRun complete = unchanged(scenario, seed).orElse(null);
        Scenario checked = complete == null ? withDerivedDeadlines(scenario, seed) : complete.scenario();
        hasRunGenerated |= complete != null;
        if (hasEnded && !hasFailed) {
            // the run was still queued when its try ended
            property.omissions().addOfTry(UNFINISHED);
        }
        boolean isCancelled = false;
        unfinished.incrementAndGet();
        try {
            Finished finished = complete == null
                    ? finish(new PlannedRun(checked, seed), Shortcuts.NONE)
                    : finish(complete, Shortcuts.EARLY_END);
            if (complete != null && !finished.result.held()) {
                failedAsGenerated.add(finished.scenario);
            }
            return finished;
        } catch (CancellationException e) {
            isCancelled = true;
            throw e;
        } finally {
            // saving a cancelled run would repeat it without a time limit
            if (!isCancelled && !hasEnded) {
                recent.add(checked, seed);
                unfinished.decrementAndGet();
            }
        }
    }

    /** Returns the generated run, if the property has changed at most its name and description. */
    private Optional<PlannedRun> unchanged(Scenario scenario, long seed) {
        return generated.entrySet().stream()
                .filter(entry -> nameless(entry.getKey()).equals(nameless(scenario)))
                .map(entry -> new PlannedRun(
                        RecordCopy.with(entry.getValue(), "name", scenario.name()),
                        seed,
                        null,
                        !property.isFalsified() && property.explored().hasTrials(entry.getValue())))
                .findFirst();
    }

    private static Scenario nameless(Scenario scenario) {
        return scenario.edit().name("unnamed").description("").toScenario();
    }

    /** Adds deadlines to a changed scenario, unless it still has them, or the property has built it from scratch. */
    private Scenario withDerivedDeadlines(Scenario scenario, long seed) {
        Comparator<Scenario> byLikeness = Comparator.comparingLong(source -> likeness(source, scenario));
        Scenario source = generated.keySet().stream()
                .filter(visible -> likeness(visible, scenario) > 0)
                .max(byLikeness.thenComparing(Scenario::toYaml))
                .orElse(null);
        Scenario complete = source == null ? null : generated.get(source);
        if (complete == null || complete.equals(source)) {
            return scenario;
        }
        hasRunGenerated = true;
        return DerivedDeadlines.addTo(scenario, complete, seed);
    }

    private static long likeness(Scenario source, Scenario scenario) {
        return Stream.of(
                        CurrentTry.isBuiltFrom(source, scenario),
                        source.workload().equals(scenario.workload()),
                        source.faults().size() > 0 && source.faults().equals(scenario.faults()))
                .filter(isSame -> isSame)
                .count();
    }

    /** Returns a listener that also cancels a run whose result is no longer awaited. */
    private ProgressListener progress(Scenario scenario) {
        return ProgressListener.interruptible(ProgressListener.both(
                ProgressListener.cancellingWhen(() -> hasFailed || property.hasEnded()), property.progress(scenario)));
    }

    /** Returns the run itself, unless one of its prolonged trials fails. The others are only counted. */
    private Finished finish(PlannedRun planned, Shortcuts shortcuts) {
        boolean hasGeneratedFaults =
                planned.scenario().faults().faults().stream().anyMatch(generatedFaults::contains);
        List<Finished> runs = new GeneratedRun<>(
                        planned,
                        shortcuts,
                        scenario -> new Execution(scenario, planned.seed(), hasGeneratedFaults, progress(scenario)))
                .execute();
        runs.stream()
                .skip(1)
                .filter(run -> run.status() != CheckStatus.FAILED)
                .forEach(run -> checks.add(run.scenario, run.result, List.of()));
        return runs.getLast().status() == CheckStatus.FAILED ? runs.getLast() : runs.getFirst();
    }

    private record Execution(Scenario runnable, long seed, boolean hasGeneratedFaults, ProgressListener progress)
            implements GeneratedRun.Execution<Finished> {

        @Override
        public Finished execute(List<Observer> observers, Function<Run, ProgressListener> stopping) {
            Run run = Runner.prepare(runnable, seed, observers).likelyToFail();
            RunResult result = run.execute(ProgressListener.both(progress, stopping.apply(run)));
            return new Finished(runnable, hasGeneratedFaults ? GeneratedFaults.declaredIn(result) : result);
        }
    }
}
