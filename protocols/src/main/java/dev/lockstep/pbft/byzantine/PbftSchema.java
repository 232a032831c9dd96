package dev.lockstep.pbft.byzantine;

import dev.lockstep.byzantine.MessageSchema;
import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.Authenticator;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.Certificate;
import dev.lockstep.pbft.ClientMessage.Reply;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.CoProcessor;
import dev.lockstep.pbft.Key;
import dev.lockstep.pbft.NewView;
import dev.lockstep.pbft.OrderingMessage;
import dev.lockstep.pbft.OrderingMessage.PrePrepare;
import dev.lockstep.pbft.OrderingMessage.Prepare;
import dev.lockstep.pbft.PartId;
import dev.lockstep.pbft.PbftEvent.Chosen;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.ReplicaMessage;
import dev.lockstep.pbft.ViewMessage.Held;
import dev.lockstep.pbft.ViewMessage.Named;
import dev.lockstep.pbft.ViewMessage.PrePrepared;
import dev.lockstep.pbft.ViewMessage.Prepared;
import dev.lockstep.pbft.ViewMessage.ViewChange;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import java.util.List;

/**
 * The schema of the messages that a Byzantine replica can construct by structural mutation. State
 * partitions are opaque, and can only be copied.
 */
final class PbftSchema {

    private PbftSchema() {}

    private record CertificateParts(PrePrepare prePrepare, List<Prepare> prepares) {}

    private record BatchParts(List<Batch.Entry> entries) {}

    /** The authenticator covers the original digest, so a changed request is a detectable forgery. */
    private record RequestParts(
            int client, int lane, long timestamp, Operation operation, boolean readOnly, Authenticator authenticator) {

        static RequestParts of(Request request) {
            return new RequestParts(
                    request.client(),
                    request.lane(),
                    request.timestamp(),
                    request.operation(),
                    request.readOnly(),
                    request.authenticator());
        }

        Request toRequest() {
            return new Request(client, lane, timestamp, operation, readOnly, Request.ALL, authenticator);
        }
    }

    static MessageSchema of(NodeContext context, Cluster cluster) {
        Key key = Key.of(context, CoProcessor.incarnation(context.storage()));
        Forger forger = new Forger(key, Quorums.of(cluster.replicas()));
        return MessageSchema.EMPTY
                .fixed(Authenticator.class)
                .signed(OrderingMessage.class, OrderingMessage::replica, own -> forger.with(own, digest(own)))
                .signed(
                        ViewChange.class,
                        ViewChange::replica,
                        own -> own.with(forger.reauthenticate(own.authenticator(), own.signedContent())))
                .signed(NewView.class, NewView::replica, own -> forger.newView(own, own))
                .signed(ReplicaMessage.class, ReplicaMessage::replica)
                .unsigned(Held.class, Prepared.class, PrePrepared.class, Named.class, Chosen.class)
                .unsigned(Reply.class, Outcome.class, PartId.class, Batch.Entry.class)
                .converted(Request.class, RequestParts.class, RequestParts::of, RequestParts::toRequest)
                .converted(
                        Certificate.class,
                        CertificateParts.class,
                        certificate -> new CertificateParts(certificate.prePrepare(), certificate.prepares()),
                        parts -> new Certificate(parts.prePrepare(), parts.prepares()))
                .converted(
                        Batch.class,
                        BatchParts.class,
                        batch -> new BatchParts(batch.entries()),
                        parts -> new Batch(parts.entries()));
    }

    /** Repairs the digest for half of all batches. Otherwise no receiver would validate the contents of a mutated batch. */
    private static long digest(OrderingMessage message) {
        Batch batch = message instanceof PrePrepare prePrepare ? prePrepare.batch() : null;
        return batch != null && (batch.digest() & 1) == 0 ? batch.digest() : message.digest();
    }
}
