package dev.lockstep.pbft.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.ReplicaMessage;
import dev.lockstep.pbft.ServiceState;
import dev.lockstep.pbft.TransferMessage.Status;
import dev.lockstep.pbft.ViewMessage;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Outbox;
import dev.lockstep.random.Draws;
import java.util.List;

/**
 * Accompanies every message with a well-formed view-change message, usually for one of the next few views and
 * occasionally for a distant one.
 */
final class ViewChangeFlood implements Attack {

    private static final List<Held> GENESIS = List.of(new Held(0, ServiceState.GENESIS_DIGEST));

    private long view;
    /** Whether this replica signs its messages, as inferred from the last one it sent. */
    private boolean signs;

    @Override
    public void onSend(Outbox outbox, Forger forger, int to, Message original) {
        outbox.send(to, original);
        view = Math.max(view, view(original));
        signs = original instanceof ReplicaMessage message
                ? message.authenticator().isSignature()
                : signs;
        long bits = outbox.draw();
        long ahead = (bits & 15) == 0 ? 1 + Draws.below(bits, 1 << 30) : 1 + Draws.below(bits, 4);
        ViewChange flood = new ViewChange(
                view + ahead,
                GENESIS,
                List.of(),
                List.of(),
                List.of(),
                outbox.self(),
                forger.key().signature());
        if (forger.quorums().replicas() > to) {
            outbox.send(to, flood.with(forger.forwardable(signs, flood.signedContent())));
        }
    }

    private static long view(Message message) {
        return switch (message) {
            case OrderingMessage ordering -> Forger.view(ordering);
            case ViewMessage viewMessage -> viewMessage.view();
            case Status status -> status.view();
            default -> message instanceof Reply reply ? reply.view() : 0;
        };
    }
}
