package dev.lockstep.report;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Ratio;
import dev.lockstep.scorecard.Score;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.function.BiFunction;

/** Formats the cells of a scorecard. Fractions become percentages. */
final class ScoreText {

    private static final int DIGITS = 3;
    private static final int MAX_DECIMALS = 6;

    private ScoreText() {}

    /** Formats the mean and its interval, or the reason why there is none. */
    static String of(Score score) {
        return of(score, EstimateText::of);
    }

    /** Formats a score for a sentence. */
    static String withUnit(Score score) {
        String unit = score.criterion().unit();
        return of(
                score, (estimate, scale) -> EstimateText.spelledOut(estimate, scale, unit.isEmpty() ? "" : " " + unit));
    }

    /** Like {@link #of(Score)}, without the interval. */
    static String meanOnly(Score score) {
        return meanOnly(score, "");
    }

    static String meanOnly(Score score, String unit) {
        return of(score, (estimate, scale) -> EstimateText.meanOnly(estimate, scale) + unit);
    }

    /** Formats a ratio and its interval. A lower limit above 1 gets as many digits as it takes to show that. */
    static String of(Ratio ratio) {
        int extra = 0;
        while (ratio.low() > 1 && ratio.low() < 1 + Math.pow(10, 1 - DIGITS - extra) && extra < MAX_DECIMALS) {
            extra++;
        }
        String mean = significant(ratio.mean(), DIGITS + extra);
        String low = significant(ratio.low(), DIGITS + extra);
        String high = significant(ratio.high(), DIGITS + extra);
        return low.equals(high) ? mean : mean + " (" + low + " to " + high + ")";
    }

    private static String significant(double value, int digits) {
        return NumberFormats.fixed(
                new BigDecimal(value).round(new MathContext(digits)).doubleValue(),
                Math.max(0, digits - 1 - (int) Math.floor(Math.log10(value))));
    }

    /** Returns the factor from stored to displayed values. */
    static double scale(Criterion criterion) {
        return criterion.unit().equals(Criterion.PERCENT) ? 100 : 1;
    }

    /** Returns whether a score was measured before its search could finish, so that it has an interval but may be higher. */
    static boolean isAtLeast(Score score) {
        Estimate estimate = score.estimate();
        return estimate != null && score.isLowerBound() && !estimate.isLowerBound();
    }

    private static String of(Score score, BiFunction<Estimate, Double, String> number) {
        Estimate estimate = score.estimate();
        if (estimate == null) {
            return score.whyAbsent();
        }
        int absent = score.seeds() - score.values().size();
        return (isAtLeast(score) ? ">= " : "")
                + number.apply(estimate, scale(score.criterion()))
                + (absent == 0 ? "" : " (" + score.whyAbsent() + " in " + absent + " of " + score.seeds() + ")");
    }
}
