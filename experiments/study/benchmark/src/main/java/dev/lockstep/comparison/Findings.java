package dev.lockstep.comparison;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Summarizes a comparison in sentences, covering each metric and arm with a significant result. */
final class Findings {

    /** The maximum number of cells to list individually. */
    private static final int MAX_NAMED = 4;

    private final ArmComparison comparison;

    Findings(ArmComparison comparison) {
        this.comparison = comparison;
    }

    List<String> sentences() {
        if (comparison.axes().isEmpty()) {
            return comparison.differences().stream()
                    .filter(difference -> sign(difference) != 0)
                    .map(this::alone)
                    .toList();
        }
        List<String> sentences = new ArrayList<>();
        Set<String> measures = new LinkedHashSet<>();
        comparison.differences().forEach(difference -> measures.add(difference.measure()));
        for (String measure : measures) {
            for (String arm : comparison.arms().subList(1, comparison.arms().size())) {
                List<Difference> cells = comparison.of(measure, arm);
                sentences.addAll(ofCells(cells));
                comparison.axes().forEach(axis -> sentences.addAll(trends(comparison.of(measure, arm, axis.path()))));
            }
        }
        return sentences;
    }

    private List<String> ofCells(List<Difference> cells) {
        List<Difference> higher = cells.stream().filter(one -> sign(one) > 0).toList();
        List<Difference> lower = cells.stream().filter(one -> sign(one) < 0).toList();
        if (higher.isEmpty() && lower.isEmpty()) {
            return List.of();
        }
        if (!higher.isEmpty() && !lower.isEmpty()) {
            List<String> crossovers = new Crossovers(comparison.first(), comparison.axes()).of(cells);
            return crossovers.isEmpty() ? List.of(mixed(higher, lower, cells.size())) : crossovers;
        }
        return List.of(oneSided(higher.isEmpty() ? lower : higher, cells));
    }

    /** Returns 1 if the arm is significantly above the baseline, -1 if it is significantly below, and 0 otherwise. */
    static int sign(Difference difference) {
        return difference.isSignificant()
                ? (int) Math.signum(difference.difference().mean())
                : 0;
    }

    /** Describes a difference in a comparison without a grid. */
    private String alone(Difference difference) {
        return subject(difference) + " is " + ranged(List.of(difference)) + " than that of " + comparison.first() + ": "
                + difference.otherEstimate().meanText(Numbers::of) + " instead of "
                + difference.firstEstimate().meanText(Numbers::of)
                + (difference.difference().bound() == null ? ", " + Numbers.interval(difference.difference()) : "")
                + " (p " + Numbers.probability(difference.probability())
                + ").";
    }

    /** Describes an arm whose significant differences all have the same sign. */
    private String oneSided(List<Difference> significant, List<Difference> cells) {
        List<Map<String, String>> others = cells.stream()
                .filter(one -> sign(one) == 0 && one.hasTest())
                .map(Difference::cell)
                .toList();
        String where = significant.size() == cells.size()
                ? "in all " + cells.size() + " cells"
                : where(significant, others, cells.size());
        String than = Ratios.areMultiples(significant) ? " that of " : " than that of ";
        return subject(cells.get(0)) + " is " + ranged(significant) + than + comparison.first() + " " + where + ".";
    }

    private static String where(List<Difference> significant, List<Map<String, String>> others, int cells) {
        int untested = cells - significant.size() - others.size();
        boolean areFew = significant.size() <= MAX_NAMED;
        String here = areFew
                ? "at " + named(significant.stream().map(Difference::cell).toList())
                : "in " + significant.size() + " of " + NumberFormats.counted(cells, "cell");
        String there = !areFew && others.size() <= MAX_NAMED
                ? "at " + named(others)
                : (untested == 0 ? "in the other " : "in ") + others.size();
        return here
                + (others.isEmpty() ? "" : ", and not significantly different " + there)
                + (untested == 0
                        ? ""
                        : "; " + untested + (untested == 1 ? " cell was" : " cells were") + " not tested");
    }

    private String mixed(List<Difference> higher, List<Difference> lower, int cells) {
        return subject(higher.get(0)) + " is higher than that of " + comparison.first() + " in " + among(higher, cells)
                + ", and lower in " + among(lower, cells) + ".";
    }

    private static String among(List<Difference> some, int cells) {
        String count = some.size() + " of " + NumberFormats.counted(cells, "cell");
        return some.size() > MAX_NAMED
                ? count
                : count + " (" + named(some.stream().map(Difference::cell).toList()) + ")";
    }

    private static String named(List<Map<String, String>> cells) {
        return cells.stream().map(ArmComparison::text).collect(Collectors.joining("; "));
    }

    private String ranged(List<Difference> differences) {
        return comparison.axes().isEmpty() ? Ratios.percent(differences.get(0)) : Ratios.range(differences);
    }

    private static String subject(Difference difference) {
        return difference.measure() + " of " + difference.arm();
    }

    /**
     * Returns one sentence for the growing trends along an axis and one for the shrinking trends, each covering all
     * settings of the other parameters.
     */
    private List<String> trends(List<Trend> trends) {
        List<String> sentences = new ArrayList<>();
        for (int direction : new int[] {1, -1}) {
            List<Trend> matching = trends.stream()
                    .filter(trend -> trend.isSignificant() && trend.direction() == direction)
                    .toList();
            if (!matching.isEmpty()) {
                Trend any = matching.get(0);
                sentences.add(any.measure() + " of " + any.arm() + ": the difference from " + comparison.first()
                        + (direction > 0 ? " grows with " : " shrinks with ") + any.axis() + ", "
                        + matching.stream().map(Findings::describe).collect(Collectors.joining("; ")) + ".");
            }
        }
        return sentences;
    }

    private static String describe(Trend trend) {
        int last = trend.values().size() - 1;
        String describe = "from " + Numbers.signed(trend.differences().get(0)) + " at "
                + trend.values().get(0) + " to "
                + Numbers.signed(trend.differences().get(last)) + " at "
                + trend.values().get(last);
        return trend.cell().isEmpty() ? describe : describe + " (" + ArmComparison.text(trend.cell()) + ")";
    }

    /**
     * Formats differences of the same sign: as ratios if they are large, otherwise as percentages, or as absolute
     * values if the baseline is 0.
     */
    private static final class Ratios {

        /** Ratios of at least this value, or at most its reciprocal, are shown as multiples. */
        private static final double MULTIPLE_THRESHOLD = 2;

        private Ratios() {}

        /** Returns whether {@link #range} shows multiples of the baseline. */
        static boolean areMultiples(List<Difference> differences) {
            return differences.stream()
                            .allMatch(one -> one.first() > 0
                                    && one.other() > 0
                                    && one.difference().bound() != Estimate.Bound.UPPER)
                    && differences.stream().mapToDouble(Ratios::ratio).anyMatch(Ratios::isMultiple);
        }

        /**
         * Formats the range of the differences, such as {@code 2.1 to 2.4 times} or {@code 3 to 5 % higher}, or
         * {@code 1 to 7 higher} if a baseline is 0.
         */
        static String range(List<Difference> differences) {
            if (areMultiples(differences)) {
                return atLeast(differences)
                        + ends(differences.stream().mapToDouble(Ratios::ratio).toArray()) + " times";
            }
            boolean areRelative = differences.stream().noneMatch(one -> one.relative() == null);
            double[] sizes = differences.stream()
                    .mapToDouble(one -> areRelative
                            ? Numbers.percent(one)
                            : one.difference().mean())
                    .map(Math::abs)
                    .toArray();
            return atLeast(differences) + ends(sizes) + (areRelative ? " % " : " ") + word(differences.get(0));
        }

        /** Formats a single difference as a percentage. */
        static String percent(Difference difference) {
            Double relative = difference.relative();
            return (relative == null
                            ? ""
                            : atLeast(List.of(difference)) + Numbers.digits(Math.abs(Numbers.percent(difference)))
                                    + " % ")
                    + word(difference);
        }

        private static String atLeast(List<Difference> differences) {
            boolean areRelative = differences.stream().noneMatch(one -> one.relative() == null);
            return differences.stream()
                            .anyMatch(one -> areRelative
                                    ? Numbers.isRelativeBound(one)
                                    : one.difference().bound() != null)
                    ? "at least "
                    : "";
        }

        private static String word(Difference difference) {
            return difference.difference().mean() > 0 ? "higher" : "lower";
        }

        private static String ends(double[] values) {
            double low = Double.POSITIVE_INFINITY;
            double high = Double.NEGATIVE_INFINITY;
            for (double value : values) {
                low = Math.min(low, value);
                high = Math.max(high, value);
            }
            String from = Numbers.digits(low);
            String to = Numbers.digits(high);
            return from.equals(to) ? from : from + " to " + to;
        }

        private static boolean isMultiple(double ratio) {
            return ratio >= MULTIPLE_THRESHOLD || ratio <= 1 / MULTIPLE_THRESHOLD;
        }

        private static double ratio(Difference difference) {
            return difference.other() / difference.first();
        }
    }

    /**
     * Finds crossover points, where the sign of the significant differences changes exactly once along a numeric axis.
     */
    private static final class Crossovers {

        private final String first;
        private final List<Axis> axes;

        /** Creates a finder for crossovers with the given baseline arm. */
        Crossovers(String first, List<Axis> axes) {
            this.first = first;
            this.axes = axes;
        }

        /**
         * Describes the first axis along which the sign changes at most once in each slice of the grid. Returns an
         * empty list if there is no such axis.
         *
         * @param cells the differences of one metric and arm
         */
        List<String> of(List<Difference> cells) {
            for (Axis axis : axes) {
                List<String> values =
                        NumericAxis.of(axis).map(NumericAxis::values).orElse(List.of());
                List<String> sentences = values.size() < 2 ? List.of() : along(axis.path(), values, cells);
                if (!sentences.isEmpty()) {
                    return sentences;
                }
            }
            return List.of();
        }

        private List<String> along(String axis, List<String> values, List<Difference> cells) {
            List<String> sentences = new ArrayList<>();
            for (Map.Entry<Map<String, String>, List<Difference>> slice :
                    slices(axis, values, cells).entrySet()) {
                List<Difference> significant = slice.getValue();
                if (signChanges(significant) > 1) {
                    return List.of();
                }
                sentences.add(sentence(axis, slice.getKey(), significant));
            }
            return sentences;
        }

        /** Groups the significant differences by the values of the other parameters, each group in axis order. */
        private static Map<Map<String, String>, List<Difference>> slices(
                String axis, List<String> values, List<Difference> cells) {
            Map<Map<String, String>, List<Difference>> slices = new LinkedHashMap<>();
            for (String value : values) {
                for (Difference difference : cells) {
                    if (value.equals(difference.cell().get(axis)) && Findings.sign(difference) != 0) {
                        Map<String, String> slice = new LinkedHashMap<>(difference.cell());
                        slice.remove(axis);
                        slices.computeIfAbsent(slice, key -> new ArrayList<>()).add(difference);
                    }
                }
            }
            return slices;
        }

        private static int signChanges(List<Difference> significant) {
            int signChanges = 0;
            for (int i = 1; i < significant.size(); i++) {
                signChanges += Findings.sign(significant.get(i)) != Findings.sign(significant.get(i - 1)) ? 1 : 0;
            }
            return signChanges;
        }

        private String sentence(String axis, Map<String, String> slice, List<Difference> significant) {
            Difference any = significant.get(0);
            int sign = Findings.sign(any);
            List<String> before = new ArrayList<>();
            List<String> after = new ArrayList<>();
            for (Difference difference : significant) {
                (Findings.sign(difference) == sign ? before : after)
                        .add(String.valueOf(difference.cell().get(axis)));
            }
            String words = any.measure() + " of " + any.arm() + " is " + word(sign) + " than that of " + first + " at "
                    + axis + "=" + String.join(", ", before);
            String turn =
                    after.isEmpty() ? "" : ", and " + word(-sign) + " at " + axis + "=" + String.join(", ", after);
            return words + turn + (slice.isEmpty() ? "." : " (" + ArmComparison.text(slice) + ").");
        }

        private static String word(int sign) {
            return sign > 0 ? "higher" : "lower";
        }
    }
}
