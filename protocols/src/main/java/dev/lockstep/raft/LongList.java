package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A sparse array of longs. Pages are allocated on first write, and can be discarded from the front. Unset and discarded
 * positions read as 0.
 *
 * <p>Lists with the same {@link PagePool} share equal pages, and copy a shared page before they change it.
 */
@SuppressWarnings("ReferenceEquality")
@Internal
public final class LongList {

    /** Pages are small, because a thousand clusters have tens of thousands of lists with at least one page each. */
    private static final int PAGE_BITS = 7;

    private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;
    private static final int MIN_FIRST_VALUES = 4;
    private static final long[] UNWRITTEN = {};

    /** The position in a page, after its values, that is 1 if the page is immutable. */
    private static final int IS_SHARED = PAGE_MASK + 1;

    private final @Nullable PagePool pool;
    private long[][] pages = new long[0][];
    private long firstPage;

    // The most recently written page, which serves nearly all reads and writes. It is never shared.
    private long[] current = UNWRITTEN;
    private long currentPage = Long.MIN_VALUE;

    /**
     * The start of the first page, until a later page is written. It grows by doubling, because the lists of an idle
     * group have only a few values.
     */
    private long[] firstValues = UNWRITTEN;

    /** The pages that some lists have recently completed. All of those lists must be used by one thread at a time. */
    public static final class PagePool {
        private static final int SLOTS = 64;

        private long[][] recent = new long[0][];

        /** Returns an immutable page with the same values, which is the given page if no other is known. */
        private long[] share(long[] page) {
            page[IS_SHARED] = 1;
            if (recent.length == 0) {
                recent = new long[SLOTS][];
            }
            int slot = (int) Mix.mix(page[0], page[PAGE_MASK]) & (SLOTS - 1);
            if (!Arrays.equals(recent[slot], page)) {
                recent[slot] = page;
            }
            return recent[slot];
        }
    }

    /** Creates a list that shares no pages. */
    public LongList() {
        pool = null;
    }

    public LongList(PagePool pool) {
        this.pool = pool;
    }

    public long get(long position) {
        return position >> PAGE_BITS == currentPage ? current[(int) position & PAGE_MASK] : getSlow(position);
    }

    private long getSlow(long position) {
        if (position >= 0 && position < firstValues.length) {
            return firstValues[(int) position];
        }
        long page = (position >> PAGE_BITS) - firstPage;
        return page >= 0 && page < pages.length && pages[(int) page] != UNWRITTEN
                ? pages[(int) page][(int) position & PAGE_MASK]
                : 0;
    }

    /** Sets the value at a position. Writes to discarded pages are ignored. */
    public void set(long position, long value) {
        if (position >> PAGE_BITS == currentPage) {
            current[(int) position & PAGE_MASK] = value;
        } else {
            setSlow(position, value);
        }
    }

    private void setSlow(long position, long value) {
        int page = Math.toIntExact((position >> PAGE_BITS) - firstPage);
        if (page < 0) {
            return;
        }
        if (firstPage == 0 && pages.length == 0) {
            if (page == 0) {
                setFirst((int) position, value);
                return;
            }
            completeFirstPage();
        }
        if (page >= pages.length) {
            int old = pages.length;
            pages = Arrays.copyOf(pages, Math.max(page + 1, old * 2));
            Arrays.fill(pages, old, pages.length, UNWRITTEN);
        }
        long[] spare = position >> PAGE_BITS > currentPage ? shareCurrent() : null;
        if (pages[page] == UNWRITTEN) {
            pages[page] = spare == null ? new long[IS_SHARED + 1] : spare;
        } else if (pages[page][IS_SHARED] == 1) {
            pages[page] = pages[page].clone();
            pages[page][IS_SHARED] = 0;
        }
        current = pages[page];
        currentPage = position >> PAGE_BITS;
        current[(int) position & PAGE_MASK] = value;
    }

    private void setFirst(int position, long value) {
        if (position >= firstValues.length) {
            firstValues = Arrays.copyOf(firstValues, Math.max(MIN_FIRST_VALUES, 2 * Integer.highestOneBit(position)));
        }
        firstValues[position] = value;
    }

    private void completeFirstPage() {
        if (firstValues != UNWRITTEN) {
            current = Arrays.copyOf(firstValues, IS_SHARED + 1);
            currentPage = 0;
            pages = new long[][] {current};
            firstValues = UNWRITTEN;
        }
    }

    /** Shares the current page. If an equal page replaces it, returns it emptied for reuse. */
    private long @Nullable [] shareCurrent() {
        if (pool == null || current == UNWRITTEN) {
            return null;
        }
        long[] shared = pool.share(current);
        if (shared == current) {
            return null;
        }
        pages[(int) (currentPage - firstPage)] = shared;
        Arrays.fill(current, 0);
        return current;
    }

    /** Discards the pages that lie entirely before a position. */
    public void discardBefore(long position) {
        long discarded = (position >> PAGE_BITS) - firstPage;
        if (discarded > 0) {
            pages = discarded < pages.length ? Arrays.copyOfRange(pages, (int) discarded, pages.length) : new long[0][];
            firstPage += discarded;
            firstValues = UNWRITTEN;
            current = UNWRITTEN;
            currentPage = Long.MIN_VALUE;
        }
    }
}
