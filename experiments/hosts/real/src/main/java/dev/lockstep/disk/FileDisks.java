package dev.lockstep.disk;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.realtime.Disks;
import dev.lockstep.store.DirectoryLock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** A directory with one storage file per replica, from which a later run can recover. */
public final class FileDisks implements Disks {

    private final Path folder;
    private final OwnerFile owner;
    private final DirectoryLock lock;
    private final int earlierRuns;
    private final AtomicInteger threads = new AtomicInteger();
    private final ExecutorService writers =
            Executors.newCachedThreadPool(task -> new Thread(task, "lockstep-disk-" + threads.incrementAndGet()));
    private final List<FileDisk> disks = new ArrayList<>();

    private FileDisks(Path folder, OwnerFile owner, DirectoryLock lock) {
        this.lock = lock;
        this.folder = folder;
        this.owner = owner;
        this.earlierRuns = owner.runs();
    }

    /**
     * Opens the disks for one run.
     *
     * @param folder the directory, which is created if necessary
     * @param owner a description of the cluster, such as {@code 3 replicas of raft}
     * @param seed the run's seed
     * @throws IllegalArgumentException if the directory is in use, belongs to another cluster, or was already used with
     *     this seed, in which case replicas would mistake the new clients for the old ones
     */
    public static FileDisks in(Path folder, String owner, long seed) {
        DirectoryLock lock = lock(folder);
        try {
            return new FileDisks(folder, new OwnerFile(folder, owner, seed), lock);
        } catch (IOException e) {
            lock.close();
            throw new IllegalArgumentException("cannot write to " + folder + ": " + e, e);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Locks the directory. Storage has its own lock file, so that a run can save its results in the same directory. */
    private static DirectoryLock lock(Path folder) {
        try {
            return DirectoryLock.acquire(folder, "lock");
        } catch (InvalidInputException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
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
        // unsynced writes are flushed too, as in a clean shutdown
        try (lock) {
            disks.forEach(FileDisk::close);
            writers.shutdown();
        }
    }

    @Override
    public String toString() {
        return "in " + folder;
    }
}
