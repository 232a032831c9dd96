package dev.lockstep.comparison;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A limitation of the comparison between one arm and the baseline.
 *
 * @param kind the kind of limitation
 * @param arm the name of the arm
 * @param cell the parameters of the cell; empty without a grid
 * @param text a human-readable warning
 */
public record Caveat(Kind kind, String arm, Map<String, String> cell, String text) {

    private static final int MAX_FIELDS = 8;

    /** A kind of limitation. */
    public enum Kind {
        /** The arms differ in clients, workload or duration. */
        DIFFERENT_WORKLOAD,
        /** Only one of the arms had operations, so their differences yield no findings. */
        NO_OPERATIONS,
        /** A metric is not compared because a run lacks it, or some runs have no counterpart. */
        MISSING_VALUES,
        /** Two versions of Lockstep measured a metric whose definition has been revised. */
        REVISED_METRIC,
        /** A mean is only a lower bound, which leaves the sign of the difference open. */
        LOWER_BOUND,
        /** The confidence interval of a difference is unreliable, so the difference is not tested. */
        UNRELIABLE_INTERVAL
    }

    public Caveat {
        cell = ImmutableMap.copyOf(cell);
    }

    static Caveat ofWorkload(String first, String arm, Map<String, String> cell, List<FieldDifference> fields) {
        String named = fields.stream()
                .limit(MAX_FIELDS)
                .map(field -> field.path() + " is " + field.other() + " instead of " + field.first())
                .collect(Collectors.joining("; "));
        String more = fields.size() > MAX_FIELDS
                ? "; and " + NumberFormats.counted(fields.size() - MAX_FIELDS, "more field")
                : "";
        return new Caveat(
                Kind.DIFFERENT_WORKLOAD,
                arm,
                cell,
                "the workload of " + arm + " differs from that of " + first + ": " + named + more);
    }

    /** Returns a caveat for each difference that could not be tested. Those with the same cause share their text. */
    static List<Caveat> ofUntested(List<Difference> differences) {
        Map<String, List<Difference>> byCause = new LinkedHashMap<>();
        differences.stream()
                .filter(difference -> !difference.hasTest())
                .forEach(difference -> byCause.computeIfAbsent(cause(difference), unseen -> new ArrayList<>())
                        .add(difference));
        List<Caveat> caveats = new ArrayList<>();
        byCause.forEach((cause, untested) -> {
            String text = untested.size() + (untested.size() == 1 ? " difference in " : " differences in ")
                    + untested.stream().map(Difference::measure).distinct().collect(Collectors.joining(", "))
                    + " not tested: " + cause;
            for (Difference one : untested) {
                Kind kind = one.difference().unreliable() == null ? Kind.LOWER_BOUND : Kind.UNRELIABLE_INTERVAL;
                caveats.add(new Caveat(kind, one.arm(), one.cell(), text));
            }
        });
        return caveats.stream().distinct().toList();
    }

    private static String cause(Difference untested) {
        Estimate.Unreliable reason = untested.difference().unreliable();
        return reason == null
                ? "a mean is only a lower bound, so either arm may be higher"
                : "the interval is unreliable, because " + reason.explanation();
    }

    /** Returns whether this caveat rules out findings about an arm in a cell or in a slice of the grid. */
    boolean excludes(String ofArm, Map<String, String> slice) {
        return kind == Kind.NO_OPERATIONS
                && arm.equals(ofArm)
                && cell.entrySet().containsAll(slice.entrySet());
    }
}
