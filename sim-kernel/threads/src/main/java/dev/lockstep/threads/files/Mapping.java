package dev.lockstep.threads.files;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;

/**
 * A read-only memory mapping: a copy of a range of a file, which every later change of the file updates. The reference is weak because
 * Java has no call that unmaps. That is deterministic: a buffer is collected only when no guest can read it.
 */
final class Mapping {
    private final long offset;
    private final WeakReference<ByteBuffer> buffer;

    Mapping(long offset, ByteBuffer buffer) {
        this.offset = offset;
        this.buffer = new WeakReference<>(buffer);
    }

    /** Copies a range of the file into the buffer. Returns false if the buffer is gone. */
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
