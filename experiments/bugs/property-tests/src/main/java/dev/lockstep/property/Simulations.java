package dev.lockstep.property;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.nio.file.Path;
import java.util.List;
import net.jqwik.api.statistics.Statistics;

/** Runs scenarios in tests. */
public final class Simulations {

    private Simulations() {}

    /**
     * Runs a scenario in virtual time and returns the result for further assertions. If a later assertion of the
     * property fails, the run is saved for replay too. An undecided run fails the test too. A property tolerates one
     * in twenty of its runs, and so fails only after its last try. {@code checks.undecided: REPORT} waives the verdict.
     * A run is also undecided if a listed fault never finds a node in its role, unless the faults differ between the runs of a property.
     *
     * <p>A {@link Simulated} parameter that comes from exploration runs with the liveness checks that it would have there, on
     * any thread. If the property has changed it, they are derived again, and the run is lengthened if they need that.
     *
     * @param seed determines every random choice of the run
     * @throws ViolationError if a check of the scenario failed
     * @throws AssertionError if the run is undecided, and not part of a property
     * @throws java.util.concurrent.CancellationException if the thread is interrupted, or the try has failed on another thread
     */
    public static RunResult check(Scenario scenario, long seed) {
        ExploredTry.Finished run = CurrentTry.of(scenario)
                .map(current -> current.run(scenario, seed))
                .orElseGet(() -> runOutsideTries(scenario, seed));
        RunResult result = run.result();
        if (!result.held()) {
            throw new ViolationError(run.scenario(), seed, result.violations().get(0));
        }
        return result;
    }

    private static ExploredTry.Finished runOutsideTries(Scenario scenario, long seed) {
        ConsoleProgress progress =
                new ConsoleProgress("run " + scenario.name(), ConsoleProgress.Unit.VIRTUAL_TIME, System.err, false);
        ProgressListener listener = ProgressListener.interruptible(progress.simulating(List.of(scenario), 1));
        ExploredTry.Finished run = new ExploredTry.Finished(
                scenario, Runner.prepare(scenario, seed).likelyToFail().execute(listener));
        RunningProperty property = RunningProperty.current();
        if (property == null) {
            PropertyChecks.concludeAlone(scenario, run.result());
        } else {
            // a method that jqwik calls before or after all tries
            property.checks().add(scenario, run);
        }
        return run;
    }

    /**
     * Replays a capsule as a regression test, like {@code lockstep replay}. Once the bug is fixed, the run differs from the
     * recorded one, and passes if the check that had failed now passes. A safety violation or an exception must not recur
     * with up to 200 further seeds either.
     *
     * <p>If the capsule records a test's own assertion, repeat that assertion on the returned result: this method cannot evaluate it.
     *
     * @throws AssertionError if a check fails, if the check that had failed is undecided or does not run, or if the capsule
     *     is of an earlier runtime revision and does not show that your code has changed
     * @throws NoVerdictException if a check threw an exception, or the run reached the event limit
     * @throws InvalidInputException if the file is not a capsule, or needs another JDK
     * @throws java.util.concurrent.CancellationException if the thread is interrupted
     */
    public static RunResult replay(Path capsule) {
        return new SavedFailure(capsule).replay();
    }

    /**
     * Adds a generated scenario to jqwik's statistics: its numbers of nodes, faults and actions, and its kinds of
     * faults. Call it from a property.
     */
    public static void count(Scenario scenario) {
        Statistics.label("nodes").collect(scenario.nodes());
        Statistics.label("faults").collect(scenario.faults().size());
        Statistics.label("actions").collect(scenario.administration().size());
        scenario.faults()
                .faults()
                .forEach(fault -> Statistics.label("kinds of faults")
                        .collect(fault.getClass().getSimpleName()));
    }
}
