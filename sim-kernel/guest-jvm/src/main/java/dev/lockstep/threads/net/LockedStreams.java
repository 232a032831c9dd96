package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** The JDK's synchronized byte streams, under a {@link StreamLock}. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // the superclass takes the real monitor
public final class LockedStreams {
    private LockedStreams() {}

    /** Replaces {@link BufferedInputStream}. */
    @Replaces(BufferedInputStream.class)
    public static class GuestBufferedInputStream extends BufferedInputStream {
        public GuestBufferedInputStream(InputStream in) {
            super(in);
        }

        public GuestBufferedInputStream(InputStream in, int size) {
            super(in, size);
        }

        @Override
        public int read() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.read();
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.read(bytes, offset, length);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public long skip(long count) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.skip(count);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public int available() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.available();
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void mark(int limit) {
            Monitors entered = StreamLock.enter(this);
            try {
                super.mark(limit);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void reset() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.reset();
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public long transferTo(OutputStream target) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.transferTo(target);
            } finally {
                StreamLock.exit(entered, this);
            }
        }
    }

    /** Replaces {@link BufferedOutputStream}. */
    @Replaces(BufferedOutputStream.class)
    public static class GuestBufferedOutputStream extends BufferedOutputStream {
        public GuestBufferedOutputStream(OutputStream out) {
            super(out);
        }

        public GuestBufferedOutputStream(OutputStream out, int size) {
            super(out, size);
        }

        @Override
        public void write(int value) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(value);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(bytes, offset, length);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void flush() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.flush();
            } finally {
                StreamLock.exit(entered, this);
            }
        }
    }

    /** Replaces {@link DataOutputStream}. */
    @Replaces(DataOutputStream.class)
    public static class GuestDataOutputStream extends DataOutputStream {
        public GuestDataOutputStream(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int value) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(value);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(bytes, offset, length);
            } finally {
                StreamLock.exit(entered, this);
            }
        }
    }
}
