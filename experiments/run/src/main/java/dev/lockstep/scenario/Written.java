package dev.lockstep.scenario;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.RecordClass;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.defaults.DefaultSize;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.scenario.defaults.OmittedLoad;
import dev.lockstep.scenario.settings.ChangedParts;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import dev.lockstep.scenario.syntax.JsonTrees;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the user wrote for a scenario, recorded when a file is bound or a Java method is called. A change is applied to this and bound
 * again, so it has the effect that it has on the file. It affects neither the equality nor the serialization of its scenario.
 *
 * @param fields the fields as written, without defaults. They are never modified
 * @param passed the fields that Java code has passed since, whose values are those of the scenario. {@code network.ordering} is among them
 *     if the network has stated it
 * @param file the file in which the fields were written
 * @param fit the fit that {@code costs} names
 * @param dropped the paths of the settings that a change of protocol has removed
 * @param expansion null unless the fields have a shorthand, such as a fault on a list of nodes
 */
record Written(
        ObjectNode fields,
        ImmutableSet<String> passed,
        @Nullable Path file,
        @Nullable FittedCosts fit,
        List<String> dropped,
        @Nullable Expansion expansion) {

    static final Written NOTHING = new Written(JsonTrees.emptyObject(), ImmutableSet.of(), null, null, List.of(), null);

    private static final String ORDERING = "network.ordering";

    /** The fields that supply the values of others. */
    private static final List<String> SUPPLIERS =
            List.of(FieldPaths.PROTOCOL, Presets.PRESET, Presets.SETTINGS, Presets.RTT, FieldPaths.COSTS);

    /**
     * The result of expanding the shorthands.
     *
     * @param context the values on which it depends
     * @param located the ids that have replaced locations, by the path of their field
     */
    record Expansion(List<Object> context, ImmutableMap<String, JsonNode> located) {
        static List<Object> contextOf(Scenario scenario) {
            return List.of(
                    scenario.nodes(),
                    scenario.clients(),
                    scenario.groups(),
                    scenario.duration(),
                    scenario.network().topology(),
                    Objects.requireNonNullElse(scenario.machines(), ""));
        }
    }

    /** A scenario that was deserialized as a plain value has all its fields set. */
    static Written of(Scenario scenario) {
        return scenario.unset()
                .attached(Written.class)
                .orElseGet(() -> NOTHING.passing(RecordClass.of(Scenario.class).components().stream()
                        .map(RecordComponent::getName)
                        .toArray(String[]::new)));
    }

    /** Returns a written field, or a missing node if Java code has replaced it. */
    JsonNode field(String name) {
        return passed.contains(name) ? MissingNode.getInstance() : fields.path(name);
    }

    /** Returns a copy in which Java code has replaced these fields. */
    Written passing(String... names) {
        List<String> more = List.of(names);
        if (passed.containsAll(more)) {
            return this;
        }
        ImmutableSet<String> all =
                ImmutableSet.<String>builder().addAll(passed).addAll(more).build();
        return new Written(fields, all, file, fit, dropped, expansion);
    }

    Written passingNetwork(boolean statesOrdering) {
        ImmutableSet<String> others = ImmutableSet.copyOf(Sets.difference(passed, Set.of(ORDERING)));
        Written rest = new Written(fields, others, file, fit, dropped, expansion).passing(FieldPaths.NETWORK);
        return statesOrdering ? rest.passing(ORDERING) : rest;
    }

    /** Other costs discard a fit, but the disk and the delays that it has supplied remain. */
    Written passingCosts() {
        Written own = passing(FieldPaths.COSTS);
        return fit == null
                ? own
                : new Written(fields, own.passed, file, null, dropped, expansion)
                        .passing(FieldPaths.DISK, FieldPaths.NETWORK);
    }

    /** Returns a copy in which Java code has changed some options, and the others remain as they were written. */
    Written changingOptions(Record before, Record after) {
        return passed.contains(FieldPaths.OPTIONS)
                ? this
                : with(FieldPaths.OPTIONS, ChangedParts.write(field(FieldPaths.OPTIONS), before, after));
    }

    /** Returns a copy in which Java code has appended to a list, whose shorthands remain. */
    Written appending(String list, List<?> items) {
        if (expansion == null || !(field(list) instanceof ArrayNode earlier)) {
            return passing(list);
        }
        ArrayNode all = earlier.deepCopy();
        items.forEach(item -> all.add(LockstepMapper.json().toTree(item)));
        return with(list, all);
    }

    /** Returns a copy with other fields, of which a part has just been bound. */
    Written reboundIn(ObjectNode changed, Written part) {
        ObjectNode all = JsonTrees.emptyObject().setAll(changed);
        all.setAll(part.fields);
        Expansion both = part.expansion;
        if (expansion != null) {
            Map<String, JsonNode> located = new LinkedHashMap<>(expansion.located);
            located.keySet().removeIf(path -> all.at(FieldPaths.pointer(path)).isMissingNode());
            located.putAll(both == null ? Map.of() : both.located);
            both = new Expansion(expansion.context, ImmutableMap.copyOf(located));
        }
        return new Written(all, part.passed, file, part.fit, part.dropped, both);
    }

    private Written with(String name, JsonNode value) {
        ObjectNode changed = JsonTrees.emptyObject().setAll(fields);
        return new Written(changed.set(name, value), passed, file, fit, dropped, expansion);
    }

    /** Returns a copy that has the expansion of each shorthand instead of the shorthand. */
    Written expanded() {
        if (expansion == null) {
            return this;
        }
        ObjectNode plain = fields.deepCopy();
        expansion.located.forEach(
                (path, ids) -> new FieldAssignment(List.of(path.split("\\.")), ids, path).applyTo(plain));
        return new Written(plain, passed, file, fit, dropped, null)
                .passing(FieldPaths.FAULTS, FieldPaths.ADMINISTRATION);
    }

    /** Returns whether a scenario has changed in a field on which its shorthands depend. */
    boolean isStaleIn(Scenario scenario) {
        return expansion != null && !expansion.context.equals(Expansion.contextOf(scenario));
    }

    /** Returns the fields of the file that is equivalent to the scenario for which this was written. */
    ObjectNode fieldsOf(Scenario scenario) {
        ObjectNode all = fields.deepCopy().remove(passed);
        if (all.has(FieldPaths.PROTOCOL) || !Presets.protocolOf(all).equals(scenario.protocol())) {
            all.put(FieldPaths.PROTOCOL, scenario.protocol());
        }
        if (passed.isEmpty()) {
            return all;
        }
        if (passed.contains(DefaultSize.NODES)) {
            Presets.unlistNodes(all);
        }
        Scenario supplied = supplied(all, scenario.protocol());
        JsonNode values = LockstepMapper.json().toTree(scenario);
        for (String name : passed) {
            JsonNode value = switch (name) {
                case FieldPaths.OPTIONS -> changed(supplied.options(), scenario.options());
                case FieldPaths.NETWORK -> network(supplied.network(), scenario.network());
                case "checks" -> changed(supplied.checks(), scenario.checks());
                case FieldPaths.FAULTS, FieldPaths.ADMINISTRATION -> unlessEmpty(values.path(name));
                // the passed workload has replaced that of a preset, which must not fill its omitted parts
                case DefaultWorkload.FIELD ->
                    supplied.unset().contains(name)
                            ? OmittedLoad.asInFile(values, scenario.unset())
                            : values.path(name);
                default -> values.path(name);
            };
            if (!value.isMissingNode()) {
                all.set(name, value);
            }
        }
        if (passed.contains(FieldPaths.NETWORK) && all.path(FieldPaths.NETWORK).has("topology")) {
            all.remove(Presets.RTT);
        }
        return all;
    }

    /** Returns the values that the protocol, the preset and the fit supply. A passed record sets only the parts that differ. */
    private Scenario supplied(ObjectNode all, String protocol) {
        if (fit == null && !all.hasNonNull(Presets.PRESET)) {
            return new ScenarioEditor(protocol).toScenario();
        }
        return new TreeBinder(UserFields.ofFile(all.deepCopy().retain(SUPPLIERS))).bind();
    }

    private JsonNode network(NetworkConfig supplied, NetworkConfig own) {
        ObjectNode parts = ChangedParts.write(MissingNode.getInstance(), supplied, own);
        return unlessEmpty(
                passed.contains(ORDERING) ? parts.put("ordering", own.ordering().name()) : parts);
    }

    private static JsonNode changed(Record supplied, Record own) {
        return unlessEmpty(ChangedParts.write(MissingNode.getInstance(), supplied, own));
    }

    private static JsonNode unlessEmpty(JsonNode container) {
        return container.isEmpty() ? MissingNode.getInstance() : container;
    }
}
