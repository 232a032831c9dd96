package dev.lockstep.report;

import com.google.common.primitives.Ints;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Ratio;
import dev.lockstep.scorecard.Score;
import dev.lockstep.sweep.Estimate;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Formats the cells of a scorecard. Fractions become percentages. */
final class ScoreText {

    private static final int DIGITS = 3;
    private static final int MAX_DECIMALS = 6;
    private static final int SECONDS_DECIMALS = 2;

    private ScoreText() {}

    /** Formats the mean and its interval, or the reason why there is none. */
    static String of(Score score) {
        return of(score, score.estimate(), "");
    }

    static String withUnit(Score score) {
        return of(score, score.estimate(), unit(score));
    }

    /** Formats the mean and its unit, for a cell that has no room for the interval. */
    static String meanOnly(Score score) {
        Estimate estimate = score.estimate();
        return of(
                score,
                estimate == null
                        ? null
                        : new Estimate(estimate.runs(), estimate.mean(), null, null).marked(estimate.bound(), null),
                unit(score));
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
        return rounded(value, magnitude(value) - (digits - 1));
    }

    /** Returns the factor from stored to displayed values. */
    static double scale(Criterion criterion) {
        return criterion.unit().equals(Criterion.PERCENT) ? 100 : 1;
    }

    private static String unit(Score score) {
        String unit = score.criterion().unit();
        return unit.isEmpty() ? "" : " " + unit;
    }

    private static String of(Score score, @Nullable Estimate estimate, String unit) {
        if (estimate == null) {
            return score.whyAbsent();
        }
        int absent = score.seeds() - score.values().size();
        int decimals = score.criterion().unit().equals("s") ? SECONDS_DECIMALS : MAX_DECIMALS;
        String relation = estimate.isLowerBound() ? "above " : ">= ";
        return (score.isLowerBound() ? relation : "")
                + of(estimate, scale(score.criterion()), decimals)
                + unit
                + (absent == 0 ? "" : " (" + score.whyAbsent() + " in " + absent + " of " + score.seeds() + ")");
    }

    /**
     * Rounds to three significant digits, but not beyond the interval's second digit. The interval is omitted if it
     * rounds to 0.
     */
    private static String of(Estimate estimate, double scale, int maxDecimals) {
        double mean = scale * estimate.mean();
        double halfWidth = scale * Objects.requireNonNullElse(estimate.halfWidth(), 0.0);
        double size = Math.max(Math.abs(mean), halfWidth);
        if (size < Math.pow(10, -maxDecimals) / 2) {
            return "0";
        }
        int ofInterval = halfWidth > 0 ? magnitude(halfWidth) - 1 : -maxDecimals;
        int place = Ints.max(magnitude(size) - (DIGITS - 1), ofInterval, -maxDecimals);
        boolean isExact = Math.round(halfWidth / Math.pow(10, place)) == 0;
        return isExact
                ? rounded(mean, place) + estimate.intervalMark()
                : estimate.text(value -> rounded(scale * value, place));
    }

    private static int magnitude(double value) {
        return (int) Math.floor(Math.log10(value));
    }

    private static String rounded(double value, int place) {
        double step = Math.pow(10, place);
        return NumberFormats.fixed(Math.round(value / step) * step, Math.max(0, -place));
    }
}
