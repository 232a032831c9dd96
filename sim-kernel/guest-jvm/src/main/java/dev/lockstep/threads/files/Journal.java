package dev.lockstep.threads.files;

import dev.lockstep.node.FileListener;
import dev.lockstep.node.FileListener.Call;
import dev.lockstep.node.ForwardingStorage;
import dev.lockstep.node.Storage;
import dev.lockstep.threads.files.FileChange.FileCheckpoint;
import dev.lockstep.threads.files.FileChange.WriteFile;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Appends the changes of a {@link FileTree}, in order, to the log in the node's storage.
 *
 * <p>Invariant: every prefix of the log describes a past state of the file system. A checkpoint is an ordinary record,
 * and earlier records are discarded only after it is written, so the invariant holds no matter which suffix a crash or
 * corruption removes. With a {@link PageCache}, this log is what a restarted process reads, and a power failure replaces it
 * with the {@link DurableLog}.
 */
final class Journal {
    /**
     * A checkpoint is written when {@code retainedBytes > 2 * liveBytes + SLACK_BYTES}, so its amortized cost per byte
     * written is constant.
     */
    static final int SLACK_BYTES = 256 * 1024;

    private final FileTree tree = new FileTree();
    private final FileHost host;
    private final @Nullable ObservedFiles observed;
    /** The approximate memory used by the records in the log. */
    private long retainedBytes;

    /** Replays the log. A record of any other type, which a Byzantine fault may store, is treated as a lost write. */
    Journal(Storage storage, FileHost host) {
        this.host = host;
        for (long position = storage.firstPosition(); position < storage.endPosition(); position++) {
            if (storage.read(position) instanceof FileChange change) {
                apply(change);
            }
        }
        FileListener listener = host.listener();
        observed = listener == null ? null : new ObservedFiles(tree, listener);
        if (observed != null) {
            observed.listener().mounted(observed);
        }
    }

    FileTree tree() {
        return tree;
    }

    /** Applies a change and queues its record. */
    void record(FileChange change) {
        record(change, UnaryOperator.identity(), Call.WRITE);
    }

    /** Records a change that disk faults cannot reject, because the process has already made it in memory. */
    void recordStore(FileChange change) {
        record(change, ForwardingStorage::ofHost, Call.STORE);
    }

    private void record(FileChange change, UnaryOperator<Storage> target, Call writing) {
        apply(change);
        if (observed != null) {
            observed.changed(change, writing);
        }
        host.write(storage -> target.apply(storage).append(change, change.sizeBytes()));
        if (retainedBytes > 2 * tree.liveBytes() + SLACK_BYTES) {
            compact(target);
        }
    }

    private void apply(FileChange change) {
        tree.apply(change);
        retainedBytes += FileTree.OVERHEAD_BYTES;
        if (change instanceof WriteFile write) {
            retainedBytes += write.data().head().length;
        } else if (change instanceof FileCheckpoint) {
            retainedBytes += tree.liveBytes();
        }
    }

    private void compact(UnaryOperator<Storage> target) {
        FileCheckpoint checkpoint = tree.checkpoint();
        retainedBytes = tree.liveBytes();
        host.write(wrapped -> {
            Storage storage = target.apply(wrapped);
            long position = storage.endPosition();
            storage.append(checkpoint, checkpoint.sizeBytes());
            storage.discardBefore(position);
        });
    }
}
