package dev.lockstep.disk;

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
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A disk in a file. One sync at a time is under way; whoever asks for one meanwhile shares the next. A run writes a file of its own, which
 * takes the place of the former one when its first writes, the content that was found, are durable.
 */
final class FileDisk implements Disk {

    private final Path file;
    private final FolderOwner owner;
    private final Executor writers;
    private final Consumer<Exception> failed;
    private final AtomicLong fsyncs = new AtomicLong();
    private final List<DiskWrite> kept;

    // guarded by this object: what is to be written
    private final ObjectCoder coder = new ObjectCoder(ObjectCoder.Format.SELF_DESCRIBING);
    private final WriteFile.Batch batch = new WriteFile.Batch();
    private List<Runnable> waiting = new ArrayList<>();
    private boolean isWriting;
    private boolean hasContent;
    private boolean isBroken;

    // of the thread that writes
    private @Nullable FileChannel channel;
    private long position;

    FileDisk(Path file, FolderOwner owner, Executor writers, Consumer<Exception> failed) {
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
            breakDown(e);
        }
        return kept;
    }

    @Override
    public synchronized void write(DiskWrite write) {
        batch.entry(coder.write(write));
        hasContent = true;
    }

    @Override
    public synchronized void sync(Runnable whenDurable) {
        waiting.add(whenDurable);
        if (!isWriting && !isBroken) {
            try {
                writers.execute(this::commit);
                isWriting = true;
            } catch (OutOfMemoryError refused) {
                breakDown(new MachineLimitException(
                        "cannot start a writer thread for " + file + ": the system's thread limit was reached",
                        refused));
            }
        }
    }

    /** Writes what is there, again and again, until nobody waits any more. */
    private void commit() {
        try {
            while (true) {
                byte[] bytes;
                List<Runnable> served;
                synchronized (this) {
                    if (waiting.isEmpty()) {
                        isWriting = false;
                        notifyAll();
                        return;
                    }
                    bytes = batch.take();
                    served = waiting;
                    waiting = new ArrayList<>();
                }
                append(bytes);
                served.forEach(Runnable::run);
            }
        } catch (IOException e) {
            breakDown(new UncheckedIOException("cannot write to " + file + ": " + e.getMessage(), e));
        }
    }

    /** Nobody is served any more, and nothing is written: behind half a write, it would make damage of a torn tail. */
    private synchronized void breakDown(Exception cause) {
        isBroken = true;
        isWriting = false;
        failed.accept(cause);
        notifyAll();
    }

    long fsyncs() {
        return fsyncs.get();
    }

    private Path fresh() {
        return file.resolveSibling(file.getFileName() + ".new");
    }

    private void append(byte[] bytes) throws IOException {
        FileChannel open = channel;
        if (open == null) {
            Path fresh = fresh();
            open = FileChannel.open(
                    fresh, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
            channel = open;
            write(open, bytes);
            // a mark behind the content: damage in it must never be taken for a torn tail
            write(open, new byte[0]);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            syncFolder();
        } else {
            write(open, bytes);
        }
    }

    /** Everything before is durable when this is called, so a mark may say so. */
    private void write(FileChannel open, byte[] bytes) throws IOException {
        if (position > 0) {
            WriteFile.Batch mark = new WriteFile.Batch();
            mark.mark(position);
            writeAll(open, mark.take());
        }
        writeAll(open, bytes);
        open.force(false);
        fsyncs.incrementAndGet();
    }

    private void writeAll(FileChannel open, byte[] bytes) throws IOException {
        ByteBuffer left = ByteBuffer.wrap(bytes);
        while (left.hasRemaining()) {
            position += open.write(left);
        }
    }

    /** Or the new name of the file might not be durable. */
    private void syncFolder() throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null && AtomicFiles.syncDirectory(folder)) {
            fsyncs.incrementAndGet();
        }
    }

    /** Writes what is left, and ends. */
    void close() {
        boolean interrupted = false;
        synchronized (this) {
            // a run that ends before its node began must not put an empty file in the place of the former one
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
