package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.groups.GroupedProtocol;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Capabilities.Declarations;
import dev.lockstep.server.ServerProtocol;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CapabilitiesTest {
    @Test
    void groupsHaveTheCapabilitiesOfTheirProtocol() {
        assertThat(Capabilities.of(new GroupedProtocol<>(new ServerProtocol(), 2)))
                .isSameAs(Capabilities.of(new ServerProtocol()));
    }

    @Test
    void theNameServerDoesNotMakeAWholeServer() {
        assertThat(Capabilities.of(new Minimal()))
                .matches(Capabilities::isStateVisible)
                .doesNotMatch(Capabilities::hasProcesses);
        assertThat(Capabilities.of(new ServerProtocol()))
                .doesNotMatch(Capabilities::isStateVisible)
                .matches(Capabilities::hasProcesses);
    }

    @Test
    void anOverrideIsADeclarationEvenIfItIsInheritedAndReturnsTheDefault() {
        assertThat(Capabilities.of(new Minimal()).declares()).isEqualTo(new Declarations(false, false, false, false));
        assertThat(Capabilities.of(new WithDrift() {}).declares())
                .isEqualTo(new Declarations(false, false, true, false));
    }

    private record Options() {}

    private static class Minimal implements Protocol<Options> {
        @Override
        public String name() {
            return "server";
        }

        @Override
        public Options defaultOptions() {
            return new Options();
        }

        @Override
        public Node replica(Options options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Node client(Options options, Cluster cluster, NodeContext context) {
            throw new UnsupportedOperationException();
        }
    }

    private static class WithDrift extends Minimal {
        @Override
        public double toleratedClockDrift(Options options) {
            return new Minimal().toleratedClockDrift(options);
        }
    }

    @Test
    void aCopyOfABuiltInProtocolDoesNotInheritDeferredObservers() {
        for (String name :
                List.of("raft", "pbft", "swim", "rumor", "broadcast", "gossipsub", "gossip", "anti-entropy")) {
            Deployment<?> deployment = Scenario.builder(name).build().deployment();

            assertThat(deployment.allowsDeferredObservers()).as(name).isTrue();
            assertThat(deployment.protocol().allowsDeferredObservers())
                    .as("a copy of " + name)
                    .isFalse();
        }
        assertThat(Capabilities.of(new Minimal()).emitsImmutableEvents()).isFalse();
    }
}
