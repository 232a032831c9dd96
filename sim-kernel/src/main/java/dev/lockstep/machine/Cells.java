package dev.lockstep.machine;

import java.util.Iterator;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The named cells of one disk. The cells are the entries of the hash table, which halves their memory: 1,000 PBFT
 * replicas write a million in a view change. The order of iteration depends only on the names and the operations.
 */
final class Cells implements Iterable<Cells.Cell> {

    private static final @Nullable Cell[] EMPTY = new Cell[0];

    /** The length is zero or a power of two. */
    private @Nullable Cell[] buckets = EMPTY;

    private int size;

    static final class Cell {
        final String name;

        @Nullable
        Object value;

        long sizeBytes;
        private @Nullable Cell next;

        Cell(String name) {
            this.name = name;
        }

        Cell copy() {
            Cell copy = new Cell(name);
            copy.value = value;
            copy.sizeBytes = sizeBytes;
            return copy;
        }
    }

    @Nullable
    Cell get(String name) {
        Cell cell = size == 0 ? null : buckets[bucket(name)];
        while (cell != null && !cell.name.equals(name)) {
            cell = cell.next;
        }
        return cell;
    }

    /** Adds a cell that is in no table, and whose name is not in this one. */
    void add(Cell cell) {
        if (size++ == buckets.length) {
            @Nullable Cell[] full = buckets;
            buckets = new Cell[Math.max(2, 2 * full.length)];
            for (Cell first : full) {
                for (Cell moved = first; moved != null; ) {
                    Cell next = moved.next;
                    link(moved);
                    moved = next;
                }
            }
        }
        link(cell);
    }

    /** Removes the cell with this name, which must exist. */
    void remove(String name) {
        int bucket = bucket(name);
        Cell cell = buckets[bucket];
        buckets[bucket] = null;
        while (cell != null) {
            Cell next = cell.next;
            if (cell.name.equals(name)) {
                cell.next = null;
                size--;
            } else {
                link(cell);
            }
            cell = next;
        }
    }

    void clear() {
        buckets = EMPTY;
        size = 0;
    }

    @Override
    public Iterator<Cell> iterator() {
        return new Iterator<>() {
            private int remaining = size;
            private int bucket;
            private @Nullable Cell upcoming;

            @Override
            public boolean hasNext() {
                return remaining > 0;
            }

            @Override
            public Cell next() {
                if (remaining == 0) {
                    throw new NoSuchElementException();
                }
                Cell cell = upcoming;
                while (cell == null) {
                    cell = buckets[bucket++];
                }
                upcoming = cell.next;
                remaining--;
                return cell;
            }
        };
    }

    private void link(Cell cell) {
        int bucket = bucket(cell.name);
        cell.next = buckets[bucket];
        buckets[bucket] = cell;
    }

    private int bucket(String name) {
        int hash = name.hashCode();
        return (hash ^ (hash >>> 16)) & (buckets.length - 1);
    }
}
