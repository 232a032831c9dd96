package dev.lockstep.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.check.Undecided;
import dev.lockstep.scenario.CheckStatus;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A run in the run database.
 *
 * @param run the run's id: the session id followed by the run's number
 * @param clock {@code virtual}, or {@code wall} for a run on real threads
 * @param scenario the scenario name
 * @param protocol the protocol name
 * @param parameters the scenario overrides, by path
 * @param seed the random seed
 * @param fingerprint 16 hexadecimal digits, or null for a run on real threads
 * @param held whether no check failed
 * @param violation the first check that failed, or null
 * @param events the number of events
 * @param wallSeconds the wall-clock time of the run
 * @param cpuSeconds the CPU time of the run, or null if unknown
 * @param finishedAt the end time, in ISO 8601 format and UTC
 * @param figures the metrics: the common ones in table order, then the rest by name
 * @param undecided the checks that were undecided
 * @param status the status of its verdict
 * @param causes what kept it from passing, such as the names of checks
 */
public record RunRow(
        String run,
        String clock,
        String scenario,
        String protocol,
        SortedMap<String, String> parameters,
        long seed,
        @Nullable String fingerprint,
        boolean held,
        @Nullable String violation,
        long events,
        double wallSeconds,
        @Nullable Double cpuSeconds,
        String finishedAt,
        Map<String, Double> figures,
        List<Undecided> undecided,
        CheckStatus status,
        List<String> causes) {

    public RunRow {
        parameters = ImmutableSortedMap.copyOfSorted(parameters);
        figures = ImmutableMap.copyOf(figures);
        undecided = List.copyOf(undecided);
        causes = List.copyOf(causes);
    }
}
