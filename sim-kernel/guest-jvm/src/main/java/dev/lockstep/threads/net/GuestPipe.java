package dev.lockstep.threads.net;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Arrays;
import java.util.Objects;

/** The channel views of two {@link PipeEnd}s. */
public final class GuestPipe extends Pipe {
    private final Source source;
    private final Sink sink;

    private GuestPipe(PipeEnd end) {
        source = new Source(end);
        sink = new Sink(end.other);
    }

    @Replaces(Pipe.class)
    public static Pipe open() {
        return new GuestPipe(new PipeEnd(Tcp.current()));
    }

    @Override
    public SourceChannel source() {
        return source;
    }

    @Override
    public SinkChannel sink() {
        return sink;
    }

    @Override
    public String toString() {
        return "Pipe[simulated]";
    }

    private static ByteBuffer[] range(ByteBuffer[] buffers, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, buffers.length);
        return Arrays.copyOfRange(buffers, offset, offset + length);
    }

    private static boolean haveRemaining(ByteBuffer[] buffers) {
        return Arrays.stream(buffers).anyMatch(Buffer::hasRemaining);
    }

    static final class Source extends SourceChannel {
        final PipeEnd end;

        Source(PipeEnd end) {
            super(GuestSelectorProvider.INSTANCE);
            this.end = end;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            return (int) read(new ByteBuffer[] {target});
        }

        @Override
        public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
            return read(range(targets, offset, length));
        }

        @Override
        public long read(ByteBuffer[] targets) throws IOException {
            end.requireOpenChannel();
            if (Arrays.stream(targets).anyMatch(Buffer::isReadOnly)) {
                throw new IllegalArgumentException("Read-only buffer");
            }
            return haveRemaining(targets) && end.isReady(OP_READ, this) ? end.read(targets) : 0;
        }

        @Override
        protected void implCloseSelectableChannel() {
            end.close();
        }

        @Override
        protected void implConfigureBlocking(boolean isBlocking) {}

        @Override
        public String toString() {
            return "Pipe.SourceChannel[" + (isOpen() ? "open" : "closed") + "]";
        }
    }

    static final class Sink extends SinkChannel {
        final PipeEnd end;

        Sink(PipeEnd end) {
            super(GuestSelectorProvider.INSTANCE);
            this.end = end;
        }

        @Override
        public int write(ByteBuffer source) throws IOException {
            return (int) write(new ByteBuffer[] {source});
        }

        @Override
        public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
            return write(range(sources, offset, length));
        }

        /** Holds the write lock, so that the bytes of blocking calls do not interleave. */
        @Override
        public long write(ByteBuffer[] sources) throws IOException {
            Monitors monitors = end.tcp.scheduler.monitors();
            monitors.enter(end);
            try {
                end.requireOpenChannel();
                long total = 0;
                while (haveRemaining(sources) && (total == 0 || isBlocking()) && end.isReady(OP_WRITE, this)) {
                    total += end.write(sources);
                }
                return total;
            } finally {
                monitors.exit(end);
            }
        }

        @Override
        protected void implCloseSelectableChannel() {
            end.close();
        }

        @Override
        protected void implConfigureBlocking(boolean isBlocking) {}

        @Override
        public String toString() {
            return "Pipe.SinkChannel[" + (isOpen() ? "open" : "closed") + "]";
        }
    }
}
