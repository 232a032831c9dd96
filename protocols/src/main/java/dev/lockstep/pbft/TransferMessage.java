package dev.lockstep.pbft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Mix;
import java.util.List;

/**
 * A message for retransmission or state transfer (thesis §5.2 and §5.3). These messages are never forwarded, so the
 * sender reported by the host suffices under either authentication scheme.
 */
public sealed interface TransferMessage extends ReplicaMessage
        permits TransferMessage.Status,
                TransferMessage.Restarted,
                TransferMessage.Nack,
                TransferMessage.FetchBatch,
                TransferMessage.BatchData,
                TransferMessage.CommittedBatch,
                StateMessage {

    /**
     * A replica's report of its progress, which prompts peers to retransmit the messages it is missing.
     *
     * @param view the sender's current view
     * @param active whether the view is active; false while the sender waits for the new-view message
     * @param stableSequence the sequence number of the sender's stable checkpoint
     * @param settledSequence the sequence number up to which the sender needs no messages: {@link Replica#settled} in
     *     an active view, and the last executed one otherwise
     */
    record Status(
            long view,
            boolean active,
            long stableSequence,
            long settledSequence,
            int replica,
            Authenticator authenticator)
            implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-status");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 25 + authenticator.sizeBytes();
        }

        @Override
        public long contentHash() {
            long how = Mix.mix(Mix.mix(KIND + replica, view), active ? 1 : 2);
            return Mix.mix(Mix.mix(how, stableSequence), settledSequence);
        }
    }

    /** The first status of a replica after a restart. No earlier message to it is still in flight. */
    record Restarted(Status status) implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-restarted");

        @Override
        public int replica() {
            return status.replica();
        }

        @Override
        public Authenticator authenticator() {
            return status.authenticator();
        }

        @Override
        public int sizeBytes() {
            return status.sizeBytes();
        }

        @Override
        public long contentHash() {
            return Mix.mix(KIND, status.contentHash());
        }
    }

    /** A negative acknowledgment: a request to retransmit one message of an overdue slot. */
    record Nack(long view, long sequence, Missing missing, int replica, Authenticator authenticator)
            implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-nack");

        /** What the sender lacks. */
        public enum Missing {
            /** The primary's pre-prepare. */
            PRE_PREPARE,
            /** The receiver's prepare. */
            PREPARE,
            /** The receiver's commit. */
            COMMIT
        }

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 17 + authenticator.sizeBytes();
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(KIND + replica, view), sequence), missing.ordinal());
        }
    }

    /**
     * A request for the contents of a batch whose digest is known.
     *
     * @param positions the requests that the sender lacks, or empty for all
     */
    record FetchBatch(long sequence, long digest, List<Integer> positions, int replica, Authenticator authenticator)
            implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-fetch-batch");

        boolean wants(int position) {
            return positions.isEmpty() || positions.contains(position);
        }

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 8 + DIGEST_BYTES + 2 * positions.size() + authenticator.sizeBytes();
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(KIND + replica, sequence), digest), positions.hashCode());
        }
    }

    /** A response to a {@link FetchBatch}: the batch with some or all of its bodies, which the receiver verifies against the digest. */
    record BatchData(long sequence, Batch batch, int replica, Authenticator authenticator) implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-batch-data");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 8 + batch.sizeBytes() + authenticator.sizeBytes();
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(Mix.mix(KIND + replica, sequence), batch.digest()), batch.sizeBytes());
        }
    }

    /** An executed batch, forwarded to a replica that started a view change alone and so cannot see it commit. */
    record CommittedBatch(long sequence, Batch batch, int replica, Authenticator authenticator)
            implements TransferMessage {

        private static final long KIND = ContentHash.hash("pbft-committed-batch");

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + 8 + batch.sizeBytes() + authenticator.sizeBytes();
        }

        @Override
        public long contentHash() {
            return Mix.mix(Mix.mix(KIND + replica, sequence), batch.digest());
        }
    }
}
