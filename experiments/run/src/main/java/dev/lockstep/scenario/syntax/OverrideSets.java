package dev.lockstep.scenario.syntax;

import dev.lockstep.data.IdRange;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.ShareText;
import dev.lockstep.fault.NodeSet;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.random.Mix;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Replaces the ranges, counts, shares and {@code rest} in the nodes of overrides by replica ids. */
final class OverrideSets {

    private OverrideSets() {}

    static boolean occurIn(JsonNode override) {
        return items(override).stream().anyMatch(OverrideSets::isSet);
    }

    static boolean isSet(JsonNode item) {
        return IdRange.matches(JsonNodes.text(item)) || isRest(item) || isSample(item);
    }

    /** Rejects a count or share in a field that configures the cluster. */
    static void rejectSample(String field, JsonNode item) {
        if (isSample(item)) {
            throw new IllegalArgumentException(field + "=" + (item.isString() ? JsonNodes.text(item) : item)
                    + " must be ids or a range such as 0..2: only faults and overrides take a count or share");
        }
    }

    /** Expands the overrides in place. The rest is the replicas that no override names. */
    static void expand(JsonNode overrides, int replicas) {
        BitSet rest = new BitSet();
        rest.set(0, replicas);
        Map<String, ArrayNode> withRest = new LinkedHashMap<>();
        Map<String, Sample> samples = new LinkedHashMap<>();
        for (int i = 0; i < overrides.size(); i++) {
            String field = "overrides[" + i + "].nodes";
            if (overrides.path(i) instanceof ObjectNode override && occurIn(override)) {
                List<JsonNode> written = items(override);
                ArrayNode ids = override.putArray(FaultSyntax.NODES);
                for (JsonNode item : written) {
                    if (isSample(item)) {
                        if (written.size() > 1) {
                            throw new IllegalArgumentException(
                                    field + "=" + written + " must have nothing besides its count or share");
                        }
                        samples.put(field, new Sample(ids, sizeOf(field, item, replicas)));
                    } else if (isRest(item)) {
                        withRest.put(field, ids);
                    } else if (isSet(item)) {
                        IdRange.parse(field, JsonNodes.text(item), replicas)
                                .ids()
                                .forEach(ids::add);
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
        fill(samples, rest);
        withRest.forEach((field, ids) -> {
            if (rest.isEmpty()) {
                throw new IllegalArgumentException(
                        field + "=rest must select a replica, but the overrides already name all " + replicas);
            }
            rest.stream().forEach(ids::add);
        });
    }

    /** The ids that a count or share selects, and their number before rounding. */
    private record Sample(ArrayNode ids, BigDecimal size) {}

    private static BigDecimal sizeOf(String field, JsonNode item, int replicas) {
        String amount = item.isObject()
                ? JsonNodes.text(item.path(item.has(FaultTargets.COUNT) ? FaultTargets.COUNT : FaultTargets.SHARE))
                : JsonNodes.text(item);
        boolean isShare = item.has(FaultTargets.SHARE) || amount.contains("%");
        if (item.size() > 1 || amount.contains(" of ") || !(isShare || amount.matches("\\d{1,9}( nodes?)?"))) {
            throw new IllegalArgumentException(
                    field + "=" + item + " must be a count or share of all replicas, such as 20% or {count: 3}");
        }
        BigDecimal size = isShare
                ? BigDecimal.valueOf(ShareText.parse(field, amount)).multiply(BigDecimal.valueOf(replicas))
                : new BigDecimal(amount.replaceAll("\\D", ""));
        if (size.signum() == 0) {
            throw new IllegalArgumentException(
                    field + "=" + amount + " must be above 0, to select at least one replica");
        }
        return size;
    }

    /**
     * Gives each sample replicas that no other override names. A fixed, scrambled order makes them the same for all seeds, and
     * independent of the round-robin placement in regions. The running total is rounded, so that shares of 100 % in all leave none.
     */
    private static void fill(Map<String, Sample> samples, BitSet rest) {
        List<Integer> order = samples.isEmpty()
                ? List.of()
                : rest.stream()
                        .boxed()
                        .sorted(Comparator.comparingLong(id -> Mix.mix(id, 1)))
                        .toList();
        BigDecimal total = BigDecimal.ZERO;
        int taken = 0;
        for (Map.Entry<String, Sample> sample : samples.entrySet()) {
            total = total.add(sample.getValue().size());
            int end =
                    Math.max(taken + 1, total.setScale(0, RoundingMode.HALF_UP).intValue());
            if (end > order.size()) {
                throw new IllegalArgumentException(
                        sample.getKey() + " must select at most the " + (order.size() - taken)
                                + " replicas that no other override names, but selects " + (end - taken));
            }
            order.subList(taken, end).stream().sorted().forEach(id -> {
                sample.getValue().ids().add(id);
                rest.clear(id);
            });
            taken = end;
        }
    }

    private static boolean isRest(JsonNode item) {
        return JsonNodes.text(item).equals(NodeSet.REST);
    }

    private static boolean isSample(JsonNode item) {
        NodeSet set = item.isString() && !JsonNodes.text(item).isBlank()
                ? NodeSet.of(NodeTarget.of(JsonNodes.text(item)))
                : null;
        return item.has(FaultTargets.COUNT) || item.has(FaultTargets.SHARE) || (set != null && set.isSample());
    }

    private static List<JsonNode> items(JsonNode override) {
        return FaultTargets.items(override.path(FaultSyntax.NODES));
    }
}
