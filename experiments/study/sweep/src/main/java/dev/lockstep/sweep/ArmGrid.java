package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ScenarioTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The arms and variants of a {@link Sweep}, which run at each combination of its parameters. Their axes follow those of the
 * parameters: first the variants, and last the arms, which vary fastest.
 */
public final class ArmGrid {

    /** The name of the last axis, which lists the arms. */
    public static final String ARM = "arm";

    /** The name of the axis that lists the variants, if there are any. */
    public static final String VARIANT = "variant";

    private static final String PROTOCOL = "protocol=";

    private final Map<String, List<String>> variants = new LinkedHashMap<>();
    private final Map<String, ScenarioTree> arms = new LinkedHashMap<>();

    ArmGrid() {}

    void add(Variant variant) {
        if (variants.putIfAbsent(variant.name(), variant.assignments()) != null) {
            throw new InvalidInputException("--variant " + variant.name() + " must appear only once");
        }
    }

    void add(String arm, ScenarioTree scenario) {
        if (arms.putIfAbsent(arm, scenario) != null) {
            throw new InvalidInputException("arm=" + Redaction.ofText(arm) + " must appear only once");
        }
    }

    List<Axis> axes() {
        List<Axis> axes = new ArrayList<>();
        if (!variants.isEmpty()) {
            axes.add(new Axis(VARIANT, List.copyOf(variants.keySet())));
        }
        if (!arms.isEmpty()) {
            axes.add(new Axis(ARM, List.copyOf(arms.keySet())));
        }
        return axes;
    }

    /** Returns the protocols of all arms and variants. */
    Stream<String> protocols(ScenarioTree base) {
        Stream<String> ofVariants = variants.values().stream()
                .flatMap(List::stream)
                .filter(assignment -> assignment.startsWith(PROTOCOL))
                .map(assignment -> assignment.substring(PROTOCOL.length()));
        return axes().isEmpty()
                ? Stream.of()
                : Stream.concat(armsOr(base).values().stream().map(ScenarioTree::protocolName), ofVariants);
    }

    private Map<String, ScenarioTree> armsOr(ScenarioTree base) {
        return arms.isEmpty() ? Map.of("", base) : arms;
    }

    /**
     * Returns the cells of all arms and variants. Those with equal parameters are adjacent.
     *
     * @param cellsOf binds the combinations of the parameters for one scenario
     * @param order the order of the combinations, of which a constraint may leave each arm a different part
     * @throws InvalidSweepException listing the arm, variant and parameter of every error
     */
    List<Cell> cells(
            ScenarioTree base, Function<ScenarioTree, List<Cell>> cellsOf, Comparator<Map<String, String>> order) {
        if (axes().isEmpty()) {
            return cellsOf.apply(base);
        }
        Set<String> problems = new LinkedHashSet<>();
        Map<Map<String, String>, List<Cell>> byCombination = new LinkedHashMap<>();
        (variants.isEmpty() ? Map.of("", List.<String>of()) : variants)
                .forEach((variant, changes) -> armsOr(base).forEach((arm, tree) -> {
                    try {
                        for (Cell cell : cellsOf.apply(tree.with(changes))) {
                            byCombination
                                    .computeIfAbsent(cell.parameters(), first -> new ArrayList<>())
                                    .add(labelled(cell, variant, arm));
                        }
                    } catch (InvalidSweepException e) {
                        e.problems().forEach(problem -> problems.add(name(variant, arm) + ": " + problem));
                    } catch (InvalidInputException e) {
                        problems.add(name(variant, arm) + ": " + e.getMessage());
                    }
                }));
        if (!problems.isEmpty()) {
            throw new InvalidSweepException(List.copyOf(problems));
        }
        List<Cell> cells = new ArrayList<>();
        byCombination.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(order))
                .flatMap(group -> group.getValue().stream())
                .forEachOrdered(cell -> cells.add(cell.at(cells.size())));
        return cells;
    }

    private Cell labelled(Cell cell, String variant, String arm) {
        Map<String, String> parameters = new LinkedHashMap<>(cell.parameters());
        axes().forEach(axis -> parameters.put(axis.path(), axis.path().equals(ARM) ? arm : variant));
        return new Cell(cell.index(), parameters, cell.scenario(), cell.scenarioHash());
    }

    private String name(String variant, String arm) {
        return axes().stream()
                .map(axis -> axis.path().equals(ARM) ? "arm " + Redaction.ofText(arm) : "variant " + variant)
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
