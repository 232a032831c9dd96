package dev.lockstep.gossip.swim;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;

/** The messages of the SWIM protocol. */
sealed interface SwimMessage extends Message {

    /** The size of the message type, the prober's id and the probe's sequence number. */
    int HEADER_BYTES = 13;

    /** A liveness probe, sent by the prober or by a helper on its behalf (§3.1). */
    record Ping(int prober, long probe, News news) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + news.wireBytes();
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("ping").add(prober).add(probe);
            news.addTo(hash);
            return hash.value();
        }
    }

    /** The response to a ping. A helper forwards it to the prober. */
    record Ack(int prober, long probe, News news) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + news.wireBytes();
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("ack").add(prober).add(probe);
            news.addTo(hash);
            return hash.value();
        }
    }

    /** SWIM's ping-req: asks a helper to ping the target on the sender's behalf (§3.1). */
    record PingRequest(int target, long probe, News news) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + news.wireBytes();
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("request").add(target).add(probe);
            news.addTo(hash);
            return hash.value();
        }
    }

    /** A dedicated {@link Gossip} message, which carries only updates and user events. */
    record Tidings(News news) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + news.wireBytes();
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("tidings");
            news.addTo(hash);
            return hash.value();
        }
    }

    /**
     * A helper's report that the target did not respond in time. It shows that the helper is reachable (Lifeguard,
     * local health).
     */
    record Nack(long probe) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("nack").add(probe).value();
        }
    }

    /**
     * A state sync: the differences between the sender's view and the initial membership.
     *
     * @param asks whether the sender requests the receiver's state in return
     * @param impliedBytes the size of the rest of the member list, which a real system sends too
     */
    record Sync(boolean asks, News news, int impliedBytes) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + news.wireBytes() + impliedBytes;
        }

        @Override
        public long contentHash() {
            ContentHash hash = ContentHash.of("sync").add(asks);
            if (impliedBytes > 0) {
                hash.add(impliedBytes);
            }
            news.addTo(hash);
            return hash.value();
        }
    }

    /** Opens the connection of a {@link TcpExchange}. */
    record Syn(SwimTimer exchange) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("syn").add(exchange.ordinal()).value();
        }
    }

    /** Accepts a connection. */
    record SynAck(SwimTimer exchange) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("syn-ack").add(exchange.ordinal()).value();
        }
    }

    /** The fallback ping. Neither it nor its {@link TcpAck} carries updates. */
    record TcpPing(long probe) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("tcp-ping").add(probe).value();
        }
    }

    /** The response to a fallback ping, on its connection. */
    record TcpAck(long probe) implements SwimMessage {
        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("tcp-ack").add(probe).value();
        }
    }

    /** A client's request to perform an administrative action. */
    record Request(int requestId, MembershipChange change) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + change.sizeBytes();
        }

        @Override
        public long contentHash() {
            return ContentHash.of("change")
                    .add(requestId)
                    .add(change.contentHash())
                    .value();
        }
    }

    /** Rejects a client's user event, because the replica has not joined or is leaving. */
    record NotMember(long item) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("not member").add(item).value();
        }
    }

    /** The response to a {@link Request}, sent once the action has taken effect. */
    record Finished(int requestId) implements SwimMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("finished").add(requestId).value();
        }
    }
}
