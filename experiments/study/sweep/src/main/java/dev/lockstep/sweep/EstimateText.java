package dev.lockstep.sweep;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats a mean over seeds with its interval and marks, for every table. It is rounded to the first digit of its interval, as in
 * {@code 1.535 ± 0.005}, or to the second if the first is 1 or 2. It has at most four significant digits, unless more precede the point.
 */
@Internal
public final class EstimateText {

    /** The placeholder for an absent value. */
    public static final String NONE = "–";

    private static final int MAX_DIGITS = 4;
    private static final int MAX_DECIMALS = 9;

    /** The lowest power of ten that a double represents. */
    private static final int MIN_PLACE = -323;

    private static final String UNRELIABLE = "*";

    private EstimateText() {}

    /** Formats an estimate, or the placeholder for an absent one. An interval that rounds to 0 is omitted. */
    public static String of(@Nullable Estimate estimate) {
        return of(estimate, 1);
    }

    /** Like {@link #of(Estimate)}, in another unit, such as percent. */
    public static String of(@Nullable Estimate estimate, double scale) {
        return estimate == null ? NONE : numbers(estimate, scale, place(estimate, scale), "", "") + mark(estimate);
    }

    /** Returns the format for means that are read against each other, such as those of a column. */
    public static Compared among(Collection<Estimate> estimates) {
        return new Compared(estimates);
    }

    /**
     * Formats means so that a lower one never reads higher. On its own, 195.6 ± 31 reads {@code 200 ± 30}, and 196.5 ± 29 reads
     * {@code 197 ± 29}. Next to the second, the first therefore gets another digit.
     */
    public static final class Compared {
        private final Map<Estimate, Integer> refined = new HashMap<>();

        private Compared(Collection<Estimate> estimates) {
            List<Estimate> ascending = estimates.stream()
                    .filter(estimate -> Double.isFinite(estimate.mean()))
                    .sorted(Comparator.comparingDouble(Estimate::mean))
                    .toList();
            int next = 1;
            while (next < ascending.size()) {
                // another digit can in turn reverse the pair before
                next = refine(ascending.get(next - 1), ascending.get(next)) ? Math.max(1, next - 1) : next + 1;
            }
        }

        /** Gives two neighbours the same digits if they read in the wrong order, and returns whether it did. */
        private boolean refine(Estimate lower, Estimate higher) {
            int ofLower = placeOf(lower);
            int ofHigher = placeOf(higher);
            double excess = rounded(lower.mean(), ofLower) - rounded(higher.mean(), ofHigher);
            int finer = Math.min(ofLower, ofHigher);
            double error = lower.mean() == higher.mean() ? Math.abs(excess) : excess;
            if (ofLower == ofHigher || !(error > Math.pow(10, finer) / 2)) {
                return false;
            }
            refined.put(ofLower > finer ? lower : higher, finer);
            return true;
        }

        private int placeOf(Estimate estimate) {
            Integer place = refined.get(estimate);
            return place == null ? place(estimate, 1) : place;
        }

        /** Like {@link EstimateText#of(Estimate)}. */
        public String of(@Nullable Estimate estimate) {
            return estimate == null ? NONE : numbers(estimate, 1, placeOf(estimate), "", "") + mark(estimate);
        }

        /** Formats only the rounded mean and its marks. */
        public String meanOnly(Estimate estimate) {
            return estimate.meanText(mean -> trimmed(mean, placeOf(estimate))) + mark(estimate);
        }
    }

    /** Formats an estimate for text that has no {@link #legend}, with a unit after each number and its marks in words. */
    public static String spelledOut(Estimate estimate, double scale, String unit) {
        return numbers(estimate, scale, place(estimate, scale), "", unit) + estimate.intervalMark();
    }

    /** Like {@link #spelledOut}, for a difference, which has a plus sign if it is positive. */
    public static String signed(Estimate estimate, double scale, String unit) {
        return numbers(estimate, scale, place(estimate, scale), "+", unit) + estimate.intervalMark();
    }

    /** Formats a value that has no interval. */
    public static String of(double value) {
        return of(new Estimate(1, value, null, null));
    }

    /** Explains the intervals and marks that occur among some estimates. */
    public static List<String> legend(List<Estimate> shown) {
        Stream<String> interval = shown.stream()
                .filter(estimate -> estimate.halfWidth() != null)
                .map(estimate -> "values are means over the seeds; ± or a range is the 95 % confidence interval");
        return Stream.concat(interval.distinct(), marks(shown).stream()).toList();
    }

    /** Explains only the marks. */
    public static List<String> marks(List<Estimate> shown) {
        Stream<String> bounds = shown.stream()
                .filter(Estimate::isLowerBound)
                .map(estimate ->
                        "above: a lower bound, because requests failed or a run ended before the measured wait did");
        Stream<String> risks = shown.stream()
                .filter(EstimateText::isUnreliable)
                .map(estimate -> Objects.requireNonNull(estimate.unreliable()))
                .sorted()
                .map(reason -> UNRELIABLE + " unreliable interval: " + reason.explanation());
        return Stream.concat(bounds, risks).distinct().toList();
    }

    private static String numbers(Estimate estimate, double scale, int place, String plus, String unit) {
        double halfWidth = scale * Objects.requireNonNullElse(estimate.halfWidth(), 0.0);
        String sign = rounded(scale * estimate.mean(), place) > 0 ? plus : "";
        if (rounded(halfWidth, place) == 0) {
            return estimate.meanText(mean -> sign + trimmed(scale * mean, place) + unit);
        }
        DoubleFunction<String> number = value -> text(scale * value, place) + unit;
        return estimate.meanText(mean -> sign + number.apply(mean)) + estimate.intervalText(number);
    }

    private static String mark(Estimate estimate) {
        return isUnreliable(estimate) ? UNRELIABLE : "";
    }

    private static boolean isUnreliable(Estimate estimate) {
        return estimate.unreliable() != null && estimate.halfWidth() != null;
    }

    /** Returns the power of ten of the last digit. */
    private static int place(Estimate estimate, double scale) {
        double halfWidth = scale * Objects.requireNonNullElse(estimate.halfWidth(), 0.0);
        double mean = scale * estimate.mean();
        double size = Math.max(Math.abs(mean), halfWidth);
        if (size == 0 || !Double.isFinite(size)) {
            return 0;
        }
        int place = Math.min(0, magnitude(size) - (MAX_DIGITS - 1));
        if (halfWidth > 0) {
            place = Math.max(place, Math.min(magnitude(halfWidth / 3), magnitude(size) - 1));
        }
        // an availability of 0.99996 must not read as 1
        Double most = estimate.most();
        while (most != null
                && estimate.mean() < most
                && rounded(mean, place) >= scale * most
                && place > -MAX_DECIMALS) {
            place--;
        }
        return Math.max(place, MIN_PLACE);
    }

    private static int magnitude(double value) {
        return (int) Math.floor(Math.log10(value));
    }

    private static double rounded(double value, int place) {
        double step = Math.pow(10, place);
        return Math.rint(value / step) * step + 0.0;
    }

    private static String text(double value, int place) {
        double rounded = rounded(value, place);
        return NumberFormats.isTiny(rounded) || place < -MAX_DECIMALS
                ? NumberFormats.significant(rounded, MAX_DIGITS)
                : NumberFormats.fixed(rounded, Math.max(0, -place));
    }

    private static String trimmed(double value, int place) {
        return text(value, place).replaceFirst("\\.0+$|(\\.\\d*[1-9])0+$", "$1");
    }
}
