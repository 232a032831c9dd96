package dev.lockstep.protocol;

import dev.lockstep.node.ProtocolEvent;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** The failover of a gossip client before revision 7. It gets no notices and suspects no server, so it never returns. */
final class LegacyFailover extends Failover {

    LegacyFailover(int servers, int home, IntPredicate isLocal) {
        super(servers, home, any -> true, isLocal);
    }

    @Override
    public void subscribe(Consumer<ProtocolEvent> events) {}

    @Override
    public void onTimeout(int silent, long backoffNanos, Consumer<ProtocolEvent> events) {}
}
