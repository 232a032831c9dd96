package dev.lockstep.scenario.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.IdRange;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Replaces the ranges and {@code rest} in the nodes of overrides by replica ids. */
final class OverrideSets {

    private OverrideSets() {}

    static boolean occurIn(JsonNode override) {
        return items(override).stream().anyMatch(OverrideSets::isSet);
    }

    static boolean isSet(JsonNode item) {
        return IdRange.matches(item.asText()) || isRest(item) || isSample(item);
    }

    /** Rejects a count or share in a field that configures the cluster. */
    static void rejectSample(String field, JsonNode item) {
        if (isSample(item)) {
            throw new IllegalArgumentException(
                    field + "=" + (item.isTextual() ? item.asText() : item)
                            + " must be ids or a range such as 0..2: only faults take a count or share, because a cluster is the same for all seeds");
        }
    }

    /** Expands the overrides in place. The rest is the replicas that no override names. */
    static void expand(JsonNode overrides, int replicas) {
        BitSet rest = new BitSet();
        rest.set(0, replicas);
        Map<String, ArrayNode> withRest = new LinkedHashMap<>();
        for (int i = 0; i < overrides.size(); i++) {
            String field = "overrides[" + i + "].nodes";
            if (overrides.path(i) instanceof ObjectNode override && occurIn(override)) {
                List<JsonNode> written = items(override);
                ArrayNode ids = override.putArray(FaultSyntax.NODES);
                for (JsonNode item : written) {
                    rejectSample(field, item);
                    if (isRest(item)) {
                        withRest.put(field, ids);
                    } else if (isSet(item)) {
                        IdRange.parse(field, item.asText(), replicas).ids().forEach(ids::add);
                    } else {
                        ids.add(item);
                    }
                }
            }
            items(overrides.path(i)).stream()
                    .mapToInt(id -> id.asInt(-1))
                    .filter(id -> id >= 0)
                    .forEach(rest::clear);
        }
        withRest.forEach((field, ids) -> {
            if (rest.isEmpty()) {
                throw new IllegalArgumentException(
                        field + "=rest must select a replica, but the overrides already name all " + replicas);
            }
            rest.stream().forEach(ids::add);
        });
    }

    private static boolean isRest(JsonNode item) {
        return item.asText().equals(NodeSet.REST);
    }

    private static boolean isSample(JsonNode item) {
        NodeSet set = item.isTextual() && !item.asText().isBlank() ? NodeSet.of(NodeTarget.of(item.asText())) : null;
        return item.has(FaultTargets.COUNT) || item.has(FaultTargets.SHARE) || (set != null && set.isSample());
    }

    private static List<JsonNode> items(JsonNode override) {
        return FaultTargets.items(override.path(FaultSyntax.NODES));
    }
}
