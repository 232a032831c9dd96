package dev.lockstep.store.migration;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The values that earlier releases stored for fields whose default is {@code auto}. A user may have chosen them too, so a
 * stored scenario keeps them, and they count as {@code auto} only when the scenarios of two releases are compared.
 */
@Internal
public final class FormerDefaults {
    private static final String CHECKS = "{\"watchdog\": \"2m\", \"linearizability\": false}";
    private static final String RAFT_OPTIONS = """
            {"electionTimeoutMin": "1s", "electionTimeoutMax": "2s", "heartbeatInterval": "150ms", "searchInterval": "50ms"}""";
    private static final String GOSSIPSUB_OPTIONS = "{\"dLow\": 4, \"dHigh\": 12, \"dOut\": 2}";
    private static final String START = "1s";
    private static final int LANES = 1_000;
    private static final long EVENT_LIMIT = 1_000_000_000;

    private FormerDefaults() {}

    /** Replaces {@code auto} in a resolved scenario with the former value. */
    public static void replaceAuto(ObjectNode scenario) {
        // the number is replaced too, because nodes of different integer types are not equal
        if (isAuto(scenario, "eventLimit") || scenario.path("eventLimit").asLong(0) == EVENT_LIMIT) {
            scenario.put("eventLimit", EVENT_LIMIT);
        }
        replaceFields(scenario.path("checks"), CHECKS);
        if (JsonNodes.text(scenario.path("protocol")).equals("raft")) {
            replaceFields(scenario.path("options"), RAFT_OPTIONS);
        }
        if (JsonNodes.text(scenario.path("protocol")).equals("gossipsub")) {
            replaceFields(scenario.path("options"), GOSSIPSUB_OPTIONS);
        }
        if (JsonNodes.text(scenario.path("protocol")).equals("pbft")
                && scenario.at("/options/clients") instanceof ObjectNode clients
                && clients.path("lanes").asInt(0) == 0) {
            clients.put("lanes", LANES);
        }
        replaceStarts(scenario.path("workload"));
    }

    private static void replaceFields(JsonNode parent, String formerValues) {
        if (parent instanceof ObjectNode fields) {
            LockstepMapper.json().readTree(formerValues).properties().stream()
                    .filter(former -> isAuto(fields, former.getKey()))
                    .forEach(former -> fields.set(former.getKey(), former.getValue()));
        }
    }

    private static void replaceStarts(JsonNode workload) {
        if (workload instanceof ObjectNode part && isAuto(part, "start")) {
            part.put("start", START);
        }
        workload.forEach(FormerDefaults::replaceStarts);
    }

    private static boolean isAuto(JsonNode parent, String field) {
        return JsonNodes.text(parent.path(field)).equals(UnsetFields.AUTO);
    }
}
