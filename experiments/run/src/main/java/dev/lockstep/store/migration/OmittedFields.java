package dev.lockstep.store.migration;

import dev.lockstep.data.JsonNodes;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.FormerTraces;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.LargeValue;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Routing;
import dev.lockstep.workload.Trace;
import java.time.Duration;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Fills in what a field that a stored scenario omits meant in the revision that stored it. Without this, the field takes
 * the current default. Add a rule here for each new field whose default differs from the behaviour before it, and for
 * each changed default that was not stored. A corpus needs none, because its scenarios are only starting points.
 */
@Internal
public final class OmittedFields {
    private static final String ROUTING = "routing";
    private static final String CONGESTION_CONTROL = "congestionControl";
    private static final String MAX_WINDOW = "maxWindow";
    private static final String CSV = "csv";
    private static final int LAST_WITH_TRACES_FROM_ZERO = 10;
    private static final int LAST_WITH_ANY_MESSAGE_SIZE = 11;
    private static final String MAX_MESSAGE_BYTES = "maxMessageBytes";

    /** Half of the default limit, because a sample may miss the largest values. */
    private static final int LARGE_VALUE_BYTES = 512 << 10;

    private static final Pattern TIME_COLUMN = Pattern.compile("(?i)(?<![a-z_])(timestamp|datetime|time)");

    /** The header is among the first lines, but a title above it may have the same words. */
    private static final int MAX_TIME_WORDS = 5;

    private OmittedFields() {}

    /**
     * Edits the scenario of a capsule, a run, an exploration, a baseline's case or the run database. It has every field
     * that its release knew, except those that were null.
     */
    public static void fillInResolved(JsonNode scenario, int revision) {
        if (scenario instanceof ObjectNode fields && revision <= StoredRevision.LAST_IMPLIED) {
            routeByClient(fields);
        }
        if (scenario.path("network") instanceof ObjectNode network && !network.has(MAX_WINDOW)) {
            stateWindow(network);
        }
        if (revision <= LAST_WITH_TRACES_FROM_ZERO) {
            scenario.path("workload").findParents(CSV).forEach(trace -> countFromZero((ObjectNode) trace));
        }
        allowLargeMessages(scenario, revision);
        FormerTables.restate(scenario, revision);
    }

    /**
     * Gossipsub had no limit on the size of a message. It is lifted only if the values exceed today's, so that other scenarios
     * still equal those of today.
     */
    private static void allowLargeMessages(JsonNode scenario, int revision) {
        if (revision <= LAST_WITH_ANY_MESSAGE_SIZE
                && scenario instanceof ObjectNode fields
                && JsonNodes.text(fields.path("protocol")).equals("gossipsub")
                && !fields.path("options").has(MAX_MESSAGE_BYTES)
                && hasLargeValues(fields)) {
            fields.withObjectProperty("options").put(MAX_MESSAGE_BYTES, Integer.MAX_VALUE);
        }
    }

    private static boolean hasLargeValues(ObjectNode scenario) {
        try {
            return LargeValue.bytesOf(ScenarioTree.of(scenario).bind().workload()) > LARGE_VALUE_BYTES;
        } catch (IllegalArgumentException _) {
            return false; // the caller that binds the scenario reports that
        }
    }

    /** Edits the base scenario of a sweep, which may have only the fields that its user wrote, also in their short forms. */
    static void fillInWritten(JsonNode scenario, int revision) {
        if (scenario instanceof ObjectNode fields && revision == RuntimeRevision.FIRST) {
            routeByClient(fields);
        }
        allowLargeMessages(scenario, revision);
        FormerTables.restate(scenario, revision);
    }

    /** Releases without {@code maxWindow} had no congestion window by default, and did not limit a stated one. */
    private static void stateWindow(ObjectNode network) {
        String none = CongestionControl.NONE.name();
        if (network.path(CONGESTION_CONTROL).asString(none).equals(none)) {
            network.put(CONGESTION_CONTROL, none);
        } else {
            network.put(MAX_WINDOW, "1GiB");
        }
    }

    /** Plain numbers in any time column counted from the start of the workload, which only the name {@code at} states. */
    private static void countFromZero(ObjectNode trace) {
        String csv = JsonNodes.text(trace.path(CSV));
        if (csv.contains("\n") && firstNanos(csv) == 0) {
            TIME_COLUMN
                    .matcher(csv)
                    .results()
                    .limit(MAX_TIME_WORDS)
                    .map(word -> csv.substring(0, word.start()) + "at" + csv.substring(word.end()))
                    .filter(renamed -> firstNanos(renamed) > 0)
                    .findFirst()
                    .ifPresent(renamed -> trace.put(CSV, renamed));
        }
    }

    /** Returns the time of the first row, or -1 if the trace is invalid. */
    private static long firstNanos(String csv) {
        try {
            return new Trace(FormerTraces.restated(csv), Duration.ZERO, null, OperationMix.defaults()).firstRowNanos();
        } catch (IllegalArgumentException invalid) {
            return -1;
        }
    }

    /** Releases without this field always routed by client. It matters only with groups and skewed keys. */
    private static void routeByClient(ObjectNode scenario) {
        JsonNode fields = ScenarioTree.of(scenario).toJson();
        if (!fields.has(ROUTING)
                && fields.path("groups").asInt(0) > 1
                && fields.path("clients").asInt(0) > 0
                && fields.path("workload").findValuesAsString("choice").stream()
                        .anyMatch(choice -> !choice.equals(KeyChoice.UNIFORM.name()))) {
            scenario.put(ROUTING, Routing.CLIENT.name());
        }
    }
}
