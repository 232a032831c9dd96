package dev.lockstep.tcp;

import dev.lockstep.coding.CodingException;
import dev.lockstep.coding.ObjectCoder;
import dev.lockstep.node.Message;
import dev.lockstep.realtime.Transport.Receiver;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The receiving end of a connection, which decodes frames into messages. It discards padding as it arrives. */
final class FrameHandler extends ByteToMessageDecoder {

    private final Receiver receiver;
    private final LongAdder receivedBytes;
    private final Consumer<String> warnings;
    private final ObjectCoder coder = new ObjectCoder();

    /** The last decoded frame, until all its padding has arrived. */
    private @Nullable Frame pending;

    private int missingPadding;

    private record Frame(int from, int to, long atNanos, Message message, int encodedBytes) {}

    FrameHandler(Receiver receiver, LongAdder receivedBytes, Consumer<String> warnings) {
        this.receivedBytes = receivedBytes;
        this.receiver = receiver;
        this.warnings = warnings;
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (pending == null) {
            int available = in.readableBytes() - Link.HEAD_BYTES;
            if (available < 0 || available < in.getInt(in.readerIndex())) {
                return;
            }
            byte[] bytes = new byte[in.readInt()];
            int from = in.readInt();
            int to = in.readInt();
            long atNanos = in.readLong();
            missingPadding = in.readInt();
            in.readBytes(bytes);
            receivedBytes.add((long) Link.HEAD_BYTES + bytes.length + missingPadding);
            pending = new Frame(from, to, atNanos, read(bytes), bytes.length);
        }
        int skipped = Math.min(missingPadding, in.readableBytes());
        in.skipBytes(skipped);
        missingPadding -= skipped;
        if (missingPadding == 0) {
            receiver.receive(pending.from, pending.to, pending.atNanos, pending.message, pending.encodedBytes);
            pending = null;
        }
    }

    private Message read(byte[] bytes) {
        try {
            return (Message) coder.read(bytes);
        } catch (IllegalArgumentException e) {
            throw new CodingException("a message cannot be received over TCP: " + e.getMessage());
        }
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the close need not be awaited
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        context.close();
        if (failure instanceof IOException) {
            warnings.accept("closed a connection after an error: " + failure);
        } else {
            receiver.failed(failure.getCause() instanceof CodingException rejected ? rejected : failure);
        }
    }
}
