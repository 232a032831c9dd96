package dev.lockstep.report;

import dev.lockstep.data.FigureText;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Score;
import dev.lockstep.sweep.Estimate;
import java.util.Objects;

/** The cells of a scorecard as text. */
final class ScoreText {

    private static final int DIGITS = 3;
    private static final int MOST_DECIMALS = 6;
    private static final int SECONDS_DECIMALS = 2;

    private ScoreText() {}

    /** The mean and its interval, or the reason why there is none. Fractions become percentages. */
    static String of(Score score) {
        return of(score, "", DIGITS);
    }

    static String withUnit(Score score) {
        return of(score, unit(score), DIGITS);
    }

    /** With its unit and a digit less, for a cell that holds two scores. */
    static String brief(Score score) {
        return of(score, unit(score), DIGITS - 1);
    }

    private static String unit(Score score) {
        String unit = score.criterion().unit();
        return unit.isEmpty() ? "" : " " + unit;
    }

    private static String of(Score score, String unit, int digits) {
        Estimate estimate = score.estimate();
        if (estimate == null) {
            return score.whyAbsent();
        }
        String missing = score.isComplete()
                ? ""
                : " (" + score.whyAbsent() + " in "
                        + (score.seeds() - score.values().size()) + " of " + score.seeds() + ")";
        int finest = score.criterion().unit().equals("s") ? -SECONDS_DECIMALS : -MOST_DECIMALS;
        return (score.isLowerBound() ? ">= " : "")
                + of(estimate, scale(score.criterion()), digits, finest)
                + unit
                + missing;
    }

    /** The factor from stored to displayed values. */
    static double scale(Criterion criterion) {
        return criterion.unit().equals(Criterion.PERCENT) ? 100 : 1;
    }

    static String of(Estimate ratio) {
        return of(ratio, 1, DIGITS, -MOST_DECIMALS);
    }

    /** Rounds to significant digits, but keeps none below the second digit of the interval, which is omitted if it rounds to 0. */
    private static String of(Estimate estimate, double scale, int digits, int finest) {
        double mean = scale * estimate.mean();
        double halfWidth = scale * Objects.requireNonNullElse(estimate.halfWidth(), 0.0);
        if (Math.max(Math.abs(mean), halfWidth) < Math.pow(10, finest) / 2) {
            return "0";
        }
        int place = magnitude(Math.max(Math.abs(mean), halfWidth)) - (digits - 1);
        if (halfWidth > 0) {
            place = Math.max(place, magnitude(halfWidth) - 1);
        }
        place = Math.max(place, finest);
        boolean isExact = Math.round(halfWidth / Math.pow(10, place)) == 0;
        if (!isExact && estimate.isCut() && digits == DIGITS) {
            int last = place;
            return estimate.text(value -> rounded(scale * value, last));
        }
        return rounded(mean, place) + (isExact ? "" : " ± " + rounded(halfWidth, place));
    }

    private static int magnitude(double value) {
        return (int) Math.floor(Math.log10(value));
    }

    private static String rounded(double value, int place) {
        double step = Math.pow(10, place);
        return FigureText.fixed(Math.round(value / step) * step, Math.max(0, -place));
    }
}
