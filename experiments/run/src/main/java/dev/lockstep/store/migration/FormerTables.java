package dev.lockstep.store.migration;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.FormerTraces;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** States how an earlier release read the traces and graphs that are now rejected as ambiguous. */
final class FormerTables {
    private static final int LAST_THAT_GUESSED = 10;
    private static final String CSV = "csv";
    private static final String EDGES = "edgeList";
    private static final String FORMAT = "format";

    private FormerTables() {}

    static void restate(JsonNode scenario, int revision) {
        if (revision > LAST_THAT_GUESSED) {
            return;
        }
        for (JsonNode trace : scenario.path("workload").findParents(CSV)) {
            if (trace.path(CSV).isString()) {
                ((ObjectNode) trace)
                        .put(CSV, FormerTraces.restated(trace.path(CSV).stringValue(null)));
            }
        }
        List<ObjectNode> graphs = scenario.path("options").findParents(EDGES).stream()
                .filter(graph -> graph.path(EDGES).isString())
                .map(ObjectNode.class::cast)
                .toList();
        if (!graphs.isEmpty() && !isValid(scenario)) {
            graphs.forEach(FormerTables::restate);
        }
    }

    /** An adjacency list is rejected only for its header, which was never read. */
    private static void restate(ObjectNode graph) {
        if (JsonNodes.text(graph.path(FORMAT)).equals("ADJACENCY_LIST")) {
            graph.put(EDGES, graph.path(EDGES).stringValue(null).replaceFirst("(?m)^[^#%\\n].*\\n", ""));
        } else {
            graph.put(FORMAT, "EDGES");
        }
    }

    private static boolean isValid(JsonNode scenario) {
        try {
            var _ = ScenarioTree.ofStored(scenario).bind();
            return true;
        } catch (IllegalArgumentException invalid) {
            return false;
        }
    }
}
