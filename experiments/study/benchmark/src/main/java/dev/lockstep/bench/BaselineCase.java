package dev.lockstep.bench;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.HeapProbing;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Arms;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A benchmark case stored in a baseline.
 *
 * @param name the name of the case
 * @param scenario the fully resolved scenario, with the defaults of that time
 * @param runs one run per seed
 * @param revisions the nonzero {@link dev.lockstep.protocol.Metric#revision} of each metric; null in formats before
 *     version 3, which also stored placeholders for unmeasured values
 * @param written internal: the fields that the suite set, which a rerun completes with the current defaults; null if unknown
 * @param gate internal: the metrics that can fail a comparison; null for all, as in formats before version 5
 */
public record BaselineCase(
        String name,
        JsonNode scenario,
        List<BaselineRun> runs,
        @Nullable SortedMap<String, Integer> revisions,
        @Internal @Nullable JsonNode written,
        @Internal @Nullable List<String> gate) {

    @Internal
    public BaselineCase {
        runs = List.copyOf(runs);
        revisions = revisions == null ? null : ImmutableSortedMap.copyOfSorted(revisions);
        if (gate != null && gate.isEmpty()) {
            throw new InvalidInputException("gate of case " + name + " must name a metric, or be null for all");
        }
        gate = gate == null ? null : List.copyOf(gate);
    }

    BaselineCase withGate(@Nullable List<String> metrics) {
        return new BaselineCase(name, scenario, runs, revisions, written, metrics);
    }

    /** Returns whether a metric can fail a comparison. Its counterpart for the whole run replaces an older definition. */
    boolean gatesOn(String metric) {
        return gate == null
                || gate.contains(metric)
                || gate.stream().map(WindowMetrics::counterpartOf).anyMatch(Optional.of(metric)::equals);
    }

    boolean hasValue(String metric) {
        return runs.stream().anyMatch(run -> run.figures().containsKey(metric));
    }

    /** Returns whether the case ran on real threads or processes, whose runs have no fingerprint. */
    boolean ranInRealTime() {
        return !runs.isEmpty()
                && runs.stream().allMatch(run -> run.fingerprint().isEmpty());
    }

    /** Adds an arm that runs a scenario on the clock of this case, and with its probes. */
    void addRerun(Arms arms, Scenario now) {
        if (ranInRealTime()) {
            arms.addReal(name, now, wasProbed());
        } else {
            arms.add(name, now);
        }
    }

    /** Returns whether the runs had a leak check. A comparison must match that, because probes change other metrics. */
    boolean wasProbed() {
        return runs.stream()
                .flatMap(run -> run.figures().keySet().stream())
                .anyMatch(metric -> HeapProbing.isRequiredFor(metric, false));
    }
}
