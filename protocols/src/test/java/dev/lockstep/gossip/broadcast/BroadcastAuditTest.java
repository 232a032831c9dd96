package dev.lockstep.gossip.broadcast;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.broadcast.BroadcastMessage.Gossip;
import dev.lockstep.gossip.broadcast.BroadcastMessage.Join;
import dev.lockstep.gossip.broadcast.BroadcastOptions.Dissemination;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class BroadcastAuditTest {
    private static final Cluster CLUSTER = new Cluster(3, 0);
    private static final BroadcastOptions TREE = BroadcastOptions.DEFAULTS;

    private final RecordingContext context = new RecordingContext(0);
    private final BroadcastNode flooding = new BroadcastNode(TREE.withDissemination(Dissemination.FLOOD), CLUSTER, 0);
    private final Node audited = new BroadcastAudit(flooding, TREE, CLUSTER);

    @Test
    void aNodeThatDoesNotPruneIsFound() {
        audited.start(context);
        audited.receive(context, 1, new Gossip(7, 1, 1, 0));

        assertThatThrownBy(() -> audited.receive(context, 2, new Gossip(7, 1, 1, 0)))
                .hasMessageContaining("a duplicate prunes");
    }

    @Test
    void overlappingViewsAreFound() {
        audited.start(context);
        audited.receive(context, 1, new Join());
        flooding.overlay().passive().add(1);

        assertThatThrownBy(() -> audited.timeout(context, BroadcastTimer.KEEP_ALIVE))
                .hasMessageContaining("no neighbour is in the passive view");
    }
}
