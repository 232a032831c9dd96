package dev.lockstep.study.scorecard;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.scorecard.Criterion;
import dev.lockstep.scorecard.Ratio;
import dev.lockstep.scorecard.Score;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.Function;

/** Formats the cells of a scorecard. Fractions become percentages. */
final class ScoreText {

    private static final int DIGITS = 3;
    private static final int MAX_DECIMALS = 6;

    private ScoreText() {}

    /** Formats a score for a sentence. */
    static String withUnit(Score score) {
        String unit = score.criterion().unit();
        return text(score, estimate -> EstimateText.spelledOut(estimate, 1, unit.isEmpty() ? "" : " " + unit));
    }

    /** Formats the mean without its interval, or the reason why there is none. */
    static String meanOnly(Score score) {
        return meanOnly(score, "");
    }

    static String meanOnly(Score score, String unit) {
        return text(score, estimate -> EstimateText.among(List.of()).meanOnly(estimate) + unit);
    }

    /** Like {@link #meanOnly(Score)}, with the digits that keep it in order among the scores of its row. */
    static String meanAmong(Score score, List<Score> row) {
        List<Estimate> means = row.stream()
                .map(ScoreText::value)
                .filter(Estimate.class::isInstance)
                .map(Estimate.class::cast)
                .toList();
        return text(score, EstimateText.among(means)::meanOnly);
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

    /** Returns the mean in the displayed unit, or the reason why there is none. */
    static Record value(Score score) {
        Estimate estimate = score.estimate();
        if (estimate == null) {
            int absent = score.seeds() - score.values().size();
            return new Frame.Text(
                    score.whyAbsent()
                            + (score.hasFailed() || score.values().isEmpty()
                                    ? ""
                                    : " in " + absent + " of " + score.seeds()),
                    score.hasFailed() ? Tone.BAD : Tone.PLAIN);
        }
        return (score.isLowerBound() ? estimate.marked(Estimate.Bound.LOWER, null) : estimate)
                .times(scale(score.criterion()));
    }

    private static String text(Score score, Function<Estimate, String> number) {
        Record value = value(score);
        return value instanceof Estimate estimate ? number.apply(estimate) : ((Frame.Text) value).text();
    }
}
