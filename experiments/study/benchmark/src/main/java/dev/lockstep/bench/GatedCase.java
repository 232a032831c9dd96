package dev.lockstep.bench;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of a case, split by its gate.
 *
 * @param gate the metrics that can fail the case; null for all
 * @param gated the comparison in those, which decides
 * @param listed the comparison in the other metrics
 * @param unchanged the means of the named or headline metrics that are the same as in the baseline
 * @param isGateEmpty whether no gated metric could be compared
 */
@Internal
public record GatedCase(
        @Nullable List<String> gate,
        CaseComparison gated,
        CaseComparison listed,
        Map<String, Number> unchanged,
        MetricRegistry metrics,
        boolean isGateEmpty) {}
