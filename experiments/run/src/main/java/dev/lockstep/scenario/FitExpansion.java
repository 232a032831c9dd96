package dev.lockstep.scenario;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.scenario.defaults.TypicalCosts;
import dev.lockstep.scenario.syntax.FieldAssignment;
import dev.lockstep.scenario.syntax.FieldPaths;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces the {@link FittedCosts} that a scenario embeds by its CPU costs, disk fields and network delays. The scenario's own remain. */
final class FitExpansion {

    /** The field of {@code costs} that embeds a fitted file until the scenario is bound. */
    static final String FIT = "fit";

    static final String MESH_DELAY = "network.topology.mesh.delay";

    private static final String TOPOLOGY = "network.topology";
    private static final String MESH = TOPOLOGY + ".mesh";

    /** The objects whose fields a fit supplies one by one. */
    private static final List<String> GROUPS =
            List.of("costs.handle", FieldPaths.COSTS, FieldPaths.DISK, MESH, TOPOLOGY);

    private record Models(CostModel costs, Disk disk, NetworkConfig network) {}

    private FitExpansion() {}

    /** Expands the fit in some fields and returns it, or null if they have none. */
    static @Nullable FittedCosts expand(ObjectNode fields) {
        FittedCosts fit = remove(fields);
        if (fit != null) {
            fillIn(fields, fit.costs(), fit.disk(), fit.topology());
        }
        return fit;
    }

    private static @Nullable FittedCosts remove(ObjectNode fields) {
        if (!fields.path(FieldPaths.COSTS).has(FIT)) {
            return null;
        }
        JsonNode file = fields.withObjectProperty(FieldPaths.COSTS).remove(FIT);
        if (!file.isObject()) {
            throw new IllegalArgumentException("costs.fit=" + JsonNodes.text(file)
                    + " must not be set: it only labels results. To run one fit, copy its values from the cost file");
        }
        if (fields.path(FieldPaths.DISK).equals(file.path(FieldPaths.DISK))) {
            // costs and disk name the same file
            fields.remove(FieldPaths.DISK);
        }
        return LockstepMapper.json().bind(file, FittedCosts.class);
    }

    /** Returns the paths at which a scenario overrides its fit. */
    static List<String> ownPaths(Scenario scenario) {
        return List.copyOf(values(ownFields(scenario)).keySet());
    }

    /** Returns a scenario with the values of another fit instead of those of its own. */
    static Scenario under(FittedCosts.Alternative other, Scenario scenario) {
        ObjectNode fields = ownFields(scenario);
        fillIn(fields, other.costs(), other.disk(), other.topology());
        Models defaults = new Models(TypicalCosts.SERVER, Disk.defaults(), NetworkConfig.defaults());
        Models models = LockstepMapper.json().bindOver(defaults, fields);
        return scenario.toBuilder()
                .costs(models.costs)
                .disk(models.disk)
                .network(scenario.network().withTopology(models.network.topology()))
                .build();
    }

    private static ObjectNode ownFields(Scenario scenario) {
        ObjectNode fields = new TreeBinder(
                        UserFields.of(scenario, Written.of(scenario).expanded()))
                .withoutLocations()
                .withoutPreset()
                .root()
                .deepCopy()
                .retain(FieldPaths.COSTS, FieldPaths.DISK, FieldPaths.NETWORK);
        remove(fields);
        return fields;
    }

    private static void fillIn(ObjectNode fields, CostModel costs, Disk disk, Topology topology) {
        List<String> own = new ArrayList<>(values(fields).keySet());
        // the delays of clients are meaningless next to other delays between the replicas
        if (own.contains(MESH_DELAY)
                || own.stream()
                        .anyMatch(path -> FieldPaths.overlaps(path, List.of(TOPOLOGY))
                                && !FieldPaths.overlaps(path, List.of(MESH)))) {
            own.add(TOPOLOGY);
        }
        Models models = new Models(costs, disk, NetworkConfig.defaults().withTopology(topology));
        values(LockstepMapper.json().toTree(models)).forEach((path, value) -> {
            if (!FieldPaths.overlaps(path, own)) {
                new FieldAssignment(List.of(path.split("[.]", -1)), value, path).applyTo(fields);
            }
        });
    }

    /** Returns the values that a fit could supply, by path. */
    private static Map<String, JsonNode> values(JsonNode fields) {
        Map<String, JsonNode> values = new LinkedHashMap<>();
        String network = fields.path(FieldPaths.NETWORK).isObject() ? TOPOLOGY : FieldPaths.NETWORK;
        for (String path : List.of(FieldPaths.COSTS, FieldPaths.DISK, network)) {
            collect(path, fields.at(FieldPaths.pointer(path)), values);
        }
        return values;
    }

    private static void collect(String path, JsonNode value, Map<String, JsonNode> values) {
        if (value.isObject() && GROUPS.contains(path)) {
            value.properties().forEach(field -> collect(path + "." + field.getKey(), field.getValue(), values));
        } else if (!value.isMissingNode() && !value.isNull()) {
            values.put(path, value);
        }
    }
}
