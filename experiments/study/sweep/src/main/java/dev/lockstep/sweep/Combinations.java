package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

/** Generates the parameter combinations that a design selects and that satisfy all constraints. */
final class Combinations {

    /** The number of points, beyond twice the requested number, to sample before settling for fewer cells. */
    private static final int MAX_EXTRA_SAMPLES = 20_000;

    private final CellSource source;
    private final List<SweepParameter> parameters;
    private final List<Constraint> constraints;
    /** The number of combinations that each constraint rejected, by constraint index. */
    private final int[] rejections;

    private int tried;

    Combinations(CellSource source, List<SweepParameter> parameters, List<Constraint> constraints) {
        this.source = source;
        this.parameters = List.copyOf(parameters);
        this.constraints = List.copyOf(constraints);
        this.rejections = new int[constraints.size()];
    }

    /**
     * Returns the combinations in design order, each as a map from path to value.
     *
     * @throws InvalidInputException if no combination satisfies the constraints, or a constraint cannot be evaluated
     */
    List<Map<String, String>> of(Design design) {
        List<Map<String, String>> combinations = design.kind() == Design.Kind.GRID ? grid() : sample(design);
        if (combinations.isEmpty()) {
            int strictest = 0;
            for (int i = 0; i < rejections.length; i++) {
                strictest = rejections[i] > rejections[strictest] ? i : strictest;
            }
            throw new InvalidInputException("--constraint "
                    + constraints.get(strictest).text()
                    + " must accept at least one combination, but rejects " + rejections[strictest] + " of " + tried
                    + (constraints.size() == 1 ? "" : "; the other constraints reject any that remain"));
        }
        return combinations;
    }

    private List<Map<String, String>> grid() {
        List<Axis> axes = parameters.stream().map(SweepParameter::axis).toList();
        int count = axes.stream().mapToInt(axis -> axis.values().size()).reduce(1, Math::multiplyExact);
        List<Map<String, String>> met = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            Map<String, String> combination = combination(axes, index);
            if (isMet(combination)) {
                met.add(combination);
            }
        }
        return met;
    }

    /** Returns the combination at a grid index. The last axis varies fastest. */
    private static Map<String, String> combination(List<Axis> axes, int index) {
        String[] values = new String[axes.size()];
        int rest = index;
        for (int i = axes.size() - 1; i >= 0; i--) {
            List<String> choices = axes.get(i).values();
            values[i] = choices.get(rest % choices.size());
            rest /= choices.size();
        }
        Map<String, String> combination = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) {
            combination.put(axes.get(i).path(), values[i]);
        }
        return combination;
    }

    /**
     * Samples combinations by rejection. A Latin hypercube has a fixed number of points, so rejected points are lost;
     * the other designs keep sampling until they have enough.
     */
    private List<Map<String, String>> sample(Design design) {
        boolean[] isInteger = new boolean[parameters.size()];
        for (int i = 0; i < isInteger.length; i++) {
            isInteger[i] = isInteger(parameters.get(i));
        }
        int max =
                design.kind() == Design.Kind.LATIN_HYPERCUBE ? design.cells() : 2 * design.cells() + MAX_EXTRA_SAMPLES;
        IntFunction<double[]> points = DesignPoints.of(design, parameters.size());
        Set<Map<String, String>> met = new LinkedHashSet<>();
        for (int point = 0; point < max && met.size() < design.cells(); point++) {
            double[] coordinates = points.apply(point);
            Map<String, String> combination = new LinkedHashMap<>();
            for (int i = 0; i < coordinates.length; i++) {
                combination.put(parameters.get(i).path(), parameters.get(i).at(coordinates[i], isInteger[i]));
            }
            if (!met.contains(combination) && isMet(combination)) {
                met.add(combination);
            }
        }
        return List.copyOf(met);
    }

    /**
     * Returns whether a field accepts only integers. Floating-point fields are always serialized with a fractional
     * part.
     */
    private boolean isInteger(SweepParameter parameter) {
        try {
            return !source.fields(List.of()).find(parameter.path()).isFloatingPointNumber();
        } catch (InvalidInputException e) {
            return true;
        }
    }

    private boolean isMet(Map<String, String> combination) {
        tried++;
        if (constraints.isEmpty()) {
            return true;
        }
        ScenarioFields fields;
        try {
            fields = source.fields(Cell.assignments(combination));
        } catch (InvalidInputException e) {
            // The error is reported when the cell is created.
            return true;
        }
        boolean isMet = true;
        for (int i = 0; i < rejections.length; i++) {
            if (!constraints.get(i).isMet(fields)) {
                rejections[i]++;
                isMet = false;
            }
        }
        return isMet;
    }
}
