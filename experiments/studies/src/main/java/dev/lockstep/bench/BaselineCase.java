package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A benchmark case stored in a baseline.
 *
 * @param name the name of the case
 * @param scenario the fully resolved scenario, with the defaults of that time
 * @param runs one run per seed
 * @param revisions the nonzero {@link dev.lockstep.protocol.Metric#revision} of each metric; null in formats before
 *     version 3, which also stored placeholders for unmeasured values
 * @param written internal: the fields that the suite set, which a rerun completes with the current defaults; null if unknown
 */
public record BaselineCase(
        String name,
        JsonNode scenario,
        List<BaselineRun> runs,
        @Nullable SortedMap<String, Integer> revisions,
        @Internal @Nullable JsonNode written) {

    @Internal
    public BaselineCase {
        runs = List.copyOf(runs);
        revisions = revisions == null ? null : ImmutableSortedMap.copyOfSorted(revisions);
    }

    /** Creates a case that is rerun with all fields of its resolved scenario. */
    public BaselineCase(
            String name, JsonNode scenario, List<BaselineRun> runs, @Nullable SortedMap<String, Integer> revisions) {
        this(name, scenario, runs, revisions, null);
    }

    /** Creates a case without metric revisions. */
    public BaselineCase(String name, JsonNode scenario, List<BaselineRun> runs) {
        this(name, scenario, runs, null);
    }

    /** Returns whether the case ran on real threads or processes, whose runs have no fingerprint. */
    boolean ranInRealTime() {
        return !runs.isEmpty()
                && runs.stream().allMatch(run -> run.fingerprint().isEmpty());
    }

    /** Returns whether the runs had a leak check. A comparison must match that, because probes change other metrics. */
    boolean wasProbed() {
        return runs.stream()
                .flatMap(run -> run.figures().keySet().stream())
                .anyMatch(metric -> HeapProbing.isRequiredFor(metric, false));
    }
}
