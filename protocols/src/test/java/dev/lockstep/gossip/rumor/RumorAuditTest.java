package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.byzantine.ForwardingContext;
import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.rumor.RumorOptions.Response;
import dev.lockstep.node.HostServices;
import dev.lockstep.node.Node;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class RumorAuditTest {
    @Test
    void aReplicaIsAuditedOnlyInVirtualTime() {
        ForwardingContext real = new ForwardingContext() {
            @Override
            public HostServices hostServices() {
                return new HostServices() {
                    @Override
                    public boolean isMetered() {
                        return true;
                    }
                };
            }
        };
        real.use(new RecordingContext(0));
        RumorProtocol protocol = new RumorProtocol();

        assertThat(protocol.replica(blind(1), new Cluster(3, 0), real)).isInstanceOf(RumorNode.class);
        assertThat(protocol.replica(blind(1), new Cluster(3, 0), real.host())).isInstanceOf(RumorAudit.class);
    }

    @Test
    void aNodeThatLosesInterestTooEarlyIsFound() {
        Cluster cluster = new Cluster(3, 0);
        RecordingContext context = new RecordingContext(0);
        Node node = new RumorAudit(new RumorNode(blind(1), cluster), blind(2), cluster);
        node.start(context);
        context.expire(RumorTimer.CYCLE);
        node.timeout(context, RumorTimer.CYCLE);
        context.expire(RumorTimer.CYCLE);

        assertThatThrownBy(() -> node.timeout(context, RumorTimer.CYCLE)).hasMessageContaining("interest ends after k");
    }

    private static RumorOptions blind(int k) {
        return RumorOptions.DEFAULTS.withVariation(Exchange.PUSH, Response.BLIND, Removal.COUNTER, k);
    }
}
