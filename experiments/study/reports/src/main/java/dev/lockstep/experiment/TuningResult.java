package dev.lockstep.experiment;

import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.tuning.Tuning;
import dev.lockstep.tuning.Verification;
import dev.lockstep.views.OutcomeText;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The best setting that a {@link TuningExperiment} found. If nothing was better, that is the unchanged scenario. Otherwise the
 * estimates come from held-out seeds, because a search favours settings that were lucky with its own.
 *
 * <p>The accessors throw an {@link AssertionError} if a check failed in the unchanged scenario or with the best setting. All but
 * {@link #before} also do if that setting crosses a threshold. {@link #assertPassed} further requires that no check failed
 * with a rejected setting, and that none is undecided in the unchanged scenario or with the best setting. It does not
 * require an improvement.
 */
public final class TuningResult extends StudyResult<TuningResult> {

    private final Tuning tuning;
    private final Outcome outcome;

    TuningResult(Tuning tuning, Outcome outcome) {
        this.tuning = tuning;
        this.outcome = outcome;
    }

    /** Returns the scenario with the best setting applied, and with the load under which it ran. */
    public Scenario scenario() {
        return ScenarioTree.asWritten(tuning.plan().scenario())
                .with(feasible().standaloneSetting().assignments())
                .bind();
    }

    /** Returns the new values in YAML by path, for only the fields that changed. */
    public Map<String, String> settings() {
        return feasible().setting().changes();
    }

    /**
     * Returns the goal's value in the unchanged scenario, in the metric's unit.
     *
     * @throws NoSuchElementException if a run has no value
     */
    public Estimate before() {
        require(tuning.held());
        Verification heldOut = tuning.verification();
        return measured(heldOut == null ? tuning.start() : heldOut.start());
    }

    /** Like {@link #before}, with the best setting. */
    public Estimate after() {
        Verification heldOut = feasible().verification();
        return measured(heldOut == null ? tuning.found() : heldOut.found());
    }

    /**
     * Returns the relative improvement, paired by seed: 0.2 is 20% better. It is empty if nothing changed, or if the values have
     * no ratio, as when the first is 0.
     */
    public Optional<Estimate> gain() {
        return Optional.ofNullable(feasible().verification()).map(Verification::gain);
    }

    /** Returns whether the held-out seeds confirm a statistically significant gain. */
    public boolean isImproved() {
        Verification heldOut = feasible().verification();
        return heldOut != null && heldOut.isConfirmed();
    }

    /** Returns whether the search ended because no step gained more, and not because of its budget. */
    public boolean hasConverged() {
        return feasible().ending() == Tuning.Ending.NOTHING_GAINS;
    }

    @Override
    Outcome outcome() {
        return outcome;
    }

    private Tuning feasible() {
        require(tuning.held() && tuning.keepsBounds());
        return tuning;
    }

    private void require(boolean isSound) {
        if (!isSound) {
            throw new AssertionError(OutcomeText.explanation(outcome));
        }
    }

    private Estimate measured(@Nullable Estimate estimate) {
        if (estimate == null) {
            throw new NoSuchElementException(tuning.plan().goal().name() + " was not measured in every run");
        }
        return estimate;
    }
}
