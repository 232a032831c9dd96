package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.node.RuntimeFeature;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RaftTimer;
import dev.lockstep.raft.client.ClientChannel.RequestFactory;
import java.util.function.IntSupplier;

/**
 * All that a Raft client does differently before revision 7. Each part has its own {@link #failover}, which ignores
 * regions. Only an {@link AtMostOnceChannel} records failures in it. A handshake is repeated in every search interval.
 */
final class LegacyClientSetup extends ClientSetup {

    LegacyClientSetup(RaftOptions options, Cluster cluster, int home) {
        super(options, cluster, home, server -> false);
    }

    @Override
    ClientChannel newChannel(NodeContext context, int home, RaftTimer timer, RequestFactory requests) {
        return options.requests().atMostOnce()
                ? new AtMostOnce(unshared(), timer, requests)
                : new Retrying(unshared(), home, context, timer, requests);
    }

    @Override
    AdministrativeRequests newAdministration() {
        return new AdministrativeRequests(unshared(), retryNanos);
    }

    private ClientSetup unshared() {
        return new LegacyClientSetup(options, cluster, failover.home());
    }

    @Override
    void subscribe(NodeContext context) {
        if (options.requests().atMostOnce()) {
            super.subscribe(context);
        }
    }

    @Override
    void onSilent(int server) {}

    @Override
    long maxHandshakeWaitNanos(boolean isIdle) {
        return searchNanos;
    }

    static final class Retrying extends RequestChannel {

        Retrying(ClientSetup setup, int home, NodeContext context, RaftTimer timer, RequestFactory requests) {
            super(setup, home, context, timer, requests);
        }

        @Override
        void wake(NodeContext context) {}

        @Override
        void limitSilence(long timeoutNanos) {}

        @Override
        boolean isSilentSince(long sentNanos) {
            return lastResponseNanos < sentNanos;
        }

        @Override
        boolean givesUpBeforeRetry(NodeContext context) {
            return RuntimeFeature.SIZED_FLOW_CONTROL.isIn(context) && super.givesUpBeforeRetry(context);
        }
    }

    static final class AtMostOnce extends AtMostOnceChannel {

        AtMostOnce(ClientSetup setup, RaftTimer timer, RequestFactory requests) {
            super(setup, timer, requests);
        }

        @Override
        void wake(NodeContext context) {}

        @Override
        int sample(IntSupplier random) {
            return random.getAsInt();
        }
    }
}
