package org.example.microraft;

import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.KeyValueOperation;

/** What is in the log of the group. */
sealed interface Command {

    long contentHash();

    /**
     * A write of a client.
     *
     * @param firstUnanswered lowest operation that the client still wants an answer to
     */
    record Write(int client, long operationId, long firstUnanswered, KeyValueOperation operation) implements Command {
        @Override
        public long contentHash() {
            return ContentHash.of("Write")
                    .add(client)
                    .add(operationId)
                    .add(firstUnanswered)
                    .add(operation.contentHash())
                    .value();
        }
    }

    /** The first entry of a term, which a leader appends by itself. */
    record NewTerm() implements Command {
        @Override
        public long contentHash() {
            return ContentHash.hash("NewTerm");
        }
    }
}
