package dev.lockstep.threads.files;

import dev.lockstep.machine.CompactedRecord;
import java.util.List;

/**
 * A record of the journal. Paths are absolute and normalized, and times are in milliseconds since 1970. The names of the records are
 * what a fault trigger on a write matches.
 */
sealed interface FileChange {
    /** The size of an inode or a directory entry on the disk, without the name. */
    int METADATA_BYTES = 32;

    /** The bytes that a sync pays for. A change that frees space has none, so a full disk accepts it. */
    int sizeBytes();

    /** A change of one file or directory, whatever its names. */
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

    /** Adds a hard link. */
    record LinkFile(String path, long inode, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + path.length();
        }
    }

    /** Renames a file or directory, and replaces the target in the same step. */
    record RenameFile(String from, String to, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return METADATA_BYTES + to.length();
        }
    }

    /** Removes one name of a file, or an empty directory. */
    record DeleteFile(String path, long millis) implements FileChange {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    /** Writes bytes that reach the disk together or not at all. The path is only a label: the name under which the file was opened. */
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
    }

    /** Truncates a file, or extends it by a hole. */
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

    /** Replaces all earlier records by changes that build the same files from a bare root. A real disk does no such work, so it is free. */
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
