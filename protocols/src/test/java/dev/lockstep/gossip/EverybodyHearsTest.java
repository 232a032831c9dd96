package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.Cluster;
import org.junit.jupiter.api.Test;

class EverybodyHearsTest {

    private final EverybodyHears agreement = new EverybodyHears(new Cluster(2, 0));

    @Test
    void newsMustBeWhereverSomebodyIsUp() {
        start(0);
        start(1);
        assertThat(agreement.observe(0, new Heard(5))).isTrue();
        assertThat(agreement.holds()).isFalse();
        assertThat(agreement.problem()).isEqualTo("1 of 1 updates have not reached every node");

        assertThat(agreement.observe(1, new Heard(5))).isFalse();
        assertThat(agreement.holds()).isTrue();
    }

    @Test
    void whoStartsAnewMustBeToldAgainAndWhatNobodyKnowsAnyMoreIsGone() {
        start(0);
        start(1);
        agreement.observe(0, new Heard(5));
        agreement.observe(0, new NodeLifecycle.Crashed(DiskFate.KEEP));
        assertThat(agreement.holds()).isTrue();

        agreement.observe(1, new Heard(6));
        start(0);
        assertThat(agreement.holds()).isFalse();
    }

    private void start(int node) {
        assertThat(agreement.observe(node, new NodeLifecycle.Started(false))).isTrue();
    }

    private record Heard(long item) implements Delivery {}
}
