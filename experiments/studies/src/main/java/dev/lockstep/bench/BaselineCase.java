package dev.lockstep.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * A case of a baseline.
 *
 * @param name its name
 * @param scenario the whole scenario, so that what is run again is the same even if the suite or defaults change
 * @param runs one for each seed
 * @param revisions the {@link dev.lockstep.protocol.Metric#revision} of each metric for which it is not 0; null in formats
 *     before version 3, which also stored placeholders for values that were not measured
 */
public record BaselineCase(
        String name,
        JsonNode scenario,
        List<BaselineRun> runs,
        @Nullable SortedMap<String, Integer> revisions) {

    /** Copies the collections. */
    public BaselineCase {
        runs = List.copyOf(runs);
        revisions = revisions == null ? null : ImmutableSortedMap.copyOfSorted(revisions);
    }

    /** A case without revisions. */
    public BaselineCase(String name, JsonNode scenario, List<BaselineRun> runs) {
        this(name, scenario, runs, null);
    }
}
