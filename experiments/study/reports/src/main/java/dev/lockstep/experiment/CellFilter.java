package dev.lockstep.experiment;

import dev.lockstep.sweep.Cell;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Selects and names cells by their parameters, for results that have one {@code T} per cell. */
record CellFilter<T>(Function<T, Cell> cellOf) {

    /** Returns the selected items in whose cell a parameter has this value: at least one. */
    List<T> where(List<T> selected, Grid grid, String parameter, Object value) {
        Set<String> names = parameters(selected.get(0)).keySet();
        if (!names.contains(parameter)) {
            throw new IllegalArgumentException("parameter=" + parameter + " must be one of " + names);
        }
        String text = grid.text(parameter, value);
        List<T> matching = selected.stream()
                .filter(item -> text.equals(parameters(item).get(parameter)))
                .toList();
        if (matching.isEmpty()) {
            throw new IllegalArgumentException(
                    parameter + "=" + text + " must be one of " + values(selected, parameter));
        }
        return matching;
    }

    T single(List<T> selected) {
        if (selected.size() > 1) {
            throw new IllegalStateException(
                    selected.size() + " cells are selected (" + text(selected) + "): choose one with where or arm");
        }
        return selected.get(0);
    }

    /** Returns the values of the parameters, or the name of the scenario if there are none. */
    String text(List<T> selected) {
        String text = parameters(selected.get(0)).keySet().stream()
                .map(parameter -> parameter + "=" + String.join("|", values(selected, parameter)))
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? cellOf.apply(selected.get(0)).scenario().name() : text;
    }

    private List<String> values(List<T> selected, String parameter) {
        return selected.stream()
                .map(item -> String.valueOf(parameters(item).get(parameter)))
                .distinct()
                .toList();
    }

    private Map<String, String> parameters(T item) {
        return cellOf.apply(item).parameters();
    }
}
