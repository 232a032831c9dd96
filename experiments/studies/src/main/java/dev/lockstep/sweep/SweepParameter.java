package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of a sweep as somebody has written it: values, or a range from which a design draws some.
 *
 * @param path the field of the scenario, such as {@code network.loss}, or of the experiment, such as {@code experiment.logs}
 * @param values its values, as YAML; those of ranges with a step among them; empty if there is a range to draw from
 * @param range what to draw from, or null
 * @param text all of it as it was written, {@code path=...}
 */
@Internal
public record SweepParameter(
        String path, List<String> values, @Nullable NumberRange range, String text) {

    private static final String FORM =
            " must have the form path=value1,value2, such as network.loss=0,0.01, or path=from..to step by, such as"
                    + " network.loss=0..0.2 step 0.05";

    /** Copies the list. */
    public SweepParameter {
        values = List.copyOf(values);
    }

    /** The parameter of an axis. */
    static SweepParameter of(Axis axis) {
        return new SweepParameter(
                axis.path(), axis.values(), null, axis.path() + "=" + String.join(",", axis.values()));
    }

    /**
     * Reads {@code path=value1,value2}, {@code path=0..1 step 0.1} or {@code path=0..1}. A comma inside brackets, braces or
     * quotes belongs to its value.
     *
     * @throws InvalidInputException naming the parameter and what is wrong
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

    /**
     * A parameter of values, each of which may be a range.
     *
     * @throws InvalidInputException naming the parameter and what is wrong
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
                        + " step 1, because the range is part of a list");
            }
        }
        return new SweepParameter(path, new Axis(path, values).values(), null, text);
    }

    private static Optional<NumberRange> range(String text, String item) {
        try {
            return NumberRange.parse(item);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException("--set " + text + " " + e.getMessage(), e);
        }
    }

    /**
     * The parameter as an axis of a grid.
     *
     * @throws InvalidInputException if it is a range without a step
     */
    Axis axis() {
        if (range != null) {
            throw new InvalidInputException("--set " + text + " must have a step in a grid, such as " + range.text()
                    + " step 1; other designs, such as --design sobol, sample the range");
        }
        return new Axis(path, values);
    }

    /**
     * The value at a place.
     *
     * @param place from 0, the first value, to below 1
     * @param isWhole whether a range without fractions at its ends has whole numbers only
     */
    String at(double place, boolean isWhole) {
        return range == null
                ? values.get((int) (place * values.size()))
                : range.at(place, isWhole && range.hasWholeEnds());
    }
}
