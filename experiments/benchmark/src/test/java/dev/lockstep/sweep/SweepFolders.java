package dev.lockstep.sweep;

import dev.lockstep.store.DirectoryLock;
import java.nio.file.Path;

/** Opens the directory of a sweep that no other writer can know, so that it needs no lock afterwards. */
public final class SweepFolders {

    private SweepFolders() {}

    public static SweepFolder create(Path directory, SweepPlan plan) {
        try (DirectoryLock lock = DirectoryLock.acquire(directory)) {
            return SweepFolder.create(lock, plan);
        }
    }

    static SweepFolder resume(Path directory, SweepPlan plan) {
        try (DirectoryLock lock = DirectoryLock.acquire(directory)) {
            return SweepFolder.resume(lock, SweepExecution.onAllCores(plan), false, System.err::println);
        }
    }
}
