package dev.lockstep.tuning;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.DesignPoints;
import dev.lockstep.sweep.Seeds;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Bayesian optimization, as the first phase of a {@link TuningSearch}. It probes settings with one run each, and
 * proposes the best one as a step when a few further probes have not beaten it. The probes have their own seed, so
 * selecting the best of them does not bias the test of the step.
 */
final class ModelGuidedSearch {

    /** Limits the cost of the models, which is cubic in the number of probes. */
    private static final int MAX_PROBES = 80;
    /** The probes without a gain after which the best one is proposed. */
    private static final int DELAY = 4;
    /** The probes per parameter without a gain after which the phase ends. */
    private static final int PATIENCE = 4;

    private static final int CANDIDATES = 256;

    private final SearchSpace space;
    private final Evaluator evaluator;
    private final double minGain;
    private final Seeds probeSeed;
    private final int unguided;
    private final ProbeSelection selection;
    private final IntFunction<double[]> points;
    private int nextPoint;

    /**
     * Creates a search.
     *
     * @param seeds the seeds of the steps
     * @param unguided the number of probes from a Sobol sequence, before the model chooses
     */
    ModelGuidedSearch(SearchSpace space, Goal goal, double minGain, Seeds seeds, Evaluator evaluator, int unguided) {
        long seed = seeds.others().others().at(0);
        this.space = space;
        this.evaluator = evaluator;
        this.minGain = minGain;
        this.probeSeed = Seeds.range(seed, seed);
        this.unguided = unguided;
        this.selection = new ProbeSelection(space, goal);
        this.points = DesignPoints.sobol(seed, space.dimensions());
    }

    /**
     * Probes and proposes steps until the probes stop gaining or the search is stopped. Also ends when the time for probes is up,
     * and then proposes the best one so far.
     */
    void run(TuningSearch search, BooleanSupplier isTimeUp) {
        selection.observe(Setting.START, search.start());
        selection.observe(search.setting(), search.best());
        Set<Setting> proposed = new HashSet<>();
        int withoutGain = 0;
        for (int probes = 1; probes <= MAX_PROBES && withoutGain < PATIENCE * space.dimensions() + 2; probes++) {
            if (isTimeUp.getAsBoolean()) {
                if (!search.checkStopped()) {
                    proposeLeader(search, proposed);
                }
                return;
            }
            Setting before = selection.leader();
            if (search.checkStopped() || !probe(next(probes), search)) {
                return;
            }
            withoutGain = selection.exceeds(selection.leader(), before, minGain) ? 0 : withoutGain + 1;
            if (withoutGain >= DELAY || probes == MAX_PROBES) {
                proposeLeader(search, proposed);
            }
        }
    }

    private void proposeLeader(TuningSearch search, Set<Setting> proposed) {
        Setting leader = selection.leader();
        // Repeating a rejected step with an equivalent setting would only spend runs and significance.
        boolean isNew = proposed.stream().allMatch(other -> selection.exceeds(leader, other, minGain));
        if (isNew && selection.exceeds(leader, search.setting(), minGain) && proposed.add(leader)) {
            selection.observe(leader, search.propose(leader));
        }
    }

    /** Runs a setting unless it is known, and returns false if the run was stopped. */
    private boolean probe(Setting setting, TuningSearch search) {
        if (selection.hasObserved(setting)) {
            return true;
        }
        try {
            Evaluation result = evaluator.evaluate(setting, probeSeed);
            if (result == null) {
                return false;
            } else if (!result.failures().isEmpty()) {
                search.recordFailedProbe(setting, result);
            }
            selection.observe(setting, result);
        } catch (InvalidInputException e) {
            selection.observe(setting, null);
        }
        return true;
    }

    private Setting next(int probes) {
        if (probes <= unguided) {
            return nextOfSequence();
        }
        Set<Setting> candidates = new LinkedHashSet<>();
        for (int i = 0; i < CANDIDATES; i++) {
            candidates.add(nextOfSequence());
        }
        Setting leader = selection.leader();
        for (int dimension = 0; dimension < space.dimensions(); dimension++) {
            for (String value : space.levels(dimension).values()) {
                candidates.add(leader.with(space.parameter(dimension), value));
            }
        }
        candidates.removeIf(selection::hasObserved);
        return candidates.isEmpty() ? leader : selection.select(candidates);
    }

    private Setting nextOfSequence() {
        return space.at(points.apply(nextPoint++));
    }
}
