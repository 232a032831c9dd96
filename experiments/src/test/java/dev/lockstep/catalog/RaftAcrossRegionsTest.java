package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.CongestionControl;
import org.junit.jupiter.api.Test;

class RaftAcrossRegionsTest {

    @Test
    void theLinksBetweenRegionsHaveCongestionControl() {
        assertThat(new RaftAcrossRegions().scenario().network().congestion().control())
                .isEqualTo(CongestionControl.CUBIC);
    }
}
