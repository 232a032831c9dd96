package dev.lockstep.threads.files;

import dev.lockstep.threads.files.FileChange.WriteFile;
import dev.lockstep.threads.scheduler.DirectBuffers;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The memory of a writable mapping. Guests get slices of it, so mappings within the same range see each other's stores at once. */
final class SharedMapping {

    final Inode inode;
    final ByteBuffer memory;

    private final String path;
    private final long offset;
    private int views;

    SharedMapping(String path, Inode inode, long offset, ByteBuffer memory) {
        this.path = path;
        this.inode = inode;
        this.offset = offset;
        this.memory = memory;
    }

    boolean contains(long from, int length) {
        return from >= offset && from + length <= offset + memory.capacity();
    }

    ByteBuffer view(long from, int length) {
        views++;
        return memory.slice((int) (from - offset), length);
    }

    /** Returns the offset in the file at which a view, or a slice of one, begins. */
    long offsetOf(ByteBuffer view) {
        return offset + DirectBuffers.addressOf(view) - DirectBuffers.addressOf(memory);
    }

    /** Releases a view, and returns whether it was the last. */
    boolean release() {
        return --views == 0;
    }

    /**
     * Returns the stores into a range of the file that it does not have yet. None crosses a sector boundary.
     *
     * @param isExact whether to omit the unchanged bytes between two stores, which another mapping may have changed
     */
    List<WriteFile> stores(long from, long to, boolean isExact) {
        List<WriteFile> stores = new ArrayList<>();
        long end = Math.min(offset + memory.capacity(), Math.min(to, inode.content.size()));
        for (long at = Math.max(from, offset); at < end; ) {
            ByteBuffer stored = inode.content.extentAt(at, end);
            ByteBuffer mapped = memory.slice((int) (at - offset), stored.remaining());
            int first = mapped.mismatch(stored);
            if (first < 0) {
                at += stored.remaining();
                continue;
            }
            int limit = (int)
                    Math.min(stored.remaining(), first + Volume.SECTOR_BYTES - (at + first) % Volume.SECTOR_BYTES);
            int next = first + 1;
            for (int i = next; i < limit && (i == next || !isExact); i++) {
                next = mapped.get(i) == stored.get(i) ? next : i + 1;
            }
            stores.add(new WriteFile(
                    path, inode.id, at + first, Block.of(mapped, first, next - first), inode.modifiedMillis));
            at += next;
        }
        return stores;
    }
}
