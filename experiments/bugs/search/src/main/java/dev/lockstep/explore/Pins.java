package dev.lockstep.explore;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.node.Internal;
import dev.lockstep.preset.Presets;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.DroppedSettings;
import dev.lockstep.scenario.MeasurementWindow;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The scenario fields that the user has set. They keep their values in every generated run.
 *
 * @param assignments assignments of the form {@code path=value}, as for {@code --set}
 * @param isFromName whether the user has named only a protocol, and so has chosen nothing else of its {@link StartingPoint}
 */
public record Pins(List<String> assignments, @Internal boolean isFromName) {

    /** No pinned fields. */
    public static final Pins NONE = new Pins(List.of());

    private static final String OPTIONS = "options";
    private static final List<String> CLUSTER_FIELDS =
            List.of("nodes", "clients", OPTIONS, "network", "costs", "disk", "eventLimit");

    @Internal
    public Pins {
        // generated runs have their own load and duration
        assignments = MeasurementWindow.omittedFrom(assignments);
    }

    /** Creates the pins of a scenario that the user has written. */
    public Pins(List<String> assignments) {
        this(assignments, false);
    }

    /** Returns these pins for a {@link StartingPoint}. */
    public Pins fromName() {
        return new Pins(assignments, true);
    }

    /**
     * Returns the cluster and protocol fields that a file sets, followed by the given assignments. The file's load,
     * faults, administration and duration are not pinned.
     *
     * @param file the file as written, without defaults
     * @param scenario the scenario read from the file, with the assignments applied
     */
    public static Pins ofFile(ScenarioTree file, Scenario scenario, List<String> assignments) {
        List<String> pinned = new ArrayList<>();
        JsonNode tree = file.with(assignments.stream()
                        .filter(assignment ->
                                Presets.isAssignment(assignment) || assignment.matches("(?s)\\s*protocol\\s*=.*"))
                        .toList())
                .expanded()
                .toJson();
        JsonNode complete = ScenarioTree.of(scenario).toJson();
        for (String field : CLUSTER_FIELDS) {
            collect(field, tree.path(field), complete.path(field), pinned);
        }
        if (scenario.overrides() != null) {
            // an override names replicas, and is valid only for the options that it was written against
            // (an upgrade suits any generated options)
            List<String> fields =
                    scenario.deployment().capabilities().isUpgradable() ? List.of("nodes") : List.of("nodes", OPTIONS);
            fields.forEach(field -> collect(field, complete.path(field), complete.path(field), pinned));
        }
        DroppedSettings.applied(assignments, scenario).stream()
                .filter(assignment -> !Presets.isAssignment(assignment))
                .forEach(pinned::add);
        return new Pins(pinned);
    }

    /** Returns the assignments that gave a scenario, except the settings that a change of protocol has dropped. */
    @Internal
    public static Pins of(Scenario scenario, List<String> assignments) {
        if (new Pins(assignments).has(Presets.PRESET)) {
            // as in a file, generated values must not replace those of the preset
            return ofFile(ScenarioTree.parse("{}"), scenario, assignments);
        }
        return new Pins(DroppedSettings.applied(assignments, scenario));
    }

    private static void collect(String path, JsonNode named, JsonNode value, List<String> pinned) {
        if (named.isObject() && value.isObject() && path.startsWith(OPTIONS) && hasPlainKeys(named)) {
            named.propertyNames()
                    .forEach(field -> collect(path + "." + field, named.path(field), value.path(field), pinned));
        } else if (!named.isMissingNode()) {
            pinned.add(path + "=" + value);
        }
    }

    /** Returns false for a map with keys such as file names, which the path of an assignment cannot contain. */
    private static boolean hasPlainKeys(JsonNode object) {
        return object.properties().stream().allMatch(field -> field.getKey().matches("[A-Za-z][\\w-]*"));
    }

    /** Returns whether a field, or any part of it, is pinned. */
    @Internal
    public boolean has(String field) {
        return assignments.stream()
                .anyMatch(assignment -> assignment.startsWith(field + "=") || assignment.startsWith(field + "."));
    }

    /** Returns whether a field is pinned: as a whole, in part, or as a part of another. */
    @Internal
    public boolean fixes(String field) {
        return has(field)
                || assignments.stream()
                        .anyMatch(assignment -> field.startsWith(assignment.split("=", 2)[0] + "."));
    }

    /** Returns only the pins of one field and its parts. */
    @Internal
    public Pins only(String field) {
        return new Pins(
                assignments.stream()
                        .filter(assignment -> assignment.startsWith(field))
                        .toList(),
                isFromName);
    }

    /** Returns these pins without the assignment to one field. */
    @Internal
    public Pins without(String field) {
        return new Pins(
                assignments.stream()
                        .filter(assignment -> !assignment.startsWith(field + "="))
                        .toList(),
                isFromName);
    }

    /** Returns these pins without those of one field and its parts. */
    public Pins except(String field) {
        return new Pins(
                assignments.stream()
                        .filter(assignment -> !assignment.startsWith(field))
                        .toList(),
                isFromName);
    }

    /** Returns whether any duration in these options is pinned. */
    @Internal
    public boolean hasTimeoutOf(Record options) {
        return ProtocolTimeouts.durations(options).keySet().stream().anyMatch(path -> has(OPTIONS + "." + path));
    }

    /** Returns these pins plus a pin for every duration in these options. */
    @Internal
    public Pins withTimeoutsOf(Record options) {
        List<String> all = new ArrayList<>();
        ProtocolTimeouts.durations(options)
                .forEach((path, value) -> all.add(OPTIONS + "." + path + "=" + DurationText.format(value)));
        all.addAll(assignments);
        return new Pins(all, isFromName);
    }

    /** Applies the pins to generated options. Returns the base scenario's options if the combination is invalid. */
    @Internal
    public Record options(Record generated, Scenario base, Cluster cluster) {
        if (!has(OPTIONS)) {
            return generated;
        }

        try {
            Scenario withGenerated = base.edit()
                    .nodes(cluster.replicas())
                    .clients(cluster.clients())
                    .options(generated)
                    .build();
            return ScenarioTree.of(withGenerated)
                    .with(only(OPTIONS).assignments)
                    .bind()
                    .options();
        } catch (IllegalArgumentException incompatible) {
            return base.options();
        }
    }

    /** Applies the pins to a generated scenario. Returns the base scenario if the combination is invalid. */
    @Internal
    public Scenario applyTo(Scenario generated, Scenario base) {
        if (assignments.isEmpty()) {
            return generated;
        }
        // a field of one kind of workload is invalid in another, and the base scenario has no generated faults
        boolean needsOwnLoad = has("workload")
                && generated.workload().getClass() != base.workload().getClass();
        Scenario start =
                needsOwnLoad ? generated.edit().workload(base.workload()).toScenario() : generated;
        try {
            return ScenarioTree.of(start).with(assignments).bind();
        } catch (InvalidInputException incompatible) {
            return base;
        }
    }
}
