package dev.lockstep.tcp;

import dev.lockstep.coding.CodingException;
import dev.lockstep.coding.ObjectCoder;
import dev.lockstep.node.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The sending end of a connection. */
final class Link {

    /** The size of the frame header: the message's length, sender, receiver, arrival time and the padding's length. */
    static final int HEAD_BYTES = 4 * Integer.BYTES + Long.BYTES;

    /** The memory that the queued frames of all links may take before senders wait. */
    static final int BACKLOG_BYTES = 32 << 20;

    /** About the heap that a queued buffer takes. Shorter padding is cheaper to copy into its frame. */
    private static final int BUFFER_BYTES = 256;

    /** All longer padding consists of slices of this, and so takes no memory. */
    private static final ByteBuf FILLER =
            Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(ByteBuffer.allocateDirect(1 << 18)));

    private final Channel channel;
    private final Semaphore backlog;
    private final ObjectCoder coder = new ObjectCoder();

    /** Guards the next two fields. The I/O thread must not need the link's own lock, which a waiting sender holds. */
    private final Object queue = new Object();

    private List<ByteBuf> unsent = new ArrayList<>();
    private int unsentBytes;

    Link(Channel channel, Semaphore backlog) {
        this.channel = channel;
        this.backlog = backlog;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    /**
     * Queues a message in FIFO order, and returns the size of its frame. It waits while the sockets are the bottleneck,
     * but never for a node, because the I/O threads always read.
     */
    synchronized long send(int from, int to, long atNanos, Message message, int paddedBytes) {
        byte[] bytes = encode(message);
        int padding = Math.max(0, paddedBytes - bytes.length);
        int copied = padding < BUFFER_BYTES ? padding : 0;
        int memory = (int) Math.min(BACKLOG_BYTES, bytes.length + (2L + padding / FILLER.capacity()) * BUFFER_BYTES);
        ByteBuf frame = channel.alloc()
                .buffer(HEAD_BYTES + bytes.length + copied)
                .writeInt(bytes.length)
                .writeInt(from)
                .writeInt(to)
                .writeLong(atNanos)
                .writeInt(padding)
                .writeBytes(bytes)
                .writeZero(copied);
        backlog.acquireUninterruptibly(memory);
        synchronized (queue) {
            if (unsent.isEmpty()) {
                channel.eventLoop().execute(this::flush);
            }
            unsent.add(frame);
            for (int left = padding - copied; left > 0; left -= FILLER.capacity()) {
                unsent.add(FILLER.slice(0, Math.min(left, FILLER.capacity())));
            }
            unsentBytes += memory;
        }
        return (long) HEAD_BYTES + bytes.length + padding;
    }

    private byte[] encode(Message message) {
        try {
            return coder.write(message);
        } catch (IllegalArgumentException e) {
            throw new CodingException("a message cannot be sent over TCP: " + e.getMessage());
        }
    }

    /** Writes all queued frames, so that those that arrived while the I/O thread was busy share one system call. */
    // a failed connection is closed, and its receiving end reports the error
    @SuppressWarnings("FutureReturnValueIgnored")
    private void flush() {
        List<ByteBuf> buffers;
        int memory;
        synchronized (queue) {
            buffers = unsent;
            memory = unsentBytes;
            unsent = new ArrayList<>();
            unsentBytes = 0;
        }
        for (ByteBuf buffer : buffers) {
            channel.write(buffer, channel.voidPromise());
        }
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(writtenOrFailed -> backlog.release(memory));
    }
}
