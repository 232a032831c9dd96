package dev.lockstep.byzantine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.random.Mix;

/** A message for the second instance of a node, from itself or from the second instance of a colluding node. */
record ToSecond(Message value) implements Envelope {

    private static final long KIND = ContentHash.hash("to-second");

    /** Addresses a message to one instance of its receiver. */
    static Message addressed(int twin, Message message) {
        return twin == TwinRouter.FIRST ? message : new ToSecond(message);
    }

    static Message unwrap(Message message) {
        return message instanceof ToSecond wrapper ? wrapper.value : message;
    }

    @Override
    public int sizeBytes() {
        return value.sizeBytes();
    }

    @Override
    public long contentHash() {
        return Mix.mix(KIND, value.contentHash());
    }
}
