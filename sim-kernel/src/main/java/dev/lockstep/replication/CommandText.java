package dev.lockstep.replication;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationText;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/** Decodes the log entries that {@link ReplicaState#command} encodes. Other bytes give an empty result. */
@Internal
public final class CommandText {

    /** The read flag and the length of the payload. */
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    /** The client, the operation id and the client's first unanswered operation. */
    private static final int TRAILER_BYTES = Integer.BYTES + 2 * Long.BYTES;

    private CommandText() {}

    /**
     * Returns text such as {@code put k1 "a" (operation 7 of client 3)}. A command in the encoding of a custom
     * {@link StateMachine} is called {@code a read} or {@code a write}.
     */
    public static Optional<String> decode(byte[] entry) {
        if (!isCommand(entry)) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(entry);
        boolean isRead = in.getInt() != 0;
        String command = KeyValueStateMachine.operation(Bytes.readArray(in))
                .map(OperationText::of)
                .orElse(isRead ? "a read" : "a write");
        int client = in.getInt();
        return Optional.of(OperationText.withOrigin(command, in.getLong(), client));
    }

    /** Returns the id of the entry's operation, which may be a read. */
    public static OptionalLong operationId(byte[] entry) {
        return isCommand(entry)
                ? OptionalLong.of(ByteBuffer.wrap(entry).getLong(entry.length - 2 * Long.BYTES))
                : OptionalLong.empty();
    }

    private static boolean isCommand(byte[] entry) {
        int payloadBytes = entry.length - HEADER_BYTES - TRAILER_BYTES;
        if (payloadBytes < 0) {
            return false;
        }
        ByteBuffer in = ByteBuffer.wrap(entry);
        int readFlag = in.getInt();
        if ((readFlag != 0 && readFlag != 1) || in.getInt() != payloadBytes) {
            return false;
        }
        in.position(HEADER_BYTES + payloadBytes);
        // node 0 is always a replica
        return in.getInt() > 0 && in.getLong() >= 0 && in.getLong() >= 0;
    }
}
