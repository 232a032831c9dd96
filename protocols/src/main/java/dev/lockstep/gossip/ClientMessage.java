package dev.lockstep.gossip;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Message;

/** Messages between clients and nodes in dissemination protocols, which have no readable state. */
public sealed interface ClientMessage extends Message {

    /** The size of the message type and the item id. */
    int HEADER_BYTES = 1 + Long.BYTES;

    /**
     * A client's request to disseminate an item.
     *
     * @param item the operation id, unique within the run
     * @param bytes the payload size
     */
    record Publish(long item, int bytes) implements ClientMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES + bytes;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("publish").add(item).add(bytes).value();
        }
    }

    /** Acknowledges that the node has received the item. */
    record Published(long item) implements ClientMessage {

        @Override
        public int sizeBytes() {
            return HEADER_BYTES;
        }

        @Override
        public long contentHash() {
            return ContentHash.of("published").add(item).value();
        }
    }
}
