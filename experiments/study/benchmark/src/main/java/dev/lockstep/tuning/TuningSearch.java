package dev.lockstep.tuning;

import dev.lockstep.control.search.Domain;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.sweep.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a search: a known setting, the proposals of a first phase, and then a coordinate search. For each parameter, that tries distant values first and then closer ones,
 * continuing from every accepted value. It cycles through the parameters until none yields a gain, and never evaluates
 * a setting twice. The steps are deterministic unless the search is stopped.
 *
 * <p>After the first phase, each changed parameter returns to its original value if it hardly contributes. That is so
 * if the objective then worsens by at most a fifth of {@code --gain} (1 % by default), or by at most {@code --gain} (5
 * %) without statistical significance.
 *
 * <p>The first phase needs at least two parameters and 16 settings, and takes up to a third of {@code --budget}.
 */
final class TuningSearch {

    private final List<Parameter> parameters;
    private final Seeds seeds;
    private final Evaluator evaluator;
    private final Acceptance acceptance;
    private final BooleanSupplier isOver;
    private final List<Step> steps = new ArrayList<>();
    private final Map<Integer, Evaluation> evaluations = new HashMap<>();
    private final Set<Setting> seen = new HashSet<>();
    private final Evaluation start;
    private final Setting known;
    private Setting setting = Setting.START;
    private Evaluation best;
    private int bestStep;
    private boolean isStopped;

    /** The description of an attempted change. */
    private record Move(String what, String from, String to) {}

    /**
     * Creates a search.
     *
     * @param known a setting to try first; {@link Setting#START} for none
     * @param start the evaluation of the original scenario
     * @param isOver returns whether the search must stop
     */
    TuningSearch(
            List<Parameter> parameters,
            Seeds seeds,
            Evaluator evaluator,
            Acceptance acceptance,
            Evaluation start,
            Setting known,
            BooleanSupplier isOver) {
        this.parameters = List.copyOf(parameters);
        this.seeds = seeds;
        this.evaluator = evaluator;
        this.acceptance = acceptance;
        this.start = start;
        this.known = known;
        this.best = start;
        this.isOver = isOver;
        seen.add(setting);
        evaluations.put(0, start);
    }

    /** Runs the search, after a first phase that may {@link #propose} settings. */
    void run(Consumer<TuningSearch> firstPhase) {
        if (!known.changes().isEmpty() && !isOver.getAsBoolean() && seen.add(known)) {
            attempt(new Move(Step.KNOWN, "original", known.text()), known);
        }
        firstPhase.accept(this);
        undoNeedlessChanges();
        int withoutGain = 0;
        for (int turn = 0; withoutGain < parameters.size() && !isStopped; turn++) {
            boolean hasGained = optimize(parameters.get(turn % parameters.size()));
            // A parameter that has just converged cannot gain again until another one changes.
            withoutGain = hasGained ? 1 : withoutGain + 1;
        }
    }

    /** Tries a setting as a step, and returns its evaluation, or null if it has none. */
    @Nullable
    Evaluation propose(Setting candidate) {
        seen.add(candidate);
        Move move = modelMove(candidate);
        Evaluation evaluation = measure(move, candidate);
        if (evaluation != null) {
            apply(move, candidate, evaluation, () -> acceptance.decide(best, evaluation));
        }
        return evaluation;
    }

    /** Lists a probe in which a check failed among the steps. */
    void recordFailedProbe(Setting probe, Evaluation evaluation) {
        seen.add(probe);
        recordFailure(modelMove(probe), evaluation);
    }

    /** Returns to the original scenario, because the best setting did not pass its validation. */
    void withdraw(String reason) {
        apply(
                new Move("setting", "step " + bestStep, "original"),
                Setting.START,
                start,
                () -> new Acceptance.Decision(Verdict.KEPT, reason, null, null));
    }

    private Move modelMove(Setting candidate) {
        return new Move(Step.MODEL, bestStep == 0 ? "original" : "step " + bestStep, candidate.text());
    }

    /** Ends the search if it must stop, and returns whether it has ended. */
    boolean checkStopped() {
        isStopped |= isOver.getAsBoolean();
        return isStopped;
    }

    /**
     * Restores the parameters that do not contribute to a setting with several changes. A probe gives them arbitrary
     * values, which could do harm in other scenarios. All losses are relative to the same setting, so they cannot add up.
     */
    private void undoNeedlessChanges() {
        Evaluation reference = best;
        List<Parameter> blocked = new ArrayList<>();
        for (Parameter parameter : parameters) {
            if (undo(parameter, reference) == Verdict.REFUSED) {
                blocked.add(parameter);
            }
        }
        // The original value of one parameter may only be valid with that of a later one.
        blocked.forEach(parameter -> undo(parameter, reference));
    }

    /** Tries the original value of a parameter, and returns the verdict, or null if there was nothing to try. */
    private @Nullable Verdict undo(Parameter parameter, Evaluation reference) {
        Setting simpler = setting.with(parameter, parameter.start());
        if (!best.meetsBounds() || seen.contains(simpler) || checkStopped()) {
            return null;
        }
        seen.add(simpler);
        Move move = new Move(parameter.path(), setting.value(parameter), parameter.start());
        Evaluation evaluation = measure(move, simpler);
        if (evaluation != null) {
            apply(move, simpler, evaluation, () -> acceptance.simplify(reference, best, evaluation));
        }
        return steps.getLast().verdict();
    }

    /** Returns the steps tried so far. */
    List<Step> steps() {
        return List.copyOf(steps);
    }

    /** Returns the evaluation of each step that has one, by its number. That of the original scenario has the number 0. */
    Map<Integer, Evaluation> evaluations() {
        return evaluations;
    }

    /** Returns the best setting so far. */
    Setting setting() {
        return setting;
    }

    /** Returns the evaluation of the best setting. */
    Evaluation best() {
        return best;
    }

    /** Returns the evaluation of the original scenario. */
    Evaluation start() {
        return start;
    }

    /** Returns whether the search was stopped before it converged. */
    boolean isStopped() {
        return isStopped;
    }

    private boolean optimize(Parameter parameter) {
        Domain domain = parameter.domain();
        boolean hasGained = false;
        for (int neighborhood = 0; neighborhood < domain.neighborhoods(); neighborhood++) {
            while (!isStopped && tryNeighbors(parameter, domain, neighborhood)) {
                hasGained = true;
            }
        }
        return hasGained;
    }

    /** Tries the values of one neighborhood in order, and returns true as soon as one is accepted. */
    private boolean tryNeighbors(Parameter parameter, Domain domain, int neighborhood) {
        for (String value : domain.neighbors(setting.value(parameter), neighborhood)) {
            Setting candidate = setting.with(parameter, value);
            if (!seen.contains(candidate)) {
                if (checkStopped()) {
                    return false;
                }
                seen.add(candidate);
                if (attempt(new Move(parameter.path(), setting.value(parameter), value), candidate)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Tries a step, and returns whether it was accepted. */
    private boolean attempt(Move move, Setting candidate) {
        Evaluation evaluation = measure(move, candidate);
        return evaluation != null && apply(move, candidate, evaluation, () -> acceptance.decide(best, evaluation));
    }

    /** Runs a step. If that yields no result to decide on, records the step and returns null. */
    private @Nullable Evaluation measure(Move move, Setting candidate) {
        Evaluation evaluation;
        try {
            evaluation = evaluator.evaluate(candidate, seeds);
        } catch (InvalidInputException e) {
            recordStep(move, null, new Acceptance.Decision(Verdict.REFUSED, message(e), null, null));
            return null;
        }
        if (evaluation == null) {
            isStopped = true;
            recordStep(move, null, new Acceptance.Decision(Verdict.CUT_OFF, "the search ended first", null, null));
            return null;
        }
        if (!evaluation.failures().isEmpty()) {
            recordFailure(move, evaluation);
            return null;
        }
        return evaluation;
    }

    private boolean apply(Move move, Setting candidate, Evaluation evaluation, Supplier<Acceptance.Decision> onGoal) {
        // Losses are relative to the original scenario, so that they cannot add up.
        Acceptance.Decision decision = ServiceLevel.loss(start.service(), evaluation.service())
                .map(loss -> new Acceptance.Decision(Verdict.REVERTED, loss, null, null))
                .orElseGet(onGoal);
        recordStep(move, evaluation, decision);
        if (decision.verdict() != Verdict.KEPT) {
            return false;
        }
        setting = candidate;
        best = evaluation;
        bestStep = steps.size();
        return true;
    }

    private void recordFailure(Move move, Evaluation evaluation) {
        String failure = evaluation.failures().get(0).violation().invariant() + " failed with seed "
                + evaluation.failures().get(0).seed();
        recordStep(move, null, new Acceptance.Decision(Verdict.FAILED, failure, null, null));
    }

    private void recordStep(Move move, @Nullable Evaluation evaluation, Acceptance.Decision decision) {
        steps.add(new Step(
                steps.size() + 1,
                move.what(),
                move.from(),
                move.to(),
                evaluation == null || !evaluation.hasValues() ? null : evaluation.value(),
                decision.gain(),
                decision.level(),
                decision.verdict(),
                decision.reason()));
        if (evaluation != null) {
            evaluations.put(steps.size(), evaluation);
        }
    }

    private static String message(InvalidInputException rejection) {
        return String.valueOf(rejection.getMessage()).replaceAll("\\s*\\R\\s*", " ");
    }
}
