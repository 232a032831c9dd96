package dev.lockstep.threads.files;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The bytes of a sparse file. A missing page reads as zeros, and all bytes of a page beyond the size are zero. */
final class Content {
    private static final int PAGE_BYTES = 4096;
    private static final byte[] HOLE = new byte[PAGE_BYTES];

    /** By the offset of their first byte. */
    private final NavigableMap<Long, byte[]> pages = new TreeMap<>();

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
        for (int done = 0; done < length; ) {
            int inPage = (int) ((offset + done) % PAGE_BYTES);
            int count = Math.min(length - done, PAGE_BYTES - inPage);
            target.put(pages.getOrDefault(offset + done - inPage, HOLE), inPage, count);
            done += count;
        }
        return length;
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
    }

    void resize(long newSize) {
        clear(newSize, Long.MAX_VALUE);
        size = newSize;
    }

    /** A copy of all but the holes, by offset. */
    Map<Long, Block> blocks() {
        Map<Long, Block> blocks = new TreeMap<>();
        pages.forEach((start, page) ->
                blocks.put(start, Block.of(ByteBuffer.wrap(page), 0, (int) Math.min(PAGE_BYTES, size - start))));
        return blocks;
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
