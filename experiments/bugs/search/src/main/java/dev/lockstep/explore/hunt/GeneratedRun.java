package dev.lockstep.explore.hunt;

import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.generate.EarlyEnd;
import dev.lockstep.explore.generate.Trials;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The procedure for a generated run, in exploration and in properties.
 *
 * <ol>
 *   <li>A run with {@link Trials} lasts to its end. Its stalled trials are then prolonged, each as an ordinary run, until one fails.
 *   <li>An ordinary run may {@linkplain EarlyEnd end early}. Unless it then passes, it is repeated at its whole length.
 * </ol>
 *
 * @param <R> what the caller collects from a simulation
 */
@Internal
public final class GeneratedRun<R extends GeneratedRun.Outcome> {

    private final PlannedRun planned;
    private final Shortcuts shortcuts;
    private final Function<Scenario, Execution<R>> executions;

    /** The result of one simulation. */
    public interface Outcome {

        /** Returns the status of its verdict. */
        CheckStatus status();
    }

    /** One simulation of a scenario, with the seed of the planned run. */
    public interface Execution<R> {

        /** Returns the scenario to simulate, which may be a copy with instrumented classes. */
        Scenario runnable();

        /** Simulates it with further observers, and with a listener that may stop it. */
        R execute(List<Observer> observers, Function<Run, ProgressListener> stopping);
    }

    public GeneratedRun(PlannedRun planned, Shortcuts shortcuts, Function<Scenario, Execution<R>> executions) {
        this.planned = planned;
        this.shortcuts = shortcuts;
        this.executions = executions;
    }

    /** Returns the outcome of the run, followed by those of its prolonged trials. Only the last one can be a failure. */
    public List<R> execute() {
        if (!planned.hasTrials()) {
            return List.of(untilSettled(planned.scenario()));
        }
        Execution<R> episodes = executions.apply(planned.scenario());
        Trials trials = new Trials(episodes.runnable(), planned.seed());
        List<R> outcomes = new ArrayList<>();
        outcomes.add(episodes.execute(List.of(trials), _ -> ProgressListener.NONE));
        for (Scenario stall : trials.prolonged(planned.scenario())) {
            if (outcomes.getLast().status() != CheckStatus.FAILED) {
                outcomes.add(untilSettled(stall));
            }
        }
        return outcomes;
    }

    private R untilSettled(Scenario scenario) {
        Execution<R> execution = executions.apply(scenario);
        if (shortcuts == Shortcuts.NONE || !EarlyEnd.isAllowed(execution.runnable(), planned.seed())) {
            return toItsEnd(execution);
        }
        EarlyEnd end = new EarlyEnd(execution.runnable());
        R outcome = execution.execute(List.of(end), end::stopping);
        // a capsule replays the whole scenario, so any verdict other than a pass must be that of the whole run
        return end.hasStopped() && outcome.status() != CheckStatus.PASSED
                ? toItsEnd(executions.apply(scenario))
                : outcome;
    }

    private R toItsEnd(Execution<R> execution) {
        return execution.execute(List.of(), _ -> ProgressListener.NONE);
    }
}
