package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.ArrayList;
import java.util.List;

/** The changes that have reached the disk, in the order of their arrival. Every prefix is a legal crash state. */
final class DurableLog {
    private final List<FileChange> changes = new ArrayList<>();
    private long firstPosition;

    /** The approximate memory used by the last checkpoint. */
    private long checkpointBytes;

    /** The same for the changes since then. */
    private long addedBytes;

    DurableLog(long firstPosition) {
        this.firstPosition = firstPosition;
    }

    long firstPosition() {
        return firstPosition;
    }

    long endPosition() {
        return firstPosition + changes.size();
    }

    List<FileChange> changes() {
        return changes;
    }

    void add(FileChange change) {
        changes.add(change);
        addedBytes += FileTree.OVERHEAD_BYTES
                + (change instanceof WriteFile write ? write.data().head().length : 0);
    }

    /** Replaces the changes with a checkpoint, unless the cost of that would not be amortized. */
    void compact() {
        if (addedBytes > checkpointBytes) {
            FileTree tree = new FileTree();
            changes.forEach(tree::apply);
            firstPosition = endPosition();
            changes.clear();
            changes.add(tree.checkpoint());
            checkpointBytes = tree.liveBytes();
            addedBytes = 0;
        }
    }
}
