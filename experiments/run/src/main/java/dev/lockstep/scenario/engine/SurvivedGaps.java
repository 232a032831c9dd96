package dev.lockstep.scenario.engine;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.measure.waits.CoreLiveness;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Points out that a system which serves nobody may have swallowed the exception of a call that is not simulated. */
final class SurvivedGaps {
    private static final int MAX_SHOWN = 4;

    private SurvivedGaps() {}

    /** Adds the gaps to a violation that reports a lack of service. Returns any other violation unchanged. */
    static InvariantViolation addTo(
            InvariantViolation violation, SortedMap<Integer, List<String>> byNode, Cluster cluster) {
        boolean isUnserved = violation.invariant().equals(Watchdog.NAME)
                || violation.invariant().equals(CoreLiveness.NAME)
                || violation.facts().rule().equals(ExternalSystem.UNAVAILABLE)
                || violation.facts().rule().equals(ExternalSystem.NOT_RECOVERED);
        Map<String, Integer> firstNodes = new LinkedHashMap<>();
        byNode.forEach((node, gaps) -> gaps.forEach(gap -> firstNodes.putIfAbsent(gap, node)));
        if (!isUnserved || firstNodes.isEmpty()) {
            return violation;
        }
        return violation.withDetail(violation.detail()
                + "\n  These calls failed because they cannot be simulated. Unless the code has a fallback, one may be the cause:"
                + firstNodes.entrySet().stream()
                        .limit(MAX_SHOWN)
                        .map(gap -> "\n    " + cluster.nameOf(gap.getValue()) + ": " + gap.getKey())
                        .collect(Collectors.joining()));
    }
}
