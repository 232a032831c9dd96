package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldHints;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Binds every cell of a grid and finds all invalid parameters.
 *
 * <p>Binding a scenario reports only its first error. To attribute that error, this class removes one assignment at a
 * time: an assignment is to blame if its removal changes the message. It then sets the blamed assignments aside and
 * binds the rest again to find the next error.
 */
final class GridValidator {

    /** The number of errors at which checking stops. */
    private static final int MAX_PROBLEMS = 1_000;

    private final CellSource source;
    private final List<Map<String, String>> combinations;
    private final Set<String> problems = new LinkedHashSet<>();
    /** Sets of assignments that are invalid together. A set may have a single element. */
    private final List<Set<String>> culprits = new ArrayList<>();
    /** The memoized binding error of each list of assignments; empty if the list is valid. */
    private final Map<List<String>, Optional<String>> known = new HashMap<>();
    /** The path that each error about an unknown field names. */
    private final Map<String, String> unknownPaths = new HashMap<>();

    private final Set<String> reportedPaths = new HashSet<>();

    private GridValidator(CellSource source, List<Map<String, String>> combinations) {
        this.source = source.among(source.protocolsOf(combinations));
        this.combinations = combinations;
    }

    /**
     * Returns a cell for each combination.
     *
     * @throws InvalidSweepException listing every invalid parameter
     */
    static List<Cell> cells(CellSource source, List<Map<String, String>> combinations) {
        GridValidator check = new GridValidator(source, combinations);
        List<Cell> cells = check.bindAll();
        if (check.problems.isEmpty()) {
            check.findDuplicates(cells);
        }
        if (!check.problems.isEmpty()) {
            throw new InvalidSweepException(List.copyOf(check.problems));
        }
        return cells;
    }

    private List<Cell> bindAll() {
        List<Cell> cells = new ArrayList<>();
        for (int index = 0; index < combinations.size() && problems.size() < MAX_PROBLEMS; index++) {
            Map<String, String> parameters = combinations.get(index);
            List<String> assignments = Cell.assignments(parameters);
            if (culprits.stream().anyMatch(assignments::containsAll)) {
                diagnose(assignments);
                continue;
            }
            try {
                cells.add(source.cell(index, parameters));
            } catch (InvalidInputException e) {
                diagnose(assignments);
            }
        }
        return cells;
    }

    private void diagnose(List<String> assignments) {
        List<String> rest = assignments;
        for (Set<String> known : culprits) {
            if (rest.containsAll(known)) {
                rest = without(rest, known);
            }
        }
        Optional<String> problem = problem(rest);
        while (problem.isPresent()) {
            Set<String> blamed = blamed(rest, problem.get());
            String unknownPath = unknownPaths.get(problem.get());
            // an unknown path is one mistake, however many values it has
            if (unknownPath == null || reportedPaths.add(unknownPath)) {
                problems.add(describe(problem.get(), blamed));
            }
            if (blamed.isEmpty()) {
                return;
            }
            culprits.add(blamed);
            rest = without(rest, blamed);
            problem = problem(rest);
        }
    }

    /**
     * Returns the assignments whose removal fixes or changes the error. If some of them also fail on their own, returns
     * only those.
     */
    private Set<String> blamed(List<String> assignments, String problem) {
        Set<String> blamed = new LinkedHashSet<>();
        Set<String> invalidAlone = new LinkedHashSet<>();
        for (String assignment : assignments) {
            if (!problem(without(assignments, Set.of(assignment))).equals(Optional.of(problem))) {
                blamed.add(assignment);
                if (problem(List.of(assignment)).isPresent()) {
                    invalidAlone.add(assignment);
                }
            }
        }
        return invalidAlone.isEmpty() ? blamed : invalidAlone;
    }

    private Optional<String> problem(List<String> assignments) {
        return known.computeIfAbsent(assignments, these -> {
            try {
                source.bind(these);
                return Optional.empty();
            } catch (InvalidInputException e) {
                String message = String.valueOf(e.getMessage());
                FieldHints.unknownPath(e).ifPresent(path -> unknownPaths.put(message, path));
                return Optional.of(message);
            }
        });
    }

    /** Returns the error message, with the blamed assignments appended unless it already names them. */
    private static String describe(String problem, Set<String> blamed) {
        if (blamed.isEmpty()) {
            return "the base scenario: " + problem;
        }
        boolean namesAll = blamed.stream()
                .map(assignment -> assignment.substring(0, assignment.indexOf('=') + 1))
                .allMatch(problem::contains);
        return namesAll
                ? problem
                : problem + " (with " + String.join(" ", Redaction.ofArguments(List.copyOf(blamed))) + ")";
    }

    /** Reports cells whose values are written differently but produce the same scenario. */
    private void findDuplicates(List<Cell> cells) {
        Map<String, Cell> byHash = new HashMap<>();
        for (Cell cell : cells) {
            Cell duplicate = byHash.putIfAbsent(cell.scenarioHash(), cell);
            if (duplicate != null) {
                List<String> paths = cell.parameters().keySet().stream()
                        .filter(path -> !Objects.equals(
                                cell.parameters().get(path),
                                duplicate.parameters().get(path)))
                        .toList();
                if (!paths.isEmpty() && paths.stream().allMatch(path -> isIdle(cell, path) || source.isLabel(path))) {
                    continue;
                }
                problems.add(source.whyIgnored(cell.assignments(), paths)
                        .orElse(differing(duplicate, cell) + " and " + differing(cell, duplicate)
                                + " must not produce the same scenario"));
            }
        }
    }

    private static String differing(Cell cell, Cell other) {
        return cell.assignments().stream()
                .filter(assignment -> !other.assignments().contains(assignment))
                .map(Redaction::ofText)
                .collect(Collectors.joining(" "));
    }

    private static List<String> without(List<String> assignments, Set<String> dropped) {
        return assignments.stream()
                .filter(assignment -> !dropped.contains(assignment))
                .toList();
    }

    /** Returns whether a path is meant for other cells: it is of another protocol, or of a fault on zero nodes. */
    private boolean isIdle(Cell cell, String path) {
        return source.isOfOtherProtocol(cell, path)
                || cell.scenario().emptyFaults().stream()
                        .map(fault -> FieldAssignment.dotted(fault) + ".")
                        .anyMatch(FieldAssignment.dotted(path)::startsWith);
    }
}
