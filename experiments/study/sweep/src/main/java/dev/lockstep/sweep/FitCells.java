package dev.lockstep.sweep;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.FittedCosts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The cells of a study under the alternatives of their {@linkplain FittedCosts fitted costs}. */
@Internal
public final class FitCells {

    /** The parameter that holds the label of an alternative. */
    static final String FIT = "costs.fit";

    private final List<Cell> alternatives = new ArrayList<>();
    private final List<Integer> origins = new ArrayList<>();
    private final ListMultimap<Integer, Cell> byOrigin = ArrayListMultimap.create();

    public FitCells(List<Cell> cells) {
        for (Cell cell : cells) {
            FittedCosts.alternativesOf(cell.scenario()).forEach((label, scenario) -> {
                Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
                parameters.put(FIT, label);
                Cell alternative = Cell.of(alternatives.size(), parameters, scenario);
                alternatives.add(alternative);
                origins.add(cell.index());
                byOrigin.put(cell.index(), alternative);
            });
        }
    }

    /** Returns the alternatives of all cells, indexed from 0. */
    public List<Cell> alternatives() {
        return Collections.unmodifiableList(alternatives);
    }

    /** Returns an alternative with the index of the cell that it derives from, by which reports name it. */
    public Cell reported(Cell alternative) {
        return alternative.at(origins.get(alternative.index()));
    }

    /** Returns the range of a metric in a cell, given its value under the best fit and under each alternative. */
    public FitRange range(Cell cell, String metric, FitRange.Value best, Function<Cell, FitRange.Value> ofAlternative) {
        Map<String, FitRange.Value> values = new LinkedHashMap<>(Map.of(FittedCosts.BEST, best));
        byOrigin.get(cell.index()).forEach(other -> values.put(label(other), ofAlternative.apply(other)));
        return new FitRange(cell, metric, values);
    }

    /** Like {@link Cell#standaloneAssignments}, but gives the values of an alternative instead of its label. */
    public static List<String> standaloneAssignments(Cell cell) {
        List<String> all = new ArrayList<>(cell.standaloneAssignments());
        if (all.removeIf(assignment -> assignment.startsWith(FIT + "="))) {
            JsonNode fields = LockstepMapper.json().toTree(cell.scenario());
            Stream.of("costs", "disk", "network").forEach(field -> all.add(field + "=" + fields.get(field)));
        }
        return all;
    }

    static String label(Cell alternative) {
        return Objects.requireNonNull(alternative.parameters().get(FIT));
    }
}
