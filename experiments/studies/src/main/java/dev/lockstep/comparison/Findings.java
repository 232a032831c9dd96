package dev.lockstep.comparison;

import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.NumericAxis;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a comparison says in words: a sentence for each figure of each arm in which something is significant. */
final class Findings {

    /** So many cells are named one by one. */
    private static final int MOST_NAMED = 4;

    private final ArmComparison comparison;

    Findings(ArmComparison comparison) {
        this.comparison = comparison;
    }

    List<String> sentences() {
        if (comparison.axes().isEmpty()) {
            return comparison.differences().stream()
                    .filter(difference -> side(difference) != 0)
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
        List<Difference> higher = cells.stream().filter(one -> side(one) > 0).toList();
        List<Difference> lower = cells.stream().filter(one -> side(one) < 0).toList();
        if (higher.isEmpty() && lower.isEmpty()) {
            return List.of();
        }
        if (!higher.isEmpty() && !lower.isEmpty()) {
            List<String> crossings = new Crossings(comparison.first(), comparison.axes()).of(cells);
            return crossings.isEmpty() ? List.of(mixed(higher, lower, cells.size())) : crossings;
        }
        return List.of(oneSided(higher.isEmpty() ? lower : higher, cells));
    }

    /** 1 if the arm is significantly above the first one, -1 if below, else 0. */
    static int side(Difference difference) {
        return difference.isSignificant()
                ? (int) Math.signum(difference.difference().mean())
                : 0;
    }

    /** The difference in a comparison without a grid. */
    private String alone(Difference difference) {
        return subject(difference) + " is " + ranged(List.of(difference)) + " than that of " + comparison.first() + ": "
                + Numbers.of(difference.other()) + " instead of " + Numbers.of(difference.first()) + ", "
                + Numbers.interval(difference.difference()) + " (p " + Numbers.probability(difference.probability())
                + ").";
    }

    /** The arm is on the same side of the first one wherever that is significant. */
    private String oneSided(List<Difference> significant, List<Difference> cells) {
        List<Map<String, String>> others = cells.stream()
                .filter(one -> side(one) == 0)
                .map(Difference::cell)
                .toList();
        String where = others.isEmpty() ? "in all " + cells.size() + " cells" : where(significant, others);
        String than = Ratios.areTimes(significant) ? " that of " : " than that of ";
        return subject(cells.get(0)) + " is " + ranged(significant) + than + comparison.first() + " " + where + ".";
    }

    private static String where(List<Difference> significant, List<Map<String, String>> others) {
        boolean areFew = significant.size() <= MOST_NAMED;
        String here = areFew
                ? "at " + named(significant.stream().map(Difference::cell).toList())
                : "in " + significant.size() + " of " + (significant.size() + others.size()) + " cells";
        String there = !areFew && others.size() <= MOST_NAMED ? "at " + named(others) : "in the other " + others.size();
        return here + ", and not significantly different " + there;
    }

    private String mixed(List<Difference> higher, List<Difference> lower, int cells) {
        return subject(higher.get(0)) + " is higher than that of " + comparison.first() + " in " + among(higher, cells)
                + ", and lower in " + among(lower, cells) + ".";
    }

    private static String among(List<Difference> some, int cells) {
        String count = some.size() + " of " + cells + " cells";
        return some.size() > MOST_NAMED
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

    /** One sentence for each way in which the difference goes along an axis, over all choices of the other parameters. */
    private List<String> trends(List<Trend> trends) {
        List<String> sentences = new ArrayList<>();
        for (int direction : new int[] {1, -1}) {
            List<Trend> such = trends.stream()
                    .filter(trend -> trend.isSignificant() && trend.direction() == direction)
                    .toList();
            if (!such.isEmpty()) {
                Trend any = such.get(0);
                sentences.add(any.measure() + " of " + any.arm() + ": the difference from " + comparison.first()
                        + (direction > 0 ? " grows with " : " shrinks with ") + any.axis() + ", "
                        + such.stream().map(Findings::course).collect(Collectors.joining("; ")) + ".");
            }
        }
        return sentences;
    }

    private static String course(Trend trend) {
        int last = trend.values().size() - 1;
        String course = "from " + Numbers.signed(trend.differences().get(0)) + " at "
                + trend.values().get(0) + " to "
                + Numbers.signed(trend.differences().get(last)) + " at "
                + trend.values().get(last);
        return trend.cell().isEmpty() ? course : course + " (" + ArmComparison.text(trend.cell()) + ")";
    }

    /** How differences of one side are told: as multiples where they are large, as percentages where not, else as they are. */
    private static final class Ratios {

        /** From twice as much, or half, people think in multiples. */
        private static final double TIMES = 2;

        private Ratios() {}

        /** Whether {@link #range} speaks of multiples of the first arm. */
        static boolean areTimes(List<Difference> differences) {
            return differences.stream().allMatch(one -> one.first() > 0 && one.other() > 0)
                    && differences.stream().mapToDouble(Ratios::ratio).anyMatch(Ratios::isTimes);
        }

        /**
         * The differences from the smallest to the largest: {@code 2.1 to 2.4 times}, {@code 3 to 5 % higher}, or {@code +1 to +7
         * higher} where there is nothing to divide by.
         */
        static String range(List<Difference> differences) {
            if (areTimes(differences)) {
                return ends(differences.stream().mapToDouble(Ratios::ratio).toArray()) + " times";
            }
            boolean areRelative = differences.stream().noneMatch(one -> one.relative() == null);
            double[] sizes = differences.stream()
                    .mapToDouble(one ->
                            areRelative ? 100 * relative(one) : one.difference().mean())
                    .map(Math::abs)
                    .toArray();
            return ends(sizes) + (areRelative ? " % " : " ") + word(differences.get(0));
        }

        /** A single difference in percent. */
        static String percent(Difference difference) {
            Double relative = difference.relative();
            return (relative == null ? "" : Numbers.digits(100 * Math.abs(relative)) + " % ") + word(difference);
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

        private static boolean isTimes(double ratio) {
            return ratio >= TIMES || ratio <= 1 / TIMES;
        }

        private static double ratio(Difference difference) {
            return difference.other() / difference.first();
        }

        private static double relative(Difference difference) {
            Double relative = difference.relative();
            return relative == null ? Double.NaN : relative;
        }
    }

    /**
     * Where one arm overtakes the other: along an axis of numbers, significantly lower at some values and significantly higher at
     * all others that are significant, with all of the one kind before the other.
     */
    private static final class Crossings {

        private final String first;
        private final List<Axis> axes;

        /** Crossings of other arms with this one. */
        Crossings(String first, List<Axis> axes) {
            this.first = first;
            this.axes = axes;
        }

        /**
         * Sentences for an axis along which the sides change once at most in each slice of the grid; none if there is no such axis.
         *
         * @param cells the differences of one figure in one arm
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
                if (turns(significant) > 1) {
                    return List.of();
                }
                sentences.add(sentence(axis, slice.getKey(), significant));
            }
            return sentences;
        }

        /** The significant differences in the order of the axis, for each choice of the other parameters. */
        private static Map<Map<String, String>, List<Difference>> slices(
                String axis, List<String> values, List<Difference> cells) {
            Map<Map<String, String>, List<Difference>> slices = new LinkedHashMap<>();
            for (String value : values) {
                for (Difference difference : cells) {
                    if (value.equals(difference.cell().get(axis)) && Findings.side(difference) != 0) {
                        Map<String, String> slice = new LinkedHashMap<>(difference.cell());
                        slice.remove(axis);
                        slices.computeIfAbsent(slice, key -> new ArrayList<>()).add(difference);
                    }
                }
            }
            return slices;
        }

        private static int turns(List<Difference> significant) {
            int turns = 0;
            for (int i = 1; i < significant.size(); i++) {
                turns += Findings.side(significant.get(i)) != Findings.side(significant.get(i - 1)) ? 1 : 0;
            }
            return turns;
        }

        private String sentence(String axis, Map<String, String> slice, List<Difference> significant) {
            Difference any = significant.get(0);
            int side = Findings.side(any);
            List<String> before = new ArrayList<>();
            List<String> behind = new ArrayList<>();
            for (Difference difference : significant) {
                (Findings.side(difference) == side ? before : behind)
                        .add(String.valueOf(difference.cell().get(axis)));
            }
            String words = any.measure() + " of " + any.arm() + " is " + word(side) + " than that of " + first + " at "
                    + axis + "=" + String.join(", ", before);
            String turn =
                    behind.isEmpty() ? "" : ", and " + word(-side) + " at " + axis + "=" + String.join(", ", behind);
            return words + turn + (slice.isEmpty() ? "." : " (" + ArmComparison.text(slice) + ").");
        }

        private static String word(int side) {
            return side > 0 ? "higher" : "lower";
        }
    }
}
