package dev.lockstep.tuning;

import dev.lockstep.comparison.Difference;
import dev.lockstep.control.search.AlphaSpending;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.sweep.Estimate;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Decides which steps of a search are accepted, at the levels of {@link AlphaSpending}. Some may be false discoveries,
 * so {@link Tuner} validates the final setting as a whole.
 */
final class Acceptance {

    /** The fraction of the minimum gain that counts as no difference. */
    private static final double NEGLIGIBLE = 0.2;

    private static final String UNKNOWN_GAIN = "a lower bound shows no gain";

    private final Goal goal;
    private final double minGain;
    private final AlphaSpending levels = new AlphaSpending();

    /**
     * Creates an acceptance test.
     *
     * @param minGain the minimum relative gain of an accepted step
     */
    Acceptance(Goal goal, double minGain) {
        this.goal = goal;
        this.minGain = minGain;
    }

    /**
     * The decision on one step.
     *
     * @param gain see {@link Step}
     * @param level see {@link Step}
     */
    record Decision(
            Verdict verdict,
            String reason,
            @Nullable Estimate gain,
            @Nullable Double level) {}

    /** Decides whether a candidate replaces the best setting so far. Both must have run with the same seeds. */
    Decision decide(Evaluation best, Evaluation candidate) {
        Decision decision = best.meetsBounds() ? improve(best, candidate) : repair(best, candidate);
        if (decision.verdict() == Verdict.KEPT) {
            levels.restart();
        }
        return decision;
    }

    /**
     * Decides whether a simpler setting replaces the best one, which meets the bounds. Compared with the reference, it
     * may lose a fifth of the minimum gain, or the minimum gain if the loss is not significant.
     */
    Decision simplify(Evaluation reference, Evaluation best, Evaluation simpler) {
        Estimate gain = goal.gain(best, simpler);
        if (!simpler.meetsBounds()) {
            return new Decision(Verdict.REVERTED, describeViolations(simpler), gain, null);
        } else if (!simpler.hasValues()) {
            return new Decision(Verdict.REVERTED, "a run has no " + goal.name(), null, null);
        } else if (goal.isCensored(simpler)) {
            return new Decision(Verdict.REVERTED, UNKNOWN_GAIN, null, null);
        }
        Difference difference = Difference.of(goal.name(), "", reference.values(), simpler.values());
        double tolerance = (difference.isSignificant() ? NEGLIGIBLE : 1) * minGain * Math.abs(difference.first());
        return -goal.better(difference.difference().mean()) <= tolerance
                ? new Decision(Verdict.KEPT, "needless change", gain, null)
                : new Decision(Verdict.REVERTED, "necessary change", gain, null);
    }

    /** Decides on the goal, when the best setting meets all bounds. The candidate must meet them too. */
    private Decision improve(Evaluation best, Evaluation candidate) {
        Estimate gain = goal.gain(best, candidate);
        if (!candidate.meetsBounds()) {
            return new Decision(Verdict.REVERTED, describeViolations(candidate), gain, null);
        }
        if (!candidate.hasValues()) {
            return new Decision(Verdict.REVERTED, "a run has no " + goal.name(), null, null);
        }
        if (goal.isCensored(best) || goal.isCensored(candidate)) {
            return withLowerBound(best, candidate, gain);
        }
        Difference difference = Difference.of(goal.name(), "", best.values(), candidate.values());
        return test(difference, goal.better(difference.difference().mean()), gain, "");
    }

    /** Decides on the amount of violation alone, while the best setting violates a bound. */
    private Decision repair(Evaluation best, Evaluation candidate) {
        Estimate gain = goal.gain(best, candidate);
        if (!candidate.hasValues()) {
            return new Decision(Verdict.REVERTED, "a run has no " + goal.name(), null, null);
        }
        if (candidate.meetsBounds()) {
            return new Decision(Verdict.KEPT, "meets the thresholds", gain, null);
        }
        Difference difference = Difference.of("excess", "", best.excesses(), candidate.excesses());
        return test(difference, -difference.difference().mean(), gain, "excess over the thresholds: ");
    }

    private Decision test(Difference difference, double better, @Nullable Estimate gain, String of) {
        double level = levels.nextLevel();
        double fraction = difference.first() == 0 ? Double.POSITIVE_INFINITY : better / Math.abs(difference.first());
        boolean isEnough = better > 0 && fraction >= minGain;
        boolean isSignificant = difference.probability() < level;
        String reason = of;
        if (better <= 0) {
            reason += "no improvement";
        } else if (!isEnough) {
            reason += "gain too small";
        } else if (isSignificant && of.isEmpty() && gain != null && gain.unreliable() != null) {
            // the search still follows its best guess, but claims no significance
            reason += "provisional";
        } else {
            reason += String.format(
                    Locale.ROOT,
                    "p %.2g %s %.2g",
                    difference.probability(),
                    isSignificant ? "below" : "not below",
                    level);
        }
        return new Decision(isEnough && isSignificant ? Verdict.KEPT : Verdict.REVERTED, reason, gain, level);
    }

    /** A lower bound shows no gain, but serving more requests is a step towards an exact value. */
    private Decision withLowerBound(Evaluation best, Evaluation candidate, @Nullable Estimate gain) {
        if (best.isLowerBound() && ServiceLevel.rises(best.service(), candidate.service())) {
            return new Decision(Verdict.KEPT, "serves more requests", gain, null);
        }
        return gain != null && gain.mean() >= minGain
                ? new Decision(Verdict.KEPT, "below the lower bound", gain, null)
                : new Decision(Verdict.REVERTED, UNKNOWN_GAIN, gain, null);
    }

    private static String describeViolations(Evaluation candidate) {
        List<String> bounds = candidate.violated().entrySet().stream()
                .map(bound -> bound.getKey() + " with " + bound.getValue() + " of "
                        + NumberFormats.counted(candidate.seeds(), "seed"))
                .toList();
        return "breaks " + String.join(", ", bounds);
    }
}
