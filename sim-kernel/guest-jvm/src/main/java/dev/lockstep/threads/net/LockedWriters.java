package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Monitors;
import dev.lockstep.threads.substitution.Replaces;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UnsupportedEncodingException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.nio.charset.StandardCharsets;

/** The JDK's synchronized writers, under a {@link StreamLock}. The default charset is UTF-8 on every host. */
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // the superclass takes the real monitor
public final class LockedWriters {
    private LockedWriters() {}

    /** Replaces {@link BufferedWriter}. */
    @Replaces(BufferedWriter.class)
    public static class GuestBufferedWriter extends BufferedWriter {
        public GuestBufferedWriter(Writer out) {
            super(out);
        }

        public GuestBufferedWriter(Writer out, int size) {
            super(out, size);
        }

        @Override
        public void write(int value) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.write(value);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void write(char[] chars, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.write(chars, offset, length);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void write(String text, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.write(text, offset, length);
            } finally {
                StreamLock.exit(entered, lock);
            }
        }

        @Override
        public void flush() throws IOException {
            Monitors entered = StreamLock.enter(lock);
            try {
                super.flush();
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
    }

    /** Replaces {@link OutputStreamWriter}. */
    @Replaces(OutputStreamWriter.class)
    public static class GuestOutputStreamWriter extends OutputStreamWriter {
        public GuestOutputStreamWriter(OutputStream out) {
            super(out, StandardCharsets.UTF_8);
        }

        public GuestOutputStreamWriter(OutputStream out, String charset) throws UnsupportedEncodingException {
            super(out, charset);
        }

        public GuestOutputStreamWriter(OutputStream out, Charset charset) {
            super(out, charset);
        }

        public GuestOutputStreamWriter(OutputStream out, CharsetEncoder encoder) {
            super(out, encoder);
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
        public void write(char[] chars, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(chars, offset, length);
            } finally {
                StreamLock.exit(entered, this);
            }
        }

        @Override
        public void write(String text, int offset, int length) throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.write(text, offset, length);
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

        @Override
        public void close() throws IOException {
            Monitors entered = StreamLock.enter(this);
            try {
                super.close();
            } finally {
                StreamLock.exit(entered, this);
            }
        }
    }
}
