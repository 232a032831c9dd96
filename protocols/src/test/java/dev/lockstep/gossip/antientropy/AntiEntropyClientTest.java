package dev.lockstep.gossip.antientropy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.gossip.antientropy.AntiEntropyMessage.Ask;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.Value;
import dev.lockstep.testing.RecordingContext;
import org.junit.jupiter.api.Test;

class AntiEntropyClientTest {

    private static final Cluster CLUSTER = new Cluster(3, 3);
    private static final KeyValueOperation READ = new KeyValueOperation.Get("k");
    private static final KeyValueOperation WRITE = new KeyValueOperation.Put("k", Value.of("v"));

    private final RecordingContext context = new RecordingContext(3);

    @Test
    void aGossipClientRetriesReadsAtAnotherReplicaAndAbandonsWrites() {
        context.planDraws(0, 0);
        timeOut(new GossipProtocol(), WRITE, READ, READ);
        assertThat(context.emitted(ClientEvent.class)).containsExactly(new ClientEvent.Abandoned(0, "no answer"));
        assertThat(context.sentTo(1)).containsExactly(new Ask(1, READ), new Ask(2, READ));
        assertThat(context.sentTo(2)).isEmpty();
        assertThat(context.isSet(AntiEntropyClientTimer.ANSWER)).isTrue();
    }

    @Test
    void anAntiEntropyClientStaysWithItsReplica() {
        Node client = timeOut(new AntiEntropyProtocol(), READ);
        client.receive(context, NodeContext.ENVIRONMENT, new Invoke(1, WRITE));
        assertThat(context.emitted(ClientEvent.class)).containsExactly(new ClientEvent.Abandoned(0, "no answer"));
        assertThat(context.sentTo(0)).containsExactly(new Ask(0, READ), new Ask(1, WRITE));
    }

    private Node timeOut(Protocol<AntiEntropyOptions> protocol, KeyValueOperation... operations) {
        Node client = protocol.client(protocol.defaultOptions(), CLUSTER, context);
        for (int id = 0; id < operations.length; id++) {
            client.receive(context, NodeContext.ENVIRONMENT, new Invoke(id, operations[id]));
        }
        context.expire(AntiEntropyClientTimer.ANSWER);
        client.timeout(context, AntiEntropyClientTimer.ANSWER);
        return client;
    }
}
