package dev.lockstep.realtime;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Storage;
import java.util.List;

/** A replayable write to a node's storage. */
public sealed interface DiskWrite {

    /** Applies the write to the given storage. */
    void applyTo(Storage storage);

    /** A named cell was written. */
    record Put(String cell, Object value) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            storage.put(cell, value, 0);
        }
    }

    /** A named cell was removed. */
    record Remove(String cell) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            storage.remove(cell);
        }
    }

    /** A record was appended to the log. */
    record Append(Object logRecord) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            storage.append(logRecord, 0);
        }
    }

    /** A {@link Put} or an {@link Append} with its modeled size, to which a later rewrite is padded. */
    @Internal
    record Sized(DiskWrite write, long sizeBytes) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            if (write instanceof Put put) {
                storage.put(put.cell, put.value, sizeBytes);
            } else {
                storage.append(((Append) write).logRecord, (int) sizeBytes);
            }
        }
    }

    /** The suffix of the log that starts at this position was removed. */
    record Truncate(long position) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            storage.truncate(position);
        }
    }

    /** The log records before this position were removed. */
    record DiscardBefore(long position) implements DiskWrite {

        @Override
        public void applyTo(Storage storage) {
            storage.discardBefore(position);
        }
    }

    /** Replaces the entire contents of the disk. The replacement is atomic if the disk honours fsync. */
    record Replace(List<DiskWrite> content) implements DiskWrite {

        /** Makes a defensive copy of the list. */
        public Replace {
            content = List.copyOf(content);
        }

        /** Applies the writes of the new contents. The storage must be empty. */
        @Override
        public void applyTo(Storage storage) {
            content.forEach(write -> write.applyTo(storage));
        }
    }
}
