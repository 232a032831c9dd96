package dev.lockstep.machine;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * An in-memory log, indexed by position, that grows at the end and can be truncated at both ends. It is stored in pages,
 * because thousands of logs that grow by doubling leave as much garbage in the old generation as they hold.
 */
final class RecordLog {

    /** Consecutive records that were removed, with their sizes in bytes. */
    record Removed(Object[] records, int[] sizes) {}

    private static final Removed NONE = new Removed(new Object[0], new int[0]);

    private static final int PAGE_BITS = 6;
    private static final int PAGE_SIZE = 1 << PAGE_BITS;
    private static final int PAGE_MASK = PAGE_SIZE - 1;

    /** The size of the first page until it is full, because the log of an idle replica has few records. */
    private static final int FIRST_PAGE_SIZE = 8;

    private record Page(Object[] records, int[] sizes) {}

    private static final Page[] NO_PAGES = {};

    /** The pages. Those after the last record may be null. */
    private Page[] pages = NO_PAGES;

    /** The offset of the first record in the first page. */
    private int head;

    private int count;
    private long first;

    RecordLog copy() {
        RecordLog copy = new RecordLog();
        copy.first = first;
        copy.head = head;
        copy.count = count;
        copy.pages = new Page[pages.length];
        for (int number = 0; number < pages.length && pages[number] != null; number++) {
            copy.pages[number] = new Page(pages[number].records.clone(), pages[number].sizes.clone());
        }
        return copy;
    }

    long firstPosition() {
        return first;
    }

    long endPosition() {
        return first + count;
    }

    Object read(long position) {
        requireWithin(position, endPosition() - 1);
        return recordAt(head + (int) (position - first));
    }

    int sizeBytes(long position) {
        requireWithin(position, endPosition() - 1);
        return sizeAt(head + (int) (position - first));
    }

    long sizeBytes() {
        return IntStream.range(head, head + count).mapToLong(this::sizeAt).sum();
    }

    void append(Object logRecord, int sizeBytes) {
        int index = head + count++;
        int number = index >> PAGE_BITS;
        Page page = number < pages.length && pages[number] != null ? pages[number] : addPage(number);
        if ((index & PAGE_MASK) == page.records.length) {
            page = new Page(Arrays.copyOf(page.records, PAGE_SIZE), Arrays.copyOf(page.sizes, PAGE_SIZE));
            pages[number] = page;
        }
        page.sizes[index & PAGE_MASK] = sizeBytes;
        page.records[index & PAGE_MASK] = logRecord;
    }

    /** Undoes {@link #truncate}. */
    void appendAll(Removed removed) {
        for (int i = 0; i < removed.records.length; i++) {
            append(removed.records[i], removed.sizes[i]);
        }
    }

    /** Removes and returns the suffix that starts at this position. */
    Removed truncate(long position) {
        requireWithin(position, endPosition());
        int kept = (int) (position - first);
        Removed removed = remove(head + kept, head + count);
        count = kept;
        return removed;
    }

    void removeLast() {
        clear(head + --count);
    }

    /** Removes and returns the records before this position. */
    Removed discardBefore(long position) {
        if (position <= first) {
            return NONE;
        }
        int discarded = (int) Math.min(count, position - first);
        Removed removed = remove(head, head + discarded);
        head += discarded;
        dropPagesBeforeHead();
        count -= discarded;
        first = position;
        return removed;
    }

    /** Undoes {@link #discardBefore}. */
    void restore(long oldFirst, Removed removed) {
        Removed later = truncate(first);
        first = oldFirst;
        appendAll(removed);
        appendAll(later);
    }

    private Removed remove(int from, int until) {
        Removed removed = new Removed(new Object[until - from], new int[until - from]);
        int index = from;
        while (index < until) {
            Page page = pages[index >> PAGE_BITS];
            int offset = index & PAGE_MASK;
            int length = Math.min(PAGE_SIZE - offset, until - index);
            System.arraycopy(page.records, offset, removed.records, index - from, length);
            System.arraycopy(page.sizes, offset, removed.sizes, index - from, length);
            Arrays.fill(page.records, offset, offset + length, null);
            index += length;
        }
        return removed;
    }

    private Object recordAt(int index) {
        return pages[index >> PAGE_BITS].records[index & PAGE_MASK];
    }

    private int sizeAt(int index) {
        return pages[index >> PAGE_BITS].sizes[index & PAGE_MASK];
    }

    private void clear(int index) {
        pages[index >> PAGE_BITS].records[index & PAGE_MASK] = null;
    }

    private Page addPage(int number) {
        int size = pages.length == 0 ? FIRST_PAGE_SIZE : PAGE_SIZE;
        if (number == pages.length) {
            pages = Arrays.copyOf(pages, Math.max(1, 2 * number));
        }
        pages[number] = new Page(new Object[size], new int[size]);
        return pages[number];
    }

    private void dropPagesBeforeHead() {
        int dropped = head >> PAGE_BITS;
        if (dropped > 0) {
            System.arraycopy(pages, dropped, pages, 0, pages.length - dropped);
            Arrays.fill(pages, pages.length - dropped, pages.length, null);
            head &= PAGE_MASK;
        }
    }

    private void requireWithin(long position, long last) {
        if (position < first || position > last) {
            throw new IndexOutOfBoundsException("position=" + position + " must be between " + first + " and " + last);
        }
    }
}
