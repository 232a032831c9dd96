package dev.lockstep.sweep;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.syntax.FieldAssignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A sweep parameter as the user wrote it: either a list of values or a range for a design to sample.
 *
 * @param path the scenario field, such as {@code network.loss}, or the experiment field, such as
 *     {@code experiment.logs}
 * @param values the values in YAML syntax, with stepped ranges expanded; empty if {@code range} is set
 * @param range the range to sample, or null
 * @param text the original text, {@code path=...}
 */
@Internal
public record SweepParameter(
        String path, List<String> values, @Nullable NumberRange range, String text) {

    private static final String FORM =
            " must have the form path=value1,value2, such as network.loss=0,0.01, or path=from..to step by, such as"
                    + " network.loss=0..0.2 step 0.05";

    private static final Pattern NODE_LIST =
            Pattern.compile("(faults|overrides)\\..*\\.(nodes?|machines?|groups|from|to|victims|peers)[.\\d]*");

    public SweepParameter {
        values = List.copyOf(values);
    }

    /** Returns a parameter with the values of an axis. */
    public static SweepParameter of(Axis axis) {
        return new SweepParameter(
                axis.path(), axis.values(), null, axis.path() + "=" + String.join(",", axis.values()));
    }

    /**
     * Parses {@code path=value1,value2}, {@code path=0..1 step 0.1} or {@code path=0..1}. A comma inside brackets,
     * braces or quotes is part of a value.
     *
     * @throws InvalidInputException if the text is malformed
     */
    public static SweepParameter parse(String text) {
        int equals = text.indexOf('=');
        if (equals < 1) {
            throw new InvalidInputException("--set " + text + FORM);
        }
        try {
            return of(text.substring(0, equals).trim(), ValueList.split(text.substring(equals + 1)));
        } catch (InvalidInputException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--set " + text + " " + e.getMessage(), e);
        }
    }

    /** Returns whether this sets a field to one value for all cells. */
    public boolean isFixed() {
        return values.size() == 1;
    }

    public boolean isRange() {
        return range != null;
    }

    /** Returns whether an assignment has a comma between values, or a range with a step. Its values need not be valid. */
    public static boolean isList(String text) {
        int equals = text.indexOf('=');
        try {
            return equals > 0
                    && (ValueList.split(text.substring(equals + 1)).size() > 1
                            || parse(text).values.size() > 1);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
    }

    /**
     * Creates a parameter from a list of items, each a value or a range.
     *
     * @throws InvalidInputException if an item is invalid
     */
    public static SweepParameter of(String path, List<String> items) {
        String text = path + "=" + String.join(",", items);
        List<String> values = new ArrayList<>();
        for (String item : items) {
            Optional<NumberRange> range = range(text, item);
            if (range.isEmpty()) {
                values.add(item);
            } else if (range.get().step() != null) {
                values.addAll(range.get().values());
            } else if (items.size() == 1) {
                return new SweepParameter(path, List.of(), range.get(), text);
            } else {
                throw new InvalidInputException("--set " + text + " must have a step for " + item + ", such as " + item
                        + " step 1, because the range is part of a list" + nodeRangeHint(path, item));
            }
        }
        return new SweepParameter(path, new Axis(path, values).values(), null, text);
    }

    private static String nodeRangeHint(String path, String range) {
        return NODE_LIST.matcher(FieldAssignment.dotted(path)).matches() && IdRange.matches(range)
                ? "; for one set of nodes, write [" + range + "]"
                : "";
    }

    private static Optional<NumberRange> range(String text, String item) {
        try {
            return NumberRange.parse(item);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--set " + text + " " + e.getMessage(), e);
        }
    }

    /**
     * Converts this parameter to a grid axis.
     *
     * @throws InvalidInputException if it is a range without a step
     */
    Axis axis() {
        if (range != null) {
            throw new InvalidInputException("--set " + text + " must have a step in a grid, such as " + range.text()
                    + " step 1; other designs, such as --design sobol, sample the range"
                    + nodeRangeHint(path, range.text()));
        }
        return new Axis(path, values);
    }

    /**
     * Maps a unit coordinate to a value.
     *
     * @param coordinate the coordinate in [0, 1), where 0 is the first value
     * @param isInteger whether a range with integer endpoints yields only integers
     */
    String at(double coordinate, boolean isInteger) {
        return range == null
                ? values.get((int) (coordinate * values.size()))
                : range.at(coordinate, isInteger && range.hasIntegerEndpoints());
    }
}
