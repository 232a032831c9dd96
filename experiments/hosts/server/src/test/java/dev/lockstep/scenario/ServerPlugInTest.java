package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.server.ServerProtocol;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ServerPlugInTest {

    @Test
    void aPlugInNamedServerTakesPrecedenceOverTheBuiltInProtocol() {
        PlugIn own = new PlugIn();

        assertThat(Protocols.byName(List.of(own, new ServerProtocol()))).containsExactly(own);
        assertThat(Protocols.byName(List.of(new ServerProtocol(), own))).containsExactly(own);
    }

    private record PlugIn() implements Protocol<PlugIn> {
        @Override
        public String name() {
            return "server";
        }

        @Override
        public PlugIn defaultOptions() {
            return this;
        }

        @Override
        public Node replica(PlugIn options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Node client(PlugIn options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }
}
