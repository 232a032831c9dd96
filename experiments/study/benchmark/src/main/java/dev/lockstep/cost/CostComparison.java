package dev.lockstep.cost;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of current and earlier simulator costs, by protocol.
 *
 * @param impossible the reason why the costs are not comparable, or null if they are
 * @param protocols the difference for each protocol; empty if the costs are not comparable
 * @param machine the ratio of the current to the earlier time of the reference workload; above 1 on a slower machine
 */
public record CostComparison(@Nullable String impossible, List<CostDifference> protocols, double machine) {

    public CostComparison {
        protocols = List.copyOf(protocols);
    }

    /**
     * Compares two sets of costs.
     *
     * @param threshold the tolerated relative increase in the cost per event
     */
    public static CostComparison of(Costs before, Costs now, double threshold) {
        double machine = now.calibrationNanos() / before.calibrationNanos();
        if (before.calibrationVersion() != now.calibrationVersion()) {
            return new CostComparison(
                    "the baseline used calibration load " + before.calibrationVersion() + ", but this version uses "
                            + now.calibrationVersion(),
                    List.of(),
                    machine);
        }
        if (!before.jvm().equals(now.jvm())) {
            return new CostComparison(
                    "the baseline was measured with " + before.jvm() + ", but this run uses " + now.jvm(),
                    List.of(),
                    machine);
        }
        List<CostDifference> protocols = new ArrayList<>();
        for (String protocol : before.protocols()) {
            protocols.add(CostDifference.of(
                    protocol,
                    before.relative(protocol),
                    now.relative(protocol),
                    before.protocols().size(),
                    threshold));
        }
        return new CostComparison(null, protocols, machine);
    }

    /** Returns whether the cost of any protocol has regressed. */
    public boolean isRegression() {
        return protocols.stream().anyMatch(CostDifference::isSlower);
    }
}
