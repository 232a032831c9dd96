package dev.lockstep.threads.files;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;

/**
 * A memory mapping, implemented as a copy of a file range that is updated on every change to the file. The
 * buffer is weakly referenced because Java cannot unmap explicitly. This is still deterministic, since a buffer is
 * collected only once no guest can read it.
 */
final class Mapping {
    private final long offset;
    private final WeakReference<ByteBuffer> buffer;

    Mapping(long offset, ByteBuffer buffer) {
        this.offset = offset;
        this.buffer = new WeakReference<>(buffer);
    }

    /** Copies a range of the file into the buffer. Returns false if the buffer has been garbage collected. */
    boolean refresh(Content content, long from, long to) {
        ByteBuffer target = buffer.get();
        if (target == null) {
            return false;
        }
        long start = Math.max(from, offset);
        long end = Math.min(to, offset + target.capacity());
        if (start < end) {
            content.copy(start, (int) (end - start), target.slice((int) (start - offset), (int) (end - start)));
        }
        return true;
    }
}
