package dev.lockstep.threads.files;

import dev.lockstep.machine.CompactedRecord;
import java.util.List;

/**
 * A journal record. Paths are absolute and normalized, and times are in milliseconds since the epoch. Fault triggers on
 * writes match the names of the record classes.
 */
sealed interface FileChange {
    /** The on-disk size of an inode or directory entry, excluding the name. */
    int METADATA_BYTES = 32;

    /**
     * Returns the number of bytes charged to a sync. A change that frees space has size zero, so a full disk accepts
     * it.
     */
    int sizeBytes();

    /** A change to a single inode, independent of its paths. */
    sealed interface InodeChange extends FileChange {
        long inode();

        void applyTo(Inode target);
    }

    record CreateFile(String path, long inode, int mode, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + path.length();
        }
    }

    record CreateDirectory(String path, long inode, int mode, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + path.length();
        }
    }

    record CreateSymbolicLink(String path, long inode, String target, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + path.length() + target.length();
        }
    }

    /** Adds a hard link. */
    record LinkFile(String path, long inode, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + path.length();
        }
    }

    /** Renames a file or directory, atomically replacing the target. */
    record RenameFile(String from, String to, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + to.length();
        }
    }

    /** Unlinks a file or removes an empty directory. */
    record DeleteFile(String path, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /** A write that a crash tears only between pages. The path is only a label: the name under which the file was opened. */
    record WriteFile(String path, long inode, long offset, Block data, long millis) implements InodeChange {
        @Override
        public int sizeBytes() {
            return data.length();
        }

        @Override
        public void applyTo(Inode target) {
            target.content.write(offset, data);
            target.modifiedMillis = millis;
        }

        /** Returns the part between two offsets in the file. */
        WriteFile slice(long from, long to) {
            return new WriteFile(path, inode, from, data.slice((int) (from - offset), (int) (to - offset)), millis);
        }

        /** Returns a write that extends the file as this one does, but stores nothing. */
        WriteFile sizeOnly() {
            return slice(offset + data.length(), offset + data.length());
        }
    }

    /** Truncates a file, or extends it with a hole. */
    record ResizeFile(String path, long inode, long size, long millis) implements InodeChange {
        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public void applyTo(Inode target) {
            target.content.resize(size);
            target.modifiedMillis = millis;
        }
    }

    record SetFileAttributes(String path, long inode, int mode, long millis) implements InodeChange {
        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public void applyTo(Inode target) {
            target.mode = mode;
            target.modifiedMillis = millis;
        }
    }

    /**
     * Replaces all earlier records with changes that rebuild the same files from an empty root. It has no cost, because
     * a real disk does no such work.
     */
    record FileCheckpoint(List<FileChange> changes) implements FileChange, CompactedRecord {
        public FileCheckpoint {
            changes = List.copyOf(changes);
        }

        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long storedBytes() {
            return changes.stream()
                    .mapToLong(change -> change instanceof ResizeFile file ? file.size() : 0)
                    .sum();
        }

        @Override
        public String toString() {
            return "FileCheckpoint[" + changes.size() + " changes]";
        }
    }
}
