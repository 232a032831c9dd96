package dev.lockstep.threads.files;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import org.jspecify.annotations.Nullable;

/** The node's only disk. It has a fixed capacity, and reports no free space during a disk-full fault. */
final class NodeFileStore extends FileStore {
    private final Volume volume;

    NodeFileStore(Volume volume) {
        this.volume = volume;
    }

    @Override
    public String name() {
        return "disk";
    }

    @Override
    public String type() {
        return "lockstep";
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public long getTotalSpace() {
        return Volume.CAPACITY_BYTES;
    }

    @Override
    public long getUsableSpace() {
        return volume.freeBytes();
    }

    @Override
    public long getUnallocatedSpace() {
        return volume.freeBytes();
    }

    @Override
    public long getBlockSize() {
        return Volume.SECTOR_BYTES;
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return type.isAssignableFrom(PosixFileAttributeView.class);
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return AttributeView.NAMES.contains(name);
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        return null;
    }

    @Override
    public Object getAttribute(String attribute) {
        return switch (attribute) {
            case "totalSpace" -> getTotalSpace();
            case "usableSpace", "unallocatedSpace" -> getUsableSpace();
            default -> throw new UnsupportedOperationException("a file store has no attribute " + attribute);
        };
    }

    @Override
    public String toString() {
        return "/ (disk)";
    }
}
