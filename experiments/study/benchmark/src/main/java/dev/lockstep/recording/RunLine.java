package dev.lockstep.recording;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.node.Internal;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The spool line of a completed run.
 *
 * @param number the zero-based index of the run in its session
 * @param clock {@code virtual}, or {@code wall} for a run on real threads
 * @param scenario the name of the scenario
 * @param scenarioHash the hash of the run's {@link ScenarioLine}
 * @param protocol the name of the protocol
 * @param nodes the number of replicas
 * @param clients the number of clients
 * @param parameters the values assigned in the scenario, by path
 * @param seed the seed of the run
 * @param fingerprint the fingerprint as 16 hexadecimal digits, or null on real threads
 * @param stopped the reason why the run ended
 * @param held whether no check failed
 * @param violation the name and summary of the first failed check, or null
 * @param events the number of events
 * @param simulatedSeconds the duration of the run on the cluster's clock
 * @param wallSeconds the wall-clock time of the run
 * @param cpuSeconds the CPU time of the run, or null if unknown
 * @param finishedAt the end time, in ISO 8601 and UTC
 * @param figures the finite metrics, named as in {@link dev.lockstep.sweep.RunFigures}
 * @param result the full result
 */
public record RunLine(
        int number,
        String clock,
        String scenario,
        String scenarioHash,
        String protocol,
        int nodes,
        int clients,
        SortedMap<String, String> parameters,
        long seed,
        @Nullable String fingerprint,
        String stopped,
        boolean held,
        @Nullable String violation,
        long events,
        double simulatedSeconds,
        double wallSeconds,
        @Nullable Double cpuSeconds,
        String finishedAt,
        Map<String, Double> figures,
        JsonNode result) {

    /** The metric that counts undecided checks. It is absent if there are none. */
    public static final String UNDECIDED_CHECKS = "undecidedChecks";

    /** A metric that is 1 for a run in which no check examined anything, and absent otherwise. */
    @Internal
    public static final String UNCHECKED = "unchecked";

    /** The sum of the revisions of the run's metrics, which changes when a definition does. Old runs do not have it. */
    public static final String METRICS_REVISION = "metricsRevision";

    /** Precedes the name of a metric in a figure with its nonzero revision. Only a session's first run of each protocol has these. */
    @Internal
    public static final String REVISION = "revision.";

    /** Precedes {@code UNIT.DIRECTION.name} in a figure with the revision of a metric that the user added. Each of its runs has it. */
    @Internal
    public static final String ADDED = REVISION + "added.";

    /** Precedes the name of a metric in a figure that is 1 if its value is only a lower bound, and absent otherwise. */
    @Internal
    public static final String LOWER_BOUND = "lowerBound.";

    /** The clock of a simulated run. */
    static final String VIRTUAL = "virtual";
    /** The clock of a run on real threads. */
    static final String WALL = "wall";

    public RunLine {
        parameters = ImmutableSortedMap.copyOfSorted(parameters);
        figures = ImmutableMap.copyOf(figures);
    }
}
