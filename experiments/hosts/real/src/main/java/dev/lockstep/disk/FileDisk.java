package dev.lockstep.disk;

import dev.lockstep.coding.CodingException;
import dev.lockstep.coding.ObjectCoder;
import dev.lockstep.realtime.DiskWrite;
import dev.lockstep.realtime.Disks.Disk;
import dev.lockstep.realtime.MachineLimitException;
import dev.lockstep.store.AtomicFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A disk backed by one file, with group commit: one fsync is in progress at a time, and all syncs requested meanwhile
 * share the next. Each run writes a new file, which replaces the previous one once its first writes, the recovered
 * content, are durable.
 */
final class FileDisk implements Disk {

    /** Random, because a file system may compress zeros. */
    private static final ByteBuffer FILLER = filler();

    private final Path file;
    private final OwnerFile owner;
    private final Executor writers;
    private final Consumer<Exception> failed;
    private final AtomicLong fsyncs = new AtomicLong();
    private final List<DiskWrite> kept;

    // pending writes and syncs, guarded by this
    private final ObjectCoder coder = new ObjectCoder(ObjectCoder.Format.SELF_DESCRIBING);
    private final WriteFile.Batch batch = new WriteFile.Batch();
    private List<Runnable> waiting = new ArrayList<>();
    private long paddingBytes;
    private boolean isWriting;
    private boolean hasContent;
    private boolean isBroken;

    // confined to the writer thread
    private @Nullable FileChannel channel;
    private long position;

    FileDisk(Path file, OwnerFile owner, Executor writers, Consumer<Exception> failed) {
        this.file = file;
        this.owner = owner;
        this.writers = writers;
        this.failed = failed;
        try {
            kept = Recovery.of(file);
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot read " + file + ": " + e, e);
        }
        batch.header();
    }

    @Override
    public List<DiskWrite> kept() {
        try {
            owner.runBegins();
        } catch (UncheckedIOException e) {
            fail(e);
        }
        return kept;
    }

    @Override
    public void write(DiskWrite write) {
        write(write, 0);
    }

    @Override
    public synchronized void write(DiskWrite write, long paddedBytes) {
        byte[] entry;
        try {
            entry = coder.write(write);
        } catch (IllegalArgumentException e) {
            // not thrown, because it is no failure of the node
            fail(new CodingException("cannot write to " + file + ": " + e.getMessage()));
            return;
        }
        batch.entry(entry);
        // an entry that exceeds its modeled size, such as a checkpoint that is modeled as incremental, reduces later
        // padding
        paddingBytes += paddedBytes - entry.length;
        hasContent = true;
    }

    @Override
    public boolean storesSizes() {
        return true;
    }

    @Override
    public synchronized void sync(Runnable whenDurable) {
        waiting.add(whenDurable);
        if (!isWriting && !isBroken) {
            try {
                writers.execute(this::commit);
                isWriting = true;
            } catch (OutOfMemoryError threadLimit) {
                fail(new MachineLimitException(
                        "cannot start a writer thread for " + file + ": the system's thread limit was reached",
                        threadLimit));
            }
        }
    }

    /** Writes and syncs batches until no sync is pending. */
    private void commit() {
        try {
            while (true) {
                byte[] bytes;
                long padding;
                List<Runnable> served;
                synchronized (this) {
                    if (waiting.isEmpty() || isBroken) {
                        isWriting = false;
                        notifyAll();
                        return;
                    }
                    bytes = batch.take();
                    padding = Math.max(0, paddingBytes);
                    paddingBytes -= padding;
                    served = waiting;
                    waiting = new ArrayList<>();
                }
                append(bytes, padding);
                served.forEach(Runnable::run);
            }
        } catch (IOException e) {
            synchronized (this) {
                isWriting = false;
                fail(new UncheckedIOException("cannot write to " + file + ": " + e.getMessage(), e));
            }
        }
    }

    /**
     * Fails the disk permanently. Nothing more is written, because data after a partial write would turn a torn tail
     * into corruption.
     */
    private synchronized void fail(Exception cause) {
        isBroken = true;
        failed.accept(cause);
        notifyAll();
    }

    long fsyncs() {
        return fsyncs.get();
    }

    private Path fresh() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    private void append(byte[] bytes, long padding) throws IOException {
        FileChannel open = channel;
        if (open == null) {
            Path fresh = fresh();
            open = FileChannel.open(
                    fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
            channel = open;
            write(open, bytes, padding);
            // add a sync mark, so that corruption of the recovered content is never mistaken for a torn tail
            write(open, new byte[0], 0);
            AtomicFiles.replace(fresh, file);
            syncDirectory();
        } else {
            write(open, bytes, padding);
        }
    }

    /**
     * Appends a sync mark and the bytes, then syncs. The mark is valid because all earlier bytes are already durable.
     */
    private void write(FileChannel open, byte[] bytes, long padding) throws IOException {
        if (position > 0) {
            WriteFile.Batch mark = new WriteFile.Batch();
            mark.mark(position);
            writeAll(open, ByteBuffer.wrap(mark.take()));
        }
        writeAll(open, ByteBuffer.wrap(bytes));
        if (padding > 0) {
            ByteBuffer head = ByteBuffer.allocate(WriteFile.PADDING_HEAD_BYTES);
            head.putInt(WriteFile.PADDING).putLong(padding).putInt(WriteFile.checksum(padding));
            writeAll(open, head.flip());
        }
        for (long left = padding; left > 0; left -= FILLER.capacity()) {
            writeAll(open, FILLER.slice(0, (int) Math.min(left, FILLER.capacity())));
        }
        open.force(false);
        fsyncs.incrementAndGet();
    }

    private static ByteBuffer filler() {
        byte[] bytes = new byte[1 << 20];
        new Random(1).nextBytes(bytes);
        return ByteBuffer.allocateDirect(bytes.length).put(bytes);
    }

    private void writeAll(FileChannel open, ByteBuffer left) throws IOException {
        while (left.hasRemaining()) {
            position += open.write(left);
        }
    }

    /** Syncs the directory, which makes the rename durable. */
    private void syncDirectory() throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && AtomicFiles.syncDirectory(folder)) {
            fsyncs.incrementAndGet();
        }
    }

    /** Flushes the remaining writes and closes the file. */
    void close() {
        boolean interrupted = false;
        synchronized (this) {
            // if the node never started, do not replace the previous file with an empty one
            if (hasContent) {
                sync(() -> {});
            }
            while (isWriting) {
                try {
                    wait();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            if (channel != null) {
                channel.close();
                Files.deleteIfExists(fresh());
            }
        } catch (IOException e) {
            failed.accept(e);
        }
    }
}
