package dev.lockstep.threads;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.nio.ByteBuffer;

/** A request or reply of {@code dev.lockstep.threads.guest.Rpc}. It is in this package because host and guests share its class. */
@Internal
public final class RpcMessage implements Message {

    /** The modeled header size: call id, type, method number and payload length. */
    private static final int HEADER_BYTES = 16;

    /** The role of a message in a call. */
    public enum Type {
        /** The payload is the request. */
        REQUEST(""),
        /** The payload is the response. */
        REPLY("Reply"),
        /** The payload describes the handler's exception, in UTF-8. */
        ERROR("Error");

        private final String suffix;

        Type(String suffix) {
            this.suffix = suffix;
        }
    }

    private final Type type;
    private final long callId;
    private final String method;
    private final byte[] payload;

    /** Creates a message with a copy of the payload. */
    public RpcMessage(Type type, long callId, String method, byte[] payload) {
        this.type = type;
        this.callId = callId;
        this.method = method;
        this.payload = payload.clone();
    }

    /** Returns whether this is a request, a reply or an error. */
    public Type type() {
        return type;
    }

    /** Returns the call id, which is unique across all incarnations of the caller. */
    public long callId() {
        return callId;
    }

    /** Returns the request kind. */
    public String method() {
        return method;
    }

    /** Returns a copy of the payload. */
    public byte[] payload() {
        return payload.clone();
    }

    @Override
    public int sizeBytes() {
        return HEADER_BYTES + payload.length;
    }

    @Override
    public long contentHash() {
        ContentHash hash = ContentHash.of(method).add(type.suffix).add(callId).add(payload.length);
        ByteBuffer in = ByteBuffer.wrap(payload);
        while (in.hasRemaining()) {
            hash.add(in.remaining() >= Long.BYTES ? in.getLong() : in.get());
        }
        return hash.value();
    }

    @Override
    public String kindName() {
        return type == Type.REQUEST ? method : method + type.suffix;
    }

    @Override
    public String toString() {
        return kindName() + "[call=" + Integer.toHexString((int) callId & 0xffffff) + ", bytes=" + payload.length + "]";
    }
}
