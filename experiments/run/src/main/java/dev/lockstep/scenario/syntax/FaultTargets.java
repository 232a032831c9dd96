package dev.lockstep.scenario.syntax;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.ShareText;
import dev.lockstep.data.Suggestions;
import dev.lockstep.fault.CommonRoles;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Partitions;
import dev.lockstep.fault.RegionTargets;
import dev.lockstep.fault.Trigger;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.faults.ClusterSetup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * Parses the targets of a fault in a scenario file: ids, roles, kinds, regions, machines, {@linkplain NodeSet sets},
 * {@code all}, {@code clients}, or a list of these.
 */
final class FaultTargets {

    static final String ALL = "all";
    private static final String CLIENTS = "clients";

    /** The fields that accept only regions. */
    static final List<String> REGION_FIELDS = List.of("region", "zone");

    /** The fields that accept only machines. */
    static final List<String> MACHINE_FIELDS = List.of("machine", "machines");

    static final String GROUP = "group";

    static final String COUNT = "count";
    static final String SHARE = "share";
    static final String OF = "of";

    private static final int NO_GROUP = NodeSet.NO_GROUP;

    private final GroupIds ids;

    /** The group within which ids and roles are read, or {@link #NO_GROUP}. */
    private final int group;

    private final Cluster cluster;
    private final RegionTargets regions;
    private final List<String> roles;

    /**
     * Creates the parser for a scenario. In a fault that a trigger injects, it also accepts {@code self} and
     * {@code peer}.
     */
    FaultTargets(ClusterSetup scenario, boolean isInjected) {
        this.cluster = scenario.cluster();
        this.ids = GroupIds.of(scenario.groups(), cluster);
        this.group = NO_GROUP;
        this.regions = new RegionTargets(scenario.network().topology(), cluster);
        this.roles = new ArrayList<>(CommonRoles.targets(scenario.deployment().roles(), cluster.kinds()));
        if (isInjected) {
            roles.addAll(List.of(Trigger.SELF.toString(), Trigger.PEER.toString()));
        }
    }

    private FaultTargets(FaultTargets outer, int group) {
        this.cluster = outer.cluster;
        this.ids = outer.ids;
        this.regions = outer.regions;
        this.roles = outer.roles;
        this.group = group;
    }

    /**
     * Returns a parser that reads ids and roles within a group, or this parser if the value is missing.
     *
     * @throws IllegalArgumentException if there is no such group
     */
    FaultTargets within(@Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return this;
        }
        NodeTarget number =
                value.isValueNode() && !JsonNodes.text(value).isBlank() ? NodeTarget.of(JsonNodes.text(value)) : null;
        if (number == null || number.isRole() || number.id() >= ids.groups()) {
            throw new IllegalArgumentException(GROUP + "=" + (value.isValueNode() ? JsonNodes.text(value) : value)
                    + " must be an integer from 0 to " + (ids.groups() - 1) + ", with groups=" + ids.groups());
        }
        return new FaultTargets(this, number.id());
    }

    boolean hasGroup() {
        return group != NO_GROUP;
    }

    /** Returns all replicas and clients that this parser can name by id. */
    List<NodeTarget> everyNode() {
        return range(0, scope().size());
    }

    private Cluster scope() {
        return hasGroup() ? ids.one() : cluster;
    }

    private List<NodeTarget> range(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(id -> NodeTarget.node(hasGroup() ? ids.inRun(group, id) : id))
                .toList();
    }

    List<String> roles() {
        return roles;
    }

    /**
     * Returns the targets in the order in which they are written.
     *
     * @param withClients whether a region includes its clients as well as its replicas
     * @throws IllegalArgumentException if a target is unknown; the message begins with the field
     */
    List<NodeTarget> read(String field, JsonNode value, boolean withClients) {
        List<NodeTarget> targets = new ArrayList<>();
        for (JsonNode item : items(value)) {
            targets.addAll(readItem(field, item, withClients));
        }
        return targets;
    }

    /**
     * Like {@link #read}, but without duplicate ids. A role may repeat, because after a crash {@code follower} is a
     * different node.
     */
    List<NodeTarget> readDistinct(String field, JsonNode value, boolean withClients) {
        Set<NodeTarget> seen = new HashSet<>();
        return read(field, value, withClients).stream()
                .filter(target -> MachineTargets.isUnresolved(target) || seen.add(target))
                .toList();
    }

    /** Returns whether a value that {@link #read} accepts includes a region. */
    boolean namesRegion(String field, JsonNode value) {
        return REGION_FIELDS.contains(field)
                || (!MACHINE_FIELDS.contains(field)
                        && items(value).stream()
                                .anyMatch(item ->
                                        REGION_FIELDS.stream().anyMatch(item::has) || isRegion(JsonNodes.text(item))));
    }

    private List<NodeTarget> readItem(String field, JsonNode item, boolean withClients) {
        if (REGION_FIELDS.contains(field)) {
            return region(field, item.isValueNode() ? JsonNodes.text(item) : item.toString(), withClients);
        }
        if (item instanceof ObjectNode object) {
            return readObject(field, object, withClients);
        }
        if (!item.isValueNode() || item.isNull() || JsonNodes.text(item).isBlank()) {
            throw unknown(field, item.toString());
        }
        String text = withoutService(JsonNodes.text(item).strip());
        if (MACHINE_FIELDS.contains(field)) {
            return machines(field, text);
        }
        List<Integer> ofKind = cluster.kinds().select(text, hasGroup() ? 1 : ids.groups());
        if (!ofKind.isEmpty()) {
            return ofKind.stream().flatMap(id -> range(id, id + 1).stream()).toList();
        } else if (isRegion(text)) {
            return region(field, text, withClients);
        }
        NodeTarget target = NodeTarget.of(text);
        if (!target.isRole() && target.id() < scope().size()) {
            return range(target.id(), target.id() + 1);
        } else if (MachineTargets.id(target) >= 0) {
            return machines("machine", String.valueOf(MachineTargets.id(target)));
        } else if (isRole(target)) {
            return List.of(inGroup(target));
        } else if (text.equals(ALL)) {
            return range(0, scope().replicas());
        } else if (text.equals(CLIENTS)) {
            return clients(field);
        }
        NodeSet set = NodeSet.of(target);
        if (set == null) {
            throw unknown(field, text);
        }
        // rest of all keeps its pool, which distinguishes it from a role or region named rest
        return set.form() == NodeSet.Form.REST && !hasGroup() ? List.of(target) : readSet(field, set);
    }

    /** Returns the set that a target denotes, or null. A role takes precedence over a set of the same name. */
    @Nullable
    NodeSet setOf(NodeTarget target) {
        return !target.isRole() || isRole(target) ? null : NodeSet.of(target);
    }

    /** Returns the node ids or machine ids from which a set selects. There is at least one. */
    List<NodeTarget> pool(NodeSet set) {
        FaultTargets scoped = inGroupOf(set);
        String name = set.pool();
        if (name.equals(ALL)) {
            return scoped.range(0, scoped.scope().replicas());
        } else if (name.equals(NodeSet.MACHINES)) {
            return scoped.machines(OF, ALL);
        } else if (IdRange.matches(name)) {
            IdRange range = IdRange.parse(OF, name, scoped.scope().size());
            return scoped.range(range.first(), range.last() + 1);
        } else if (!name.equals(CLIENTS) && cluster.kinds().named(name).isEmpty() && !isRegion(name)) {
            throw new IllegalArgumentException(
                    OF + "=" + name + " must be all, clients, machines, a range, a kind of node or a region"
                            + Suggestions.didYouMean(name, regions.names()));
        }
        return scoped.read(OF, StringNode.valueOf(name), false).stream()
                .flatMap(target -> MachineTargets.nodes(target, cluster))
                .toList();
    }

    /** Returns the nodes of a set of the form {@link NodeSet.Form#REGION}. */
    List<NodeTarget> regionNodes(NodeSet set) {
        NodeSet.RegionPart part = set.regionPart();
        List<NodeTarget> inside = inGroupOf(set).region("region", set.pool(), part != NodeSet.RegionPart.REPLICAS);
        return part == NodeSet.RegionPart.OUTSIDE
                ? Partitions.isolating(inside, cluster, true, Duration.ZERO)
                        .groups()
                        .getLast()
                : inside;
    }

    private FaultTargets inGroupOf(NodeSet set) {
        return set.group() == NO_GROUP ? this : within(StringNode.valueOf(String.valueOf(set.group())));
    }

    private List<NodeTarget> readSet(String field, NodeSet set) {
        boolean ofMachines = MACHINE_FIELDS.contains(field);
        if (set.form() == NodeSet.Form.RANGE) {
            IdRange range = IdRange.parse(field, set.amount(), ofMachines ? cluster.machines() : scope().size());
            if (ofMachines) {
                return range.ids().mapToObj(MachineTargets::machine).toList();
            }
            return hasGroup() ? range(range.first(), range.last() + 1) : List.of(NodeTarget.role(range.toString()));
        } else if (set.form() == NodeSet.Form.SHARE && set.share(field).signum() == 0) {
            throw new IllegalArgumentException(
                    field + "=" + set + " must be a share above 0%, to select at least one node");
        } else if (ofMachines && !set.pool().equals(ALL) && !set.pool().equals(NodeSet.MACHINES)) {
            throw new IllegalArgumentException(field + "=" + set + " must select from all machines; use nodes instead");
        }
        return List.of(
                set.within(ofMachines ? NodeSet.MACHINES : set.pool(), set.group() == NO_GROUP ? group : set.group())
                        .target());
    }

    /** Reads {@code {count: 10}} or {@code {share: 0.3}}, each with an optional pool. */
    private List<NodeTarget> readSample(String field, ObjectNode sample) {
        JsonNode pool = sample.has(OF) ? sample.path(OF) : StringNode.valueOf(ALL);
        if (sample.size() != (sample.has(OF) ? 2 : 1)
                || !pool.isString()
                || JsonNodes.text(pool).isBlank()) {
            throw new IllegalArgumentException(
                    field + "=" + sample + " must have either count or share, and optionally group and one name in of");
        }
        String count = JsonNodes.text(sample.path(COUNT));
        if (sample.has(COUNT) && !count.matches("[1-9]\\d{0,8}")) {
            throw new IllegalArgumentException(
                    field + ".count=" + sample.path(COUNT) + " must be an integer from 1 to the number of nodes");
        }
        double share = sample.has(SHARE) ? ShareText.parse(field + ".share", JsonNodes.text(sample.path(SHARE))) : 1;
        if (share == 0) {
            throw new IllegalArgumentException(field + ".share=0 must be above 0, to select at least one node");
        }
        NodeSet set = sample.has(COUNT) ? NodeSet.ofCount(Integer.parseInt(count)) : NodeSet.ofShare(share);
        return readSet(field, set.within(JsonNodes.text(pool).strip(), NO_GROUP));
    }

    /** Returns {@code leader} for {@code zookeeper leader}, if that kind is the service, and likewise {@code follower}. */
    private String withoutService(String text) {
        return cluster.kindOf(0)
                .map(service -> text.replaceFirst("^" + service.name() + " (?=(leader|follower)$)", ""))
                .orElse(text);
    }

    /** Reads a target such as {@code {region: west}}, {@code {machine: 3}} or {@code {node: leader, group: 7}}. */
    private List<NodeTarget> readObject(String field, ObjectNode object, boolean withClients) {
        ObjectNode selector = object.deepCopy();
        FaultTargets scoped = within(selector.remove(GROUP));
        if (selector.has(COUNT) || selector.has(SHARE)) {
            return scoped.readSample(field, selector);
        }
        String name = selector.size() == 1 ? selector.propertyNames().iterator().next() : "";
        if (!FaultSyntax.SELECTORS.contains(name) || MACHINE_FIELDS.contains(field)) {
            throw unknown(field, object.toString());
        }
        return scoped.read(name, selector.get(name), withClients);
    }

    /** Returns whether a target is a known role or the machine of a node or role, in any group or step. */
    private boolean isRole(NodeTarget target) {
        NodeTarget node = MachineTargets.selector(target);
        return node.isRole()
                ? roles.contains(node.toString())
                        || roles.contains(GroupRole.of(target).role())
                : MachineTargets.isMachine(target) && cluster.isReplica(node.id());
    }

    /** Adds this parser's group to a plain role. */
    private NodeTarget inGroup(NodeTarget target) {
        NodeTarget node = MachineTargets.selector(target);
        if (!hasGroup() || !roles.contains(node.toString()) || node.equals(Trigger.SELF) || node.equals(Trigger.PEER)) {
            return target;
        }
        NodeTarget role = new GroupRole(node.toString(), group).target();
        return MachineTargets.isMachine(target) ? MachineTargets.machineOf(role) : role;
    }

    /** Reads a machine id, the machine of a role, or all machines, which with a group are those of its replicas. */
    private List<NodeTarget> machines(String field, String text) {
        NodeTarget target = NodeTarget.of(text);
        if (!target.isRole() && target.id() < cluster.machines()) {
            return List.of(MachineTargets.machine(target.id()));
        } else if (target.isRole() && isRole(target)) {
            return List.of(inGroup(MachineTargets.machineOf(target)));
        } else if (text.equals(ALL)) {
            return !hasGroup()
                    ? MachineTargets.all(cluster)
                    : range(0, scope().replicas()).stream()
                            .map(replica -> MachineTargets.machine(cluster.machineOf(replica.id())))
                            .toList();
        }
        NodeSet set = NodeSet.of(target);
        if (set != null) {
            return readSet(field, set);
        }
        throw new IllegalArgumentException(field + "=" + text + " must be a machine id from 0 to "
                + (cluster.machines() - 1) + ", all, or one of these roles: " + String.join(", ", roles));
    }

    /** Returns all clients. There must be at least one, because an empty list would mean all nodes. */
    private List<NodeTarget> clients(String field) {
        if (cluster.clients() == 0) {
            throw new IllegalArgumentException(field + "=clients requires a client, but the scenario has clients=0");
        }
        return range(scope().replicas(), scope().size());
    }

    /** Returns whether a name denotes a region. An id or a role takes precedence over a region of the same name. */
    private boolean isRegion(String text) {
        return !text.isBlank()
                && NodeTarget.of(text).isRole()
                && !roles.contains(text)
                && cluster.kinds().named(text).isEmpty()
                && !regions.matching(text).isEmpty();
    }

    private List<NodeTarget> region(String field, String name, boolean withClients) {
        List<NodeTarget> nodes = regions.nodesIn(field, name).stream()
                .flatMap(target -> hasGroup()
                        ? MachineTargets.nodes(target, cluster).filter(node -> ids.groupOf(node.id()) == group)
                        : Stream.of(target))
                .filter(node -> withClients || !cluster.isClient(node.id()))
                .toList();
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException(field + "=" + name + " must have a replica"
                    + (hasGroup() ? " of group " + group : ", but has only clients"));
        }
        return nodes;
    }

    private IllegalArgumentException unknown(String field, String text) {
        List<String> names = new ArrayList<>(roles);
        names.addAll(regions.names());
        List<String> kinds = cluster.kinds().names();
        names.addAll(kinds);
        names.add(NodeSet.REST);
        return new IllegalArgumentException(field + "=" + text + " must be a node id from 0 to " + (scope().size() - 1)
                + (hasGroup() ? " within the group" : "") + ", all, clients, or one of these roles: "
                + String.join(", ", roles)
                + (kinds.isEmpty() ? "" : "; or one of these kinds: " + String.join(", ", kinds))
                + (regions.names().isEmpty() ? "" : "; or one of these regions: " + String.join(", ", regions.names()))
                + (Suggestions.closest(text, names).isPresent()
                        ? Suggestions.didYouMean(text, names)
                        : "; or a set such as 0..2, 30%, {count: 2} or rest"));
    }

    static List<JsonNode> items(JsonNode value) {
        List<JsonNode> items = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(items::add);
        } else {
            items.add(value);
        }
        return items;
    }
}
