package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.protocol.Cluster;
import org.junit.jupiter.api.Test;

class OverloadShrinkingTest {

    @Test
    void anOverloadShrinksToHalfOfItsNodes() {
        Fault all = overload("0, 1, 2, 3").faults().get(0);
        Fault half = overload("2, 3").faults().get(0);

        assertThat(FaultSimplifier.simpler(all, 5)).contains(half);
        assertThat(FaultSimplifier.complexity(half).parts())
                .isLessThan(FaultSimplifier.complexity(all).parts());
    }

    @Test
    void theRemainingNodesOfASmallerClusterStayOverloaded() {
        assertThat(FaultRemapper.into(overload("0, 4"), new Cluster(5, 0), new Cluster(3, 0), 1))
                .startsWith(overload("0"));
    }

    private static FaultPlan overload(String nodes) {
        return FaultPlan.fromYaml("- overload: {at: 1s, lasts: 1s, nodes: [" + nodes + "]}");
    }
}
