package dev.lockstep.scenario.syntax;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.Trigger;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The targets of one written fault that ask for zero nodes, such as {@code {count: 0}}, which give a sweep its baseline. They are
 * removed from its lists. A fault that is left without nodes is validated with one node instead, and then omitted.
 */
@Internal
public final class EmptySelections {
    private static final List<String> ENDS = List.of("from", "to");

    /** The removed targets by field, each changed to ask for one node. */
    private final List<Map.Entry<String, JsonNode>> removed = new ArrayList<>();

    private boolean leavesNoFault;

    /** Removes the empty targets from the fields of a fault. */
    EmptySelections(FaultSyntax kind, ObjectNode fields) {
        for (String field : kind.selectors()) {
            if (!FaultTargets.REGION_FIELDS.contains(field)) {
                removeFrom(fields, field, kind.takesAllByDefault());
            }
        }
        if (LinkFault.class.isAssignableFrom(kind.type())) {
            ENDS.forEach(field -> removeFrom(fields, field, true));
        }
        if (kind.type() == LinkFault.Partition.class && fields.get(FaultSyntax.GROUPS) instanceof ArrayNode sides) {
            removeSides(sides);
        }
    }

    /** Returns whether the fault is to be omitted. */
    boolean leavesNoFault() {
        return leavesNoFault;
    }

    /** Rejects a removed target that would be invalid with any count, such as {@code {count: 0, of: nowhere}}. */
    void validate(FaultTargets targets) {
        for (Map.Entry<String, JsonNode> item : removed) {
            for (NodeTarget target : targets.read(item.getKey(), item.getValue(), true)) {
                NodeSet set = targets.setOf(target);
                if (set != null) {
                    var _ = targets.pool(set);
                }
            }
        }
    }

    /** Returns the entries of a valid list that are omitted, such as {@code faults[0].crash}, including those of triggers. */
    public static List<String> entriesIn(String path, JsonNode list) {
        Map<String, FaultSyntax> kinds = FaultSyntax.all();
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < list.size(); i++) {
            String name = list.get(i).propertyNames().iterator().next();
            String entry = path + "[" + i + "]." + name;
            FaultSyntax kind = kinds.get(name);
            if (kind != null && list.get(i).get(name) instanceof ObjectNode fields) {
                JsonNode injected = fields.path(FaultSyntax.INJECT);
                List<String> inner = entriesIn(entry + "." + FaultSyntax.INJECT, injected);
                boolean injectsNothing = !inner.isEmpty() && inner.size() == injected.size();
                paths.addAll(
                        injectsNothing || new EmptySelections(kind, fields.deepCopy()).leavesNoFault
                                ? List.of(entry)
                                : inner);
            }
        }
        return paths;
    }

    /** Returns whether a plan that was built in Java has a target such as {@code 0 nodes}, which only binding can omit. */
    public static boolean areIn(FaultPlan plan) {
        return plan.faults().stream().anyMatch(EmptySelections::areIn);
    }

    private static boolean areIn(Fault fault) {
        return (fault instanceof Trigger trigger && trigger.inject().stream().anyMatch(EmptySelections::areIn))
                || fault.targets().stream()
                        .map(NodeTarget::role)
                        .anyMatch(name -> name != null && name.startsWith("0") && isNone(StringNode.valueOf(name)));
    }

    private void removeFrom(ObjectNode fields, String field, boolean emptyListMeansAll) {
        JsonNode value = fields.path(field);
        if (value.isArray() && value.isEmpty() && emptyListMeansAll) {
            return;
        }
        if (removeItems(field, value)) {
            fields.set(field, oneNode());
            leavesNoFault = true;
        }
    }

    /** A single group cuts no link. */
    private void removeSides(ArrayNode sides) {
        List<JsonNode> rest = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            JsonNode side = sides.get(i);
            if (!removeItems(FaultSyntax.GROUPS + "[" + i + "]", side)) {
                // a role needs its brackets once no other side is a set
                rest.add(
                        side.isString() && NodeTarget.of(JsonNodes.text(side)).isRole()
                                ? sides.arrayNode().add(side)
                                : side);
            }
        }
        if (rest.size() < sides.size()) {
            leavesNoFault = rest.size() < 2;
            if (leavesNoFault && rest.stream().allMatch(EmptySelections::namesRest)) {
                // the rest is valid only beside other nodes
                rest.add(0, removed.isEmpty() ? oneNode() : removed.get(0).getValue());
            }
            sides.removeAll().addAll(rest);
        }
    }

    private static boolean namesRest(JsonNode side) {
        return FaultTargets.items(side).stream()
                .anyMatch(item -> JsonNodes.text(item).startsWith(NodeSet.REST));
    }

    /** Removes the empty targets from a value if it is a list. Returns whether it has no others. */
    private boolean removeItems(String field, JsonNode value) {
        List<JsonNode> rest = new ArrayList<>();
        for (JsonNode item : FaultTargets.items(value)) {
            if (isNone(item)) {
                removed.add(Map.entry(field, withOneNode(item)));
            } else {
                rest.add(item);
            }
        }
        if (value instanceof ArrayNode list) {
            list.removeAll().addAll(rest);
        }
        return rest.isEmpty();
    }

    /** Returns whether a target asks for zero nodes. A share that only rounds to zero does not. */
    private static boolean isNone(JsonNode item) {
        return item.isObject()
                ? JsonNodes.text(item.path(amountOf(item))).matches("0+(\\.0+)?%?")
                : JsonNodes.text(item).matches("0+(\\.0+)?(%| nodes|%? of .+)");
    }

    private static JsonNode withOneNode(JsonNode item) {
        if (item instanceof ObjectNode fields) {
            ObjectNode one = fields.deepCopy();
            one.remove(amountOf(item));
            return one.put(FaultTargets.COUNT, 1);
        }
        String text = JsonNodes.text(item);
        return text.contains(" of ") ? StringNode.valueOf("1" + text.substring(text.indexOf(" of "))) : oneNode();
    }

    private static String amountOf(JsonNode item) {
        return item.has(FaultTargets.COUNT) ? FaultTargets.COUNT : FaultTargets.SHARE;
    }

    private static ObjectNode oneNode() {
        return JsonTrees.emptyObject().put(FaultTargets.COUNT, 1);
    }
}
