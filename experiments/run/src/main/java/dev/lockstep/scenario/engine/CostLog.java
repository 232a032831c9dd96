package dev.lockstep.scenario.engine;

import com.google.common.io.Closeables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.recording.CostListener;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/** The costs of one run in a temporary file, which the {@link CostJvm} writes, and which the same run then replays to its recorders. */
final class CostLog implements AutoCloseable {
    private static final int END = 0;
    private static final int NEW_KIND = 1;
    private static final int ALLOCATED = 2;
    private static final int RETAINED = 3;

    private final DataInputStream in;
    private final List<CostListener> listeners;
    private final CostJvm.Reply run;
    private final List<String> kinds = new ArrayList<>();
    private int nextTag;
    private long nextNanos;

    /** Opens a file, which is deleted when the log is closed. */
    CostLog(Path file, CostJvm.Reply run, List<CostListener> listeners) throws IOException {
        this.in = new DataInputStream(new BufferedInputStream(
                new InflaterInputStream(Files.newInputStream(file, StandardOpenOption.DELETE_ON_CLOSE))));
        this.run = run;
        this.listeners = listeners;
        readHeader();
    }

    private void readHeader() throws IOException {
        for (nextTag = in.readByte(); nextTag == NEW_KIND; nextTag = in.readByte()) {
            kinds.add(in.readUTF());
        }
        nextNanos = nextTag == END ? Long.MAX_VALUE : in.readLong();
    }

    /** Passes on the entries from before a time. */
    void replayBefore(long timeNanos) {
        try {
            while (nextNanos < timeNanos) {
                int replica = in.readInt();
                long bytes = in.readLong();
                int detail = in.readInt();
                for (CostListener listener : listeners) {
                    if (nextTag == ALLOCATED) {
                        listener.allocated(nextNanos, replica, kinds.get(detail), bytes);
                    } else {
                        listener.retained(nextNanos, replica, bytes, detail != 0);
                    }
                }
                readHeader();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the costs of the run", e);
        }
    }

    /** Rejects another run than the measured one. One that was stopped earlier, or failed an audit, has a prefix of its events. */
    void requireRun(long endNanos, String fingerprint) {
        if (endNanos >= run.endNanos() && !fingerprint.equals(run.fingerprint())) {
            throw new InvalidInputException(
                    CostJvm.SUBJECT + " are measured in a second JVM, where the run has the fingerprint "
                            + run.fingerprint() + " instead of " + fingerprint
                            + ": it must be deterministic, and depend only on its scenario and seed");
        }
    }

    @Override
    public void close() {
        Closeables.closeQuietly(in);
    }

    /** Writes a log. */
    static final class Writer implements CostListener, Closeable {
        private final Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        private final DataOutputStream out;
        private final Map<String, Integer> kinds = new HashMap<>();

        /** Thrown at the end, because an exception in a callback would count as the node's. */
        private @Nullable IOException failure;

        Writer(Path file) throws IOException {
            out = new DataOutputStream(
                    new BufferedOutputStream(new DeflaterOutputStream(Files.newOutputStream(file), deflater)));
        }

        @Override
        public void allocated(long timeNanos, int replica, String kind, long bytes) {
            try {
                if (kinds.putIfAbsent(kind, kinds.size()) == null) {
                    out.writeByte(NEW_KIND);
                    out.writeUTF(kind);
                }
                write(ALLOCATED, timeNanos, replica, bytes, Objects.requireNonNull(kinds.get(kind)));
            } catch (IOException e) {
                failure = e;
            }
        }

        @Override
        public void retained(long timeNanos, int replica, long bytes, boolean isComplete) {
            try {
                write(RETAINED, timeNanos, replica, bytes, isComplete ? 1 : 0);
            } catch (IOException e) {
                failure = e;
            }
        }

        private void write(int tag, long timeNanos, int replica, long bytes, int detail) throws IOException {
            out.writeByte(tag);
            out.writeLong(timeNanos);
            out.writeInt(replica);
            out.writeLong(bytes);
            out.writeInt(detail);
        }

        @Override
        public void close() throws IOException {
            try (deflater;
                    out) {
                if (failure != null) {
                    throw failure;
                }
                out.writeByte(END);
            }
        }
    }
}
