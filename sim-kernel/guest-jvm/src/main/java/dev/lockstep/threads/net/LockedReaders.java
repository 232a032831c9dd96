package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UnsupportedEncodingException;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The JDK's synchronized readers, under a {@link StreamLock}. The default charset is UTF-8 on every host. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // the superclass takes the real monitor
public final class LockedReaders {
    private LockedReaders() {}

    /** Replaces {@link BufferedReader}. */
    @Replaces(BufferedReader.class)
    public static class GuestBufferedReader extends BufferedReader {
        public GuestBufferedReader(Reader in) {
            super(in);
        }

        public GuestBufferedReader(Reader in, int size) {
            super(in, size);
        }

        @Override
        public int read() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                return super.read();
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public int read(char[] chars, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                return super.read(chars, offset, length);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public boolean ready() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                return super.ready();
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void close() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.close();
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public @Nullable String readLine() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                return super.readLine();
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public long skip(long count) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                return super.skip(count);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void mark(int limit) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.mark(limit);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void reset() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.reset();
            } finally {
                StreamLock.exit(entered, lock);
            }
        }
    }

    /** Replaces {@link InputStreamReader}. */
    @Replaces(InputStreamReader.class)
    public static class GuestInputStreamReader extends InputStreamReader {
        public GuestInputStreamReader(InputStream in) {
            super(in, StandardCharsets.UTF_8);
        }

        public GuestInputStreamReader(InputStream in, String charset) throws UnsupportedEncodingException {
            super(in, charset);
        }

        public GuestInputStreamReader(InputStream in, Charset charset) {
            super(in, charset);
        }

        public GuestInputStreamReader(InputStream in, CharsetDecoder decoder) {
            super(in, decoder);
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
        public int read(char[] chars, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.read(chars, offset, length);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public boolean ready() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.ready();
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void close() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.close();
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public int read(CharBuffer target) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                return super.read(target);
            } finally {
                StreamLock.exit(entered, this);
            }
        }
    }
}
