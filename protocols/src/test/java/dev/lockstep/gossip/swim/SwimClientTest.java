package dev.lockstep.gossip.swim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Administer;
import dev.lockstep.protocol.AdministrationEvent.Done;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class SwimClientTest {

    @Test
    void anAnswerThatComesTwiceCountsOnce() {
        RecordingContext context = new RecordingContext(3);
        SwimClient client = new SwimClient(SwimOptions.DEFAULTS, new Cluster(3, 1));
        client.receive(context, NodeContext.ENVIRONMENT, new Administer(7, new MembershipChange.Leave(1)));
        client.receive(context, 1, new SwimMessage.Finished(7));
        client.receive(context, 1, new SwimMessage.Finished(7));

        assertThat(context.emitted()).containsExactly(new Done(7));
    }
}
