package dev.lockstep.bench;

import dev.lockstep.comparison.Difference;
import dev.lockstep.metric.Grader;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What the runs show about the change of one metric.
 *
 * @param before the baseline's value with each seed
 * @param now the current value with the same seeds
 */
record ChangeEvidence(Difference difference, List<Double> before, List<Double> now, Tolerance tolerance) {
    /** A change by this factor with every seed is significant, however wide the interval of a few seeds is. */
    private static final double DRASTIC_FACTOR = 2;

    /** With fewer seeds, chance alone too often makes all of them worse. */
    private static final int MIN_UNANIMOUS_SEEDS = 3;

    /**
     * The multiple of the tolerance that a confidence interval must exclude. With 1, a change just within the tolerance would need
     * unlimited seeds to pass.
     */
    private static final double MAX_REACH = 2;

    boolean isMeanWorse() {
        return tolerance.isExceeded(difference.first(), difference.other());
    }

    boolean hasInterval() {
        return difference.difference().halfWidth() != null;
    }

    /** Returns whether chance does not explain the change. */
    boolean isSignificant() {
        Double halfWidth = difference.difference().halfWidth();
        return (halfWidth != null && Math.abs(difference.difference().mean()) > halfWidth)
                || isDrastic(before, now)
                || isDrastic(now, before);
    }

    boolean isWorseWithEverySeed() {
        return before.size() >= MIN_UNANIMOUS_SEEDS
                && Grader.isDirected(tolerance.metric())
                && IntStream.range(0, before.size()).allMatch(i -> tolerance.isExceeded(before.get(i), now.get(i)));
    }

    /** Returns whether the interval includes a regression far beyond the tolerance, as +4 ± 16 % does with a tolerance of 5 %. */
    boolean mayBeFarWorse() {
        Double halfWidth = difference.difference().halfWidth();
        return halfWidth != null
                && tolerance.loss(difference.difference().mean()) + halfWidth
                        > MAX_REACH * tolerance.amount(difference.first());
    }

    /** Returns whether a single run on each side leaves a regression open, because it is not drastically better and states no error. */
    boolean lacksSpread() {
        boolean isClearlyBetter =
                isSignificant() && tolerance.loss(difference.difference().mean()) < 0;
        return !hasInterval() && tolerance.error() == 0 && !isClearlyBetter;
    }

    private static boolean isDrastic(List<Double> low, List<Double> high) {
        return IntStream.range(0, low.size()).allMatch(i -> high.get(i) > DRASTIC_FACTOR * Math.abs(low.get(i)));
    }
}
