package dev.lockstep.cli.shared;

import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.SweepParameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The values of {@code --set}.
 *
 * @param all in the order of the command line
 * @param lists those that give a field several values
 */
record Assignments(List<String> all, List<String> lists) {

    /** Reads every comma outside brackets and quotes as a separator. */
    static Assignments asLists(List<String> all) {
        return new Assignments(all, all.stream().filter(SweepParameter::isList).toList());
    }

    /**
     * Reads a text with commas as one value if its field accepts it, as {@code description} does, and otherwise as a list.
     *
     * @param application applies assignments, and throws an {@link IllegalArgumentException} if they are invalid
     */
    static Assignments asValuesOrLists(List<String> all, Consumer<List<String>> application) {
        Assignments asLists = asLists(all);
        if (asLists.lists.isEmpty() || !asLists.failsForCommas(application)) {
            return new Assignments(all, List.of());
        }
        return new Assignments(
                all,
                asLists.lists.stream()
                        .filter(list -> asLists.lists.size() == 1 || !isValid(asLists.firstCellBut(list), application))
                        .toList());
    }

    /** Returns whether the first cell needs one more assignment, as a late fault needs a longer duration. */
    static boolean areValidOnlyWith(String more, List<String> all, Consumer<List<String>> application) {
        List<String> first = new ArrayList<>(asLists(all).firstCell());
        if (isValid(all, application) || isValid(first, application)) {
            return false;
        }
        first.add(more);
        return isValid(first, application);
    }

    /** An error that the first cell has too has another cause. */
    private boolean failsForCommas(Consumer<List<String>> application) {
        Optional<String> error = error(all, application);
        return error.isPresent() && !error.equals(error(firstCell(), application));
    }

    private static boolean isValid(List<String> assignments, Consumer<List<String>> application) {
        return error(assignments, application).isEmpty();
    }

    private static Optional<String> error(List<String> assignments, Consumer<List<String>> application) {
        try {
            application.accept(assignments);
            return Optional.empty();
        } catch (IllegalArgumentException invalid) {
            return Optional.of(invalid.toString());
        }
    }

    private List<String> firstCell() {
        return all.stream().map(this::inFirstCell).toList();
    }

    private List<String> firstCellBut(String whole) {
        return all.stream()
                .map(assignment -> assignment.equals(whole) ? whole : inFirstCell(assignment))
                .toList();
    }

    /** Returns an assignment of the first value. */
    String inFirstCell(String assignment) {
        if (!lists.contains(assignment)) {
            return assignment;
        }
        Axis axis = Axis.parse(assignment);
        return axis.path() + "=" + axis.values().get(0);
    }

    /** Returns an assignment as a parameter of a grid. */
    SweepParameter parameter(String assignment) {
        int equals = assignment.indexOf('=');
        return lists.contains(assignment) || equals < 1
                ? SweepParameter.parse(assignment)
                : SweepParameter.of(
                        new Axis(assignment.substring(0, equals).strip(), List.of(assignment.substring(equals + 1))));
    }
}
