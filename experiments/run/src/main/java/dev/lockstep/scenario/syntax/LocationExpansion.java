package dev.lockstep.scenario.syntax;

import com.google.common.collect.Streams;
import dev.lockstep.data.IdRange;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.lang.reflect.ParameterizedType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Replaces the regions, zones and machines in witnesses, leader priorities and overrides by replica ids. All groups share
 * their options, so it also places the replicas such that an id is in the same location in every group. Runs, capsules and
 * the shrinker see only the result.
 */
@Internal
public final class LocationExpansion {

    static final String WITNESSES = "witnesses";
    static final String PRIORITIES = "leaderPriorities";

    private static final String OPTIONS = "options";
    private static final String OVERRIDES = "overrides";
    private static final String NODES = "nodes";
    private static final Pattern MACHINE_NAME = Pattern.compile("machine (-?\\d{1,9})");

    private final ObjectNode root;
    private final Function<ObjectNode, ClusterSetup> bindCluster;
    private final List<Location> witnesses = new ArrayList<>();
    private final List<Location> priorities = new ArrayList<>();
    private Layout layout;

    /** Some machines, with the field that names them and the priority that it gives them. */
    private record Location(String field, BitSet machines, boolean isRegion, int priority) {}

    private LocationExpansion(ObjectNode root, Function<ObjectNode, ClusterSetup> bindCluster) {
        this.root = root;
        this.bindCluster = bindCluster;
        this.layout = new Layout(bindCluster.apply(root));
    }

    /**
     * Returns the fields of a scenario without locations.
     *
     * @param bindCluster binds the protocol, size, machines and network of such fields
     * @throws IllegalArgumentException if a location does not exist, or the replicas cannot be placed accordingly
     */
    public static ObjectNode expand(ObjectNode fields, Function<ObjectNode, ClusterSetup> bindCluster) {
        if (!hasLocations(fields, WITNESSES) && !hasLocations(fields, PRIORITIES) && !hasLocatedOverrides(fields)) {
            return fields;
        }
        LocationExpansion expansion = new LocationExpansion(fields.deepCopy(), bindCluster);
        expansion.expandOptions();
        expansion.expandOverrides();
        OverrideSets.expand(
                expansion.root.path(OVERRIDES), expansion.layout.scenario().nodes());
        return expansion.root;
    }

    /** Copies the fields that name locations into an expanded tree, so that paths into them still resolve. */
    public static void restore(JsonNode written, ObjectNode expanded) {
        for (String option : List.of(WITNESSES, PRIORITIES)) {
            if (hasLocations(written, option)) {
                expanded.withObjectProperty(OPTIONS)
                        .set(option, written.path(OPTIONS).path(option));
            }
        }
        if (hasLocatedOverrides(written)) {
            expanded.set(OVERRIDES, written.path(OVERRIDES));
        }
    }

    /** Returns whether a protocol has an option of this name that is a list of integers. */
    static boolean acceptsLocations(Record options, String name) {
        return RecordClass.of(options.getClass()).components().stream()
                .anyMatch(option -> option.getName().equals(name)
                        && option.getType() == List.class
                        && option.getGenericType() instanceof ParameterizedType list
                        && list.getActualTypeArguments()[0].equals(Integer.class));
    }

    private static boolean hasLocations(JsonNode fields, String option) {
        JsonNode value = fields.path(OPTIONS).path(option);
        return option.equals(PRIORITIES)
                ? value.isObject() && !value.isEmpty()
                : isLocation(value) || Streams.stream(value).anyMatch(LocationExpansion::isLocation);
    }

    private static boolean isLocation(JsonNode value) {
        return value.isObject()
                || (value.isString()
                        && !JsonNodes.text(value).matches("-?\\d+")
                        && !IdRange.matches(JsonNodes.text(value)));
    }

    private static boolean hasLocatedOverrides(JsonNode fields) {
        return Streams.stream(fields.path(OVERRIDES))
                .anyMatch(entry -> Layout.SELECTORS.stream().anyMatch(entry::has) || OverrideSets.occurIn(entry));
    }

    private void expandOptions() {
        readLocations();
        if (layout.scenario().groups() > 1 && !holdsInEveryGroup()) {
            try {
                alignGroups();
            } catch (IllegalArgumentException e) {
                throw unmet(locations(), String.valueOf(e.getMessage()));
            }
            layout = new Layout(bindCluster.apply(root));
            readLocations();
        }
        for (Location location : locations()) {
            if (!hasReplica(location)) {
                throw unmet(List.of(location), "no replica is there");
            }
        }
        int[] machines =
                IntStream.range(0, layout.groupSize()).map(layout::machineOf).toArray();
        if (!witnesses.isEmpty()) {
            ArrayNode ids = root.withObjectProperty(OPTIONS).putArray(WITNESSES);
            IntStream.range(0, machines.length)
                    .filter(id -> isWitness(machines[id]))
                    .forEach(ids::add);
            if (2 * ids.size() > machines.length) {
                throw unmet(
                        witnesses,
                        ids.size() + " of the " + machines.length
                                + " replicas of a group are there, and witnesses must not be a majority");
            }
        }
        if (!priorities.isEmpty()) {
            IntStream.of(machines)
                    .map(this::priorityOf)
                    .forEach(root.withObjectProperty(OPTIONS).putArray(PRIORITIES)::add);
        }
    }

    private void readLocations() {
        witnesses.clear();
        priorities.clear();
        Record options = layout.scenario().options();
        if (hasLocations(root, WITNESSES) && acceptsLocations(options, WITNESSES)) {
            JsonNode written = root.path(OPTIONS).path(WITNESSES);
            for (JsonNode entry : written.isArray() ? written : List.of(written)) {
                witnesses.add(location(OPTIONS + "." + WITNESSES, entry, 0));
            }
        }
        if (hasLocations(root, PRIORITIES) && acceptsLocations(options, PRIORITIES)) {
            root.path(OPTIONS).path(PRIORITIES).properties().forEach(this::readPriority);
        }
        for (Location location : priorities) {
            if (location.machines.stream().noneMatch(machine -> priorityOf(machine) == location.priority)) {
                throw unmet(List.of(location), "later entries give all its machines another priority; list it last");
            }
        }
    }

    private void readPriority(Map.Entry<String, JsonNode> entry) {
        String path = OPTIONS + "." + PRIORITIES;
        JsonNode priority = entry.getValue();
        if (!priority.isIntegralNumber() || !priority.canConvertToInt() || priority.asInt(0) < 0) {
            throw new IllegalArgumentException(path + "." + entry.getKey() + "=" + priority
                    + " must be an integer of at least 0, as in {us-east-1: 2, machine 3: 1}");
        }
        Location location = location(path, StringNode.valueOf(entry.getKey()), priority.asInt(0));
        if (location.priority > 0 && location.machines.stream().allMatch(this::isWitness)) {
            throw unmet(List.of(location), "only witnesses are there, and a witness never leads");
        }
        priorities.add(location);
    }

    private Location location(String path, JsonNode written, int priority) {
        OverrideSets.rejectSample(path, written);
        String selector = written.isObject() && written.size() == 1
                ? written.propertyNames().iterator().next()
                : "region";
        JsonNode value = written.isString() ? written : written.path(selector);
        if (!Layout.SELECTORS.contains(selector) || value.isMissingNode() || written.size() > 1) {
            throw new IllegalArgumentException(path + "=" + written
                    + " must be a region, {zone: NAME} or {machine: ID}; a list has either locations or replica ids");
        }
        Matcher machine = MACHINE_NAME.matcher(JsonNodes.text(written));
        if (machine.matches()) {
            selector = Layout.MACHINE;
            value = IntNode.valueOf(Integer.parseInt(machine.group(1)));
        }
        return new Location(
                path + "=" + (written.isString() ? JsonNodes.text(written) : written.toString()),
                layout.select(path, selector, value),
                !selector.startsWith(Layout.MACHINE),
                priority);
    }

    private List<Location> locations() {
        return Streams.concat(witnesses.stream(), priorities.stream()).toList();
    }

    private boolean isWitness(int machine) {
        return witnesses.stream().anyMatch(location -> location.machines.get(machine));
    }

    /** Later entries take precedence. */
    private int priorityOf(int machine) {
        return isWitness(machine)
                ? 0
                : priorities.stream()
                        .filter(location -> location.machines.get(machine))
                        .mapToInt(Location::priority)
                        .reduce(0, (earlier, later) -> later);
    }

    /** Machines with the same role are interchangeable. */
    private int roleOf(int machine) {
        return isWitness(machine) ? -1 : priorityOf(machine);
    }

    private boolean hasReplica(Location location) {
        return layout.replicasOn(location.machines).findAny().isPresent();
    }

    private boolean holdsInEveryGroup() {
        return layout.isAligned(this::roleOf) && locations().stream().allMatch(this::hasReplica);
    }

    private void alignGroups() {
        ClusterSetup scenario = layout.scenario();
        Machines machines = scenario.machines();
        boolean areRegions = locations().stream().allMatch(Location::isRegion);
        Topology.Regions regions = scenario.network().topology() instanceof Topology.Regions named ? named : null;
        if (regions != null && !regions.placement().headMap(scenario.nodes()).isEmpty()) {
            throw new IllegalArgumentException(
                    "network.topology.regions.placement does not put the same replicas of every group there");
        } else if (machines != null && machines.placement() != null) {
            throw new IllegalArgumentException(
                    "machines.placement does not put the same replicas of every group there");
        } else if (machines != null) {
            root.set("machines", LockstepMapper.json().toTree(layout.pin(this::roleOf, areRegions)));
        } else if (regions != null && areRegions && regions.names().size() < layout.groupSize()) {
            // with one name for each replica of a group, all groups are placed like the first
            ObjectNode written = root.withObject("/network/topology/regions");
            if (regions.clients() == null) {
                regions.names().forEach(written.putArray("clients")::add);
            }
            IntStream.range(0, layout.groupSize()).mapToObj(scenario::groupOf).forEach(written.putArray("names")::add);
        } else {
            throw new IllegalArgumentException("without the field machines, only some groups have a replica there");
        }
    }

    private static IllegalArgumentException unmet(List<Location> locations, String reason) {
        return new IllegalArgumentException(
                locations.stream().map(Location::field).collect(Collectors.joining(" with ")) + " cannot be met: "
                        + reason);
    }

    private void expandOverrides() {
        JsonNode overrides = root.path(OVERRIDES);
        for (int i = 0; i < overrides.size(); i++) {
            for (String selector : Layout.SELECTORS) {
                if (overrides.get(i) instanceof ObjectNode entry && entry.has(selector)) {
                    expandOverride(OVERRIDES + "[" + i + "]." + selector, selector, entry);
                }
            }
        }
    }

    private void expandOverride(String path, String selector, ObjectNode entry) {
        JsonNode value = entry.remove(selector);
        if (entry.has(NODES)) {
            throw new IllegalArgumentException(
                    path + "=" + value + " must be the only one of nodes, region, zone and machine");
        }
        ArrayNode nodes = entry.putArray(NODES);
        layout.replicasOn(layout.select(path, selector, value)).forEach(nodes::add);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException(path + "=" + value + " must have a replica");
        }
    }
}
