package dev.lockstep.threads.files;

import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The bytes of a sparse file. A missing page reads as zeros, and all bytes of a page beyond the size are zero. */
final class Content {
    private static final int PAGE_BYTES = 4096;
    private static final byte[] HOLE = new byte[PAGE_BYTES];

    /** By the offset of their first byte. */
    private final NavigableMap<Long, byte[]> pages = new TreeMap<>();

    private final List<Mapping> mappings = new ArrayList<>();
    private long size;

    long size() {
        return size;
    }

    long allocatedBytes() {
        return (long) pages.size() * PAGE_BYTES;
    }

    /** Fills the buffer as far as the file reaches, and returns the number of bytes. */
    int read(long offset, ByteBuffer target) {
        int length = (int) Math.max(0, Math.min(target.remaining(), size - offset));
        copy(offset, length, target);
        return length;
    }

    /** Copies a range, with zeros for what lies beyond the size. */
    void copy(long offset, int length, ByteBuffer target) {
        for (int done = 0; done < length; ) {
            int inPage = (int) ((offset + done) % PAGE_BYTES);
            int count = Math.min(length - done, PAGE_BYTES - inPage);
            target.put(pages.getOrDefault(offset + done - inPage, HOLE), inPage, count);
            done += count;
        }
    }

    /** A read-only view of a range. It keeps the buffer of its {@link Mapping} alive. */
    MappedByteBuffer map(long offset, int length) {
        ByteBuffer buffer = ByteBuffer.allocateDirect(length);
        copy(offset, length, buffer);
        mappings.add(new Mapping(offset, buffer.clear()));
        return (MappedByteBuffer) buffer.asReadOnlyBuffer();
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

    /** A copy of all but the holes, by offset. */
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
