package dev.lockstep.bench;

import java.util.Map;

/** The smallest cluster of a scaling group, which the others are compared with. */
final class ScalingBase {

    /** The speed-up for each node, see {@link ScalingGroup.Row#efficiency}. */
    static final String EFFICIENCY = "scalingEfficiency";

    private final int nodes;
    private double sum;
    private int runs;

    /** The base of a group whose first run had so many nodes. */
    ScalingBase(int nodes) {
        this.nodes = nodes;
    }

    /** What is known of a run of the group, given those before it; nothing if the smallest cluster had no throughput. */
    Map<String, Double> figures(int ofNodes, double throughput) {
        if (ofNodes == nodes) {
            sum += throughput;
            runs++;
            return throughput > 0 ? Map.of(EFFICIENCY, 1.0) : Map.of();
        }
        return sum == 0 ? Map.of() : Map.of(EFFICIENCY, throughput / (sum / runs) * nodes / ofNodes);
    }
}
