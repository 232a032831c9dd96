package dev.lockstep.disk;

import dev.lockstep.realtime.Disks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A folder with a file for each replica, which a later run can go on with. */
public final class FileDisks implements Disks {

    private final Path folder;
    private final FolderOwner owner;
    private final FileChannel lock;
    private final int earlierRuns;
    private final AtomicInteger threads = new AtomicInteger();
    private final ExecutorService writers =
            Executors.newCachedThreadPool(task -> new Thread(task, "lockstep-disk-" + threads.incrementAndGet()));
    private final List<FileDisk> disks = new ArrayList<>();

    private FileDisks(Path folder, FolderOwner owner, FileChannel lock) {
        this.lock = lock;
        this.folder = folder;
        this.owner = owner;
        this.earlierRuns = owner.runs();
    }

    /**
     * The disks of one run.
     *
     * @param folder is made if it is not there
     * @param owner whose disks they are, such as {@code 3 replicas of raft}
     * @param seed of the run
     * @throws IllegalArgumentException if it holds the disks of somebody else, or was written by a run of this seed, whose clients would
     *     be taken for those of that run, or is in use
     */
    public static FileDisks in(Path folder, String owner, long seed) {
        try {
            Files.createDirectories(folder);
            FileChannel lock =
                    FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (!take(lock)) {
                    throw new IllegalArgumentException(
                            folder + " is in use by another run: wait for it to finish or use another directory");
                }
                return new FileDisks(folder, new FolderOwner(folder, owner, seed), lock);
            } catch (IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (IOException e) {
            throw new IllegalArgumentException("cannot write to " + folder + ": " + e, e);
        }
    }

    /** Two runs would replace each other's files. The system lets go when a process ends, however it does. */
    private static boolean take(FileChannel lock) throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException heldInThisProcess) {
            return false;
        }
    }

    @Override
    public boolean areFresh() {
        return earlierRuns == 0;
    }

    @Override
    public int earlierRuns() {
        return earlierRuns;
    }

    @Override
    public Disk open(int node, Consumer<Exception> failed) {
        FileDisk disk = new FileDisk(folder.resolve("node-" + node + ".log"), owner, writers, failed);
        disks.add(disk);
        return disk;
    }

    @Override
    public OptionalLong fsyncs() {
        return OptionalLong.of(disks.stream().mapToLong(FileDisk::fsyncs).sum());
    }

    @Override
    public void close() {
        // what was not synced is written as well, as by a process that ends in good order
        try (lock) {
            disks.forEach(FileDisk::close);
            writers.shutdown();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return "in " + folder;
    }
}
