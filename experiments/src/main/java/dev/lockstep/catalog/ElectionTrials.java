package dev.lockstep.catalog;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of all trials of one election setup.
 *
 * @param results the result of each trial
 * @param millis the measured times of the trials that elected a leader
 * @param firstElectionsWon the number of trials whose first election had a winner
 * @param wallSeconds the total wall-clock time of the trials
 */
record ElectionTrials(List<RunResult> results, double[] millis, int firstElectionsWon, double wallSeconds) {

    /**
     * Runs trials with the session's seeds.
     *
     * @throws InvalidInputException if the setup is incompatible with the scenario
     */
    static ElectionTrials run(ExperimentSession session, Scenario scenario, ElectionSetup setup, int count) {
        long beganNanos = System.nanoTime();
        List<ElectionTrial> trials = new ArrayList<>();
        List<RunResult> results = session.runTrials(count, number -> {
            ElectionTrial trial = trial(scenario, setup, session.seedOfTrial(number));
            trials.add(trial);
            return trial.trial();
        });
        List<ElectionTrial> ended = trials.subList(0, results.size());
        double[] millis = ended.stream()
                .map(ElectionTrial::millis)
                .flatMap(Optional::stream)
                .mapToDouble(Double::doubleValue)
                .toArray();
        int won = (int) ended.stream().filter(ElectionTrial::isFirstElectionWon).count();
        return new ElectionTrials(results, millis, won, (System.nanoTime() - beganNanos) / NANOS_PER_SECOND);
    }

    /**
     * Creates a trial. Errors name the seed, because it determines the crash time and so whether the scenario is long
     * enough.
     */
    private static ElectionTrial trial(Scenario scenario, ElectionSetup setup, long seed) {
        try {
            return new ElectionTrial(scenario, setup, seed);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("the trial with seed " + seed + ": " + e.getMessage(), e);
        }
    }

    /** Returns the number of trials that ended without a leader. */
    int undecided() {
        return results.size() - millis.length;
    }
}
