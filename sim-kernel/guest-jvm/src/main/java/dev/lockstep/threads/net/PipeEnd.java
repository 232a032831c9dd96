package dev.lockstep.threads.net;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;

/** One end of a pipe. Both ends share a buffer of Linux's size. */
final class PipeEnd extends Endpoint {
    private static final int CAPACITY_BYTES = 65_536;

    /** A write of up to this size is never split: {@code PIPE_BUF}. */
    private static final int ATOMIC_BYTES = 4096;

    final PipeEnd other;

    private final ByteQueue buffer;
    private final boolean isSource;

    /** Creates a source and its sink. */
    PipeEnd(Tcp tcp) {
        super(tcp, SocketSettings.ofListener(CAPACITY_BYTES));
        buffer = new ByteQueue();
        isSource = true;
        other = new PipeEnd(this);
    }

    private PipeEnd(PipeEnd source) {
        super(source.tcp, source.options);
        buffer = source.buffer;
        isSource = false;
        other = source;
    }

    @Override
    int readyOps() {
        if (isSource) {
            return buffer.size() > 0 || other.isClosed() ? OP_READ : 0;
        }
        return CAPACITY_BYTES - buffer.size() >= ATOMIC_BYTES || other.isClosed() ? OP_WRITE : 0;
    }

    @Override
    void closed() {
        other.signal();
    }

    /** Reads from a source that is ready. Returns -1 at the end. */
    long read(ByteBuffer[] targets) {
        if (buffer.size() == 0) {
            return -1;
        }
        int before = buffer.size();
        for (ByteBuffer target : targets) {
            buffer.moveTo(target, Math.min(target.remaining(), buffer.size()));
        }
        other.signal();
        return (long) before - buffer.size();
    }

    /** Writes to a sink that is ready. */
    long write(ByteBuffer[] sources) throws IOException {
        if (other.isClosed()) {
            throw new IOException("Broken pipe");
        }
        int before = buffer.size();
        for (ByteBuffer source : sources) {
            buffer.add(source, Math.min(source.remaining(), CAPACITY_BYTES - buffer.size()));
        }
        other.signal();
        return (long) buffer.size() - before;
    }
}
