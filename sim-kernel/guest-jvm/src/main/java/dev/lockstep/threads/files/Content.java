package dev.lockstep.threads.files;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a sparse file. A missing page reads as zeros, and all bytes of a page past the end of the file are
 * zero.
 */
final class Content {
    static final int PAGE_BYTES = 4096;

    /** Spans several pages, so that a long hole is compared in few steps. */
    private static final byte[] HOLE = new byte[16 * PAGE_BYTES];

    /** The allocated pages, keyed by start offset. */
    private final NavigableMap<Long, byte[]> pages = new TreeMap<>();

    private final List<Mapping> mappings = new ArrayList<>();
    private long size;

    /** The read-only bytes of a system file, which has no pages; null for a file on the disk. */
    final @Nullable Source source;

    /** Bytes that are not stored on the disk. */
    interface Source {
        long size();

        /** See {@link Content#read}. */
        int read(long offset, ByteBuffer target);
    }

    Content(@Nullable Source source) {
        this.source = source;
    }

    long size() {
        return source == null ? size : source.size();
    }

    long allocatedBytes() {
        return (long) pages.size() * PAGE_BYTES;
    }

    /** Returns the first offset from this one on that is in an allocated page, or {@link Long#MAX_VALUE}. */
    long nextData(long offset) {
        Long page = pages.ceilingKey(offset - offset % PAGE_BYTES);
        return page == null ? Long.MAX_VALUE : Math.max(page, offset);
    }

    /** Reads until the buffer is full or the file ends, and returns the number of bytes read. */
    int read(long offset, ByteBuffer target) {
        if (source != null) {
            return source.read(offset, target);
        }
        int length = (int) Math.max(0, Math.min(target.remaining(), size - offset));
        copy(offset, length, target);
        return length;
    }

    /** Copies a range into the buffer, padding with zeros past the end of the file. */
    void copy(long offset, int length, ByteBuffer target) {
        for (int done = 0; done < length; ) {
            int inPage = (int) ((offset + done) % PAGE_BYTES);
            int count = Math.min(length - done, PAGE_BYTES - inPage);
            target.put(pages.getOrDefault(offset + done - inPage, HOLE), inPage, count);
            done += count;
        }
    }

    /** Copies a range into a buffer of zeros, and returns the buffer. */
    ByteBuffer fill(long offset, ByteBuffer zeros) {
        if (source != null) {
            source.read(offset, zeros);
            return zeros.clear();
        }
        long end = offset + zeros.capacity();
        for (long start : pages.subMap(offset - offset % PAGE_BYTES, end).keySet()) {
            long from = Math.max(start, offset);
            zeros.position((int) (from - offset)).put(extentAt(from, end));
        }
        return zeros.clear();
    }

    /** Like {@link #fill}, but also applies later changes of the file to the buffer, for as long as it is reachable. */
    ByteBuffer map(long offset, ByteBuffer zeros) {
        mappings.add(new Mapping(offset, zeros));
        return fill(offset, zeros);
    }

    /**
     * Returns the bytes from an offset to a page boundary, or to {@code end} if that comes first. Only in a hole do they span several
     * pages. They must not be modified.
     */
    ByteBuffer extentAt(long offset, long end) {
        int inPage = (int) (offset % PAGE_BYTES);
        long start = offset - inPage;
        Map.Entry<Long, byte[]> next = pages.ceilingEntry(start);
        byte[] bytes = next != null && next.getKey() == start ? next.getValue() : HOLE;
        long limit = next != null && next.getKey() > start ? Math.min(end, next.getKey()) : end;
        return ByteBuffer.wrap(bytes).slice(inPage, (int) Math.min(bytes.length - inPage, limit - offset));
    }

    void write(long offset, Block data) {
        byte[] head = data.head();
        for (int done = 0; done < head.length; ) {
            int inPage = (int) ((offset + done) % PAGE_BYTES);
            int count = Math.min(head.length - done, PAGE_BYTES - inPage);
            byte[] page = pages.computeIfAbsent(offset + done - inPage, start -> new byte[PAGE_BYTES]);
            System.arraycopy(head, done, page, inPage, count);
            done += count;
        }
        clear(offset + head.length, offset + data.length());
        size = Math.max(size, offset + data.length());
        refreshMappings(offset, offset + data.length());
    }

    void resize(long newSize) {
        clear(newSize, Long.MAX_VALUE);
        refreshMappings(newSize, size);
        size = newSize;
    }

    /** Returns a copy of the allocated pages, keyed by offset. */
    Map<Long, Block> blocks() {
        Map<Long, Block> blocks = new TreeMap<>();
        pages.forEach((start, page) ->
                blocks.put(start, Block.of(ByteBuffer.wrap(page), 0, (int) Math.min(PAGE_BYTES, size - start))));
        return blocks;
    }

    private void refreshMappings(long from, long to) {
        mappings.removeIf(mapping -> !mapping.refresh(this, from, to));
    }

    private void clear(long from, long to) {
        if (from == to) {
            return;
        }
        Iterator<Map.Entry<Long, byte[]>> touched =
                pages.subMap(from - from % PAGE_BYTES, to).entrySet().iterator();
        while (touched.hasNext()) {
            Map.Entry<Long, byte[]> page = touched.next();
            int first = (int) Math.max(0, from - page.getKey());
            int end = (int) Math.min(PAGE_BYTES, to - page.getKey());
            if (end - first == PAGE_BYTES) {
                touched.remove();
            } else {
                Arrays.fill(page.getValue(), first, end, (byte) 0);
            }
        }
    }
}
