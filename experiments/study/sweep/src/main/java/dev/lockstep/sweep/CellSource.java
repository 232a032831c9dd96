package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.DroppedSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.settings.ExperimentParameters;
import dev.lockstep.scenario.syntax.ShortFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Creates the cells of a sweep from the base scenario and, if its parameters are varied, an experiment. */
final class CellSource {

    private static final String EXPERIMENT = "experiment";
    private static final Pattern SETTING = Pattern.compile("(?:overrides\\.\\d+\\.)?settings\\.(.+)");

    private final ScenarioTree base;
    private final @Nullable CatalogEntry experiment;
    /** The scenario with all defaults filled in, keyed by protocol assignment. */
    private final Map<List<String>, ScenarioTree> withDefaults = new HashMap<>();

    private final List<ComputedAxis> computed;

    /** The protocols of the study. Each gets the varied options that it has. */
    private final List<String> protocols;

    CellSource(ScenarioTree base, @Nullable CatalogEntry experiment, List<ComputedAxis> computed) {
        this(base, experiment, computed, List.of());
    }

    private CellSource(
            ScenarioTree base, @Nullable CatalogEntry experiment, List<ComputedAxis> computed, List<String> protocols) {
        this.protocols = protocols;
        this.computed = List.copyOf(computed);
        this.base = base;
        this.experiment = experiment;
    }

    /**
     * Applies assignments to the base scenario and binds the result.
     *
     * @throws InvalidInputException if an assignment to the scenario or the experiment is invalid
     */
    Scenario bind(List<String> assignments) {
        Scenario scenario = ComputedAxis.apply(computed, base, assignments)
                .with(scenarioAssignments(assignments))
                .amongProtocols(protocols)
                .bind();
        Record parameters = parameters(assignments);
        if (experiment != null && parameters != null) {
            ExperimentRun.requireOneRun(experiment, scenario, parameters);
        }
        return scenario;
    }

    /** Returns a copy for a study that also has these protocols. */
    CellSource among(Stream<String> more) {
        List<String> all = Stream.concat(protocols.stream(), more).distinct().toList();
        return new CellSource(base, experiment, computed, all);
    }

    /** Returns the protocols of the cells with these parameters. Those that cannot be determined are left for binding to report. */
    Stream<String> protocolsOf(List<Map<String, String>> combinations) {
        return combinations.stream()
                .map(parameters -> Cell.assignments(parameters).stream()
                        .filter(assignment -> !isOfField(assignment)
                                || assignment.startsWith("protocol=")
                                || assignment.startsWith(Presets.PRESET + "="))
                        .toList())
                .distinct()
                .flatMap(this::protocolOf);
    }

    private Stream<String> protocolOf(List<String> assignments) {
        try {
            return Stream.of(ComputedAxis.apply(computed, base, assignments)
                    .with(scenarioAssignments(assignments))
                    .protocolName());
        } catch (InvalidInputException reportedWithTheCell) {
            return Stream.empty();
        }
    }

    /** Returns whether a cell runs without this option, because only another protocol of the study has it. */
    boolean isOfOtherProtocol(Cell cell, String path) {
        return DroppedSettings.leavesTo(protocols, cell.scenario(), path);
    }

    /** Returns whether a parameter only labels the cells, and changes no scenario. */
    boolean isLabel(String path) {
        return computed.contains(ComputedAxis.ofLabel(path));
    }

    /** Creates the cell with the given parameter values. */
    Cell cell(int index, Map<String, String> parameters) {
        return cell(index, parameters, bind(Cell.assignments(parameters)));
    }

    /** Returns the cells with the lowest of their default loads. */
    List<Cell> withSharedLoad(List<Cell> cells) {
        return DefaultRate.sharedBy(cells.stream().map(Cell::scenario).toList())
                .map(rate -> cells.stream()
                        .map(cell -> cell(
                                cell.index(), cell.parameters(), cell.scenario().sharing(rate)))
                        .toList())
                .orElse(cells);
    }

    private Cell cell(int index, Map<String, String> parameters, Scenario scenario) {
        Record experimentParameters = parameters(Cell.assignments(parameters));
        return experimentParameters == null
                ? Cell.of(index, parameters, scenario)
                : Cell.of(index, parameters, scenario, experimentParameters);
    }

    private @Nullable Record parameters(List<String> assignments) {
        return experiment == null ? null : ExperimentRun.parameters(experiment, assignments);
    }

    /**
     * Returns all fields of a cell, without validating its scenario.
     *
     * @throws InvalidInputException if the path of an assignment cannot be resolved
     */
    ScenarioFields fields(List<String> assignments) {
        List<String> ofFields = assignments.stream().filter(this::isOfField).toList();
        if (ofFields.size() < assignments.size()) {
            return new CellSource(ComputedAxis.apply(computed, base, assignments), experiment, List.of())
                    .fields(ofFields);
        }
        List<String> protocolAssignments = assignments.stream()
                .filter(assignment -> assignment.startsWith("protocol="))
                .toList();
        List<String> others = scenarioAssignments(assignments).stream()
                .filter(assignment -> !protocolAssignments.contains(assignment))
                .toList();
        ScenarioTree written = base.with(protocolAssignments).with(others);
        ObjectNode tree =
                (ObjectNode) defaults(protocolAssignments, others).with(others).toJson();
        JsonNode rtt = written.toJson().get(Presets.RTT);
        if (rtt != null) {
            tree.set(Presets.RTT, rtt);
        }
        Record parameters = parameters(assignments);
        if (parameters != null) {
            tree.set(EXPERIMENT, LockstepMapper.json().toTree(parameters));
        }
        return new ScenarioFields(ShortFields.readable(tree), written);
    }

    /** Returns the defaults of a cell, which follow its groups, its cost file and the settings of its preset if those are valid. */
    private ScenarioTree defaults(List<String> protocolAssignments, List<String> others) {
        ScenarioTree common = withDefaults.computeIfAbsent(protocolAssignments, this::withDefaults);
        List<String> ofPreset = others.stream()
                .filter(assignment -> Presets.isAssignment(assignment)
                        || assignment.startsWith("costs=")
                        || assignment.startsWith("groups="))
                .toList();
        try {
            return ofPreset.isEmpty()
                    ? common
                    : base.with(protocolAssignments).with(ofPreset).withDefaults();
        } catch (InvalidInputException reportedWithTheCell) {
            return common;
        }
    }

    /** If one of these paths is a setting that the preset of a cell ignores, returns the reason. */
    Optional<String> whyIgnored(List<String> assignments, List<String> paths) {
        try {
            ScenarioTree tree = base.with(scenarioAssignments(assignments));
            for (String path : paths) {
                Matcher setting = SETTING.matcher(path);
                if (setting.matches()) {
                    tree.setting(setting.group(1));
                }
            }
            return Optional.empty();
        } catch (InvalidInputException e) {
            return Optional.ofNullable(e.getMessage());
        }
    }

    private ScenarioTree withDefaults(List<String> protocolAssignments) {
        ScenarioTree tree = base.with(protocolAssignments);
        try {
            return tree.withDefaults();
        } catch (InvalidInputException e) {
            // The base scenario may be incomplete until the parameters are applied.
            return tree;
        }
    }

    private boolean isOfField(String assignment) {
        return computed.stream().noneMatch(axis -> axis.owns(assignment));
    }

    private List<String> scenarioAssignments(List<String> assignments) {
        return assignments.stream()
                .filter(assignment -> experiment == null || !ExperimentParameters.isAssignment(assignment))
                .filter(this::isOfField)
                .toList();
    }
}
