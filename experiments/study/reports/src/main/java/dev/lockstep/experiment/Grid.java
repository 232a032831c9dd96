package dev.lockstep.experiment;

import com.google.common.collect.ImmutableList;
import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.ComputedAxis;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepParameter;
import dev.lockstep.sweep.Variant;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The scenarios of an experiment, from which its {@link Sweep} is made.
 *
 * @param baseName the name of the first arm
 * @param experiment what executes the runs if a parameter of its own is varied, or null
 */
record Grid(
        ScenarioTree base,
        String baseName,
        @Nullable CatalogEntry experiment,
        List<Parameter> parameters,
        List<Arm> arms,
        List<Variant> variants) {

    /** An arm, made from the base scenario and the assignments that apply to all arms. */
    record Arm(String name, BiFunction<ScenarioTree, List<String>, ScenarioTree> scenario, boolean mayEqualBase) {}

    static Grid of(Scenario scenario) {
        return new Grid(ScenarioTree.asWritten(scenario), nameOf(scenario), null, List.of(), List.of(), List.of());
    }

    Grid with(Parameter parameter) {
        if (parameter.name().equals(ArmGrid.ARM) || parameter.name().equals(ArmGrid.VARIANT)) {
            throw new IllegalArgumentException(
                    "name=" + parameter.name() + " must be changed: it is reserved for comparisons");
        }
        if (parameters.stream().anyMatch(other -> other.name().equals(parameter.name()))) {
            throw new IllegalArgumentException("name=" + parameter.name() + " must be varied only once");
        }
        return appending(parameter);
    }

    Grid with(Arm arm) {
        if (arm.name().isBlank()
                || arm.name().equals(baseName())
                || arms.stream().anyMatch(other -> other.name().equals(arm.name()))) {
            throw new IllegalArgumentException("arm=" + arm.name() + " must be a non-blank name that no other arm has");
        }
        return appending(arm);
    }

    // Unlike with, these leave the validation to the sweep, which words it for the command line.

    Grid appending(Parameter parameter) {
        return new Grid(base, baseName, experiment, append(parameters, parameter), arms, variants);
    }

    Grid appending(Arm arm) {
        return new Grid(base, baseName, experiment, parameters, append(arms, arm), variants);
    }

    Grid appending(Variant variant) {
        return new Grid(base, baseName, experiment, parameters, arms, append(variants, variant));
    }

    static <T> List<T> append(List<T> list, T item) {
        return ImmutableList.<T>builder().addAll(list).add(item).build();
    }

    /** Returns the label that cells use for this value of a parameter. */
    String text(String name, Object value) {
        String text = Parameter.text(value);
        return parameters.stream()
                .filter(parameter -> parameter.name().equals(name))
                .findFirst()
                .map(parameter -> parameter.shortTexts().getOrDefault(text, text))
                .orElse(text);
    }

    boolean isComparison() {
        return !arms.isEmpty();
    }

    /** Validates the scenario of every cell. */
    SweepExecution prepare(Seeds seeds, int workers) {
        return requireDifferent(sweep(base).seeds(seeds).parallel(workers).prepare());
    }

    /** Returns the sweep of this grid; {@code tree} is its base scenario. */
    Sweep sweep(ScenarioTree tree) {
        List<String> fixed = parameters.stream()
                .filter(this::isAppliedFirst)
                .map(parameter ->
                        parameter.name() + "=" + parameter.axis().values().get(0))
                .toList();
        ScenarioTree first = fixed.isEmpty() ? tree : tree.with(fixed);
        Sweep sweep = Sweep.of(first);
        if (experiment != null) {
            sweep.experiment(experiment);
        }
        for (Parameter parameter : parameters) {
            ComputedAxis computed = parameter.computed();
            if (computed != null) {
                sweep.axis(computed);
            } else if (!isAppliedFirst(parameter)) {
                sweep.parameter(
                        Objects.requireNonNullElseGet(parameter.written(), () -> SweepParameter.of(parameter.axis())));
            }
        }
        variants.forEach(sweep::variant);
        if (isComparison()) {
            sweep.arm(baseName, first);
            arms.forEach(arm -> sweep.arm(arm.name(), arm.scenario().apply(tree, fixed)));
        }
        return sweep;
    }

    /** Returns whether a parameter precedes the changes of the arms. Settings do not: they are valid only together. */
    private boolean isAppliedFirst(Parameter parameter) {
        return isComparison() && parameter.isFixedField() && !parameter.name().startsWith("settings.");
    }

    /** Rejects an arm whose change a parameter overwrites: it would be reported as making no difference. */
    SweepExecution requireDifferent(SweepExecution execution) {
        List<Cell> cells = execution.plan().cells();
        for (Arm arm : arms) {
            if (!arm.mayEqualBase() && hashes(arm.name(), cells).equals(hashes(baseName, cells))) {
                throw new IllegalArgumentException("arm=" + arm.name() + " must differ from " + baseName()
                        + ", but it changes nothing, or a varied parameter overwrites its change");
            }
        }
        return execution;
    }

    private static List<String> hashes(String arm, List<Cell> cells) {
        return cells.stream()
                .filter(cell -> arm.equals(cell.parameters().get(ArmGrid.ARM)))
                .map(Cell::scenarioHash)
                .toList();
    }

    /** Returns a name that tells a scenario from the base, unless they are equal. */
    String nameOfArm(Scenario other) {
        List<FieldDifference> differences = FieldDifference.between(
                ScenarioTree.of(base.bind()).toJson(), ScenarioTree.of(other).toJson());
        return differences.isEmpty() || !nameOf(other).equals(baseName())
                ? nameOf(other)
                : differences.stream()
                        .map(field -> field.path() + "=" + field.other())
                        .collect(Collectors.joining(","));
    }

    /** Returns the name of a scenario, or of its protocol if it is unnamed. */
    private static String nameOf(Scenario scenario) {
        return scenario.name().equals("unnamed") ? scenario.protocol() : scenario.name();
    }
}
