package dev.lockstep.coverage;

import com.google.common.base.Preconditions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.BitSet;
import java.util.stream.Stream;
import java.util.zip.DeflaterInputStream;
import java.util.zip.InflaterInputStream;

/**
 * A mutable set of the pairs or the triples of small numbers. A tuple is an ascending array, and its bit is its rank in the
 * combinatorial number system: C(c, 3) + C(b, 2) + a.
 */
public final class TupleSet {

    private final int strength;
    private final BitSet bits;

    private TupleSet(int strength, BitSet bits) {
        this.strength = strength;
        this.bits = bits;
    }

    /** Returns an empty set of pairs (2) or triples (3). */
    public static TupleSet empty(int strength) {
        return new TupleSet(strength, new BitSet());
    }

    public TupleSet copy() {
        return new TupleSet(strength, (BitSet) bits.clone());
    }

    public int size() {
        return bits.cardinality();
    }

    public boolean isEmpty() {
        return bits.isEmpty();
    }

    public void add(int a, int b) {
        bits.set(choose(b, 2) + a);
    }

    public void add(int a, int b, int c) {
        bits.set(choose(c, 3) + choose(b, 2) + a);
    }

    public void retainAll(TupleSet other) {
        bits.and(other.bits);
    }

    /** Returns how many of the tuples consist of these numbers, which are in ascending order. */
    public int countWithin(int[] row) {
        return visit(row, false);
    }

    /** Removes the tuples that consist of these numbers, which are in ascending order. */
    public void removeWithin(int[] row) {
        visit(row, true);
    }

    private int visit(int[] row, boolean removes) {
        if (strength == 2) {
            return visitPairs(row, row.length, 0, removes);
        }
        int count = 0;
        for (int c = 2; c < row.length; c++) {
            count += visitPairs(row, c, choose(row[c], 3), removes);
        }
        return count;
    }

    private int visitPairs(int[] row, int length, int offset, boolean removes) {
        int count = 0;
        for (int b = 1; b < length; b++) {
            int first = offset + choose(row[b], 2);
            for (int a = 0; a < b; a++) {
                if (bits.get(first + row[a])) {
                    count++;
                    bits.set(first + row[a], !removes);
                }
            }
        }
        return count;
    }

    /** Returns the tuple that a number in [0, 1) selects. The set must not be empty. */
    public int[] pick(double unit) {
        return tuple(bits.nextSetBit((int) (unit * bits.length())));
    }

    Stream<int[]> stream() {
        return bits.stream().mapToObj(this::tuple);
    }

    private int[] tuple(int rank) {
        int[] tuple = new int[strength];
        int left = rank;
        for (int k = strength; k > 0; k--) {
            while (choose(tuple[k - 1] + 1, k) <= left) {
                tuple[k - 1]++;
            }
            left -= choose(tuple[k - 1], k);
        }
        return tuple;
    }

    private static int choose(int n, int k) {
        return k == 1 ? n : k == 2 ? n * (n - 1) / 2 : n * (n - 1) * (n - 2) / 6;
    }

    /** Returns the bits in little-endian order, compressed with zlib, in Base64. */
    String encode() {
        try (InputStream in = new DeflaterInputStream(new ByteArrayInputStream(bits.toByteArray()))) {
            return Base64.getEncoder().encodeToString(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reverses {@link #encode} for tuples of the numbers below {@code bound}.
     *
     * @throws IllegalArgumentException if the text is not such a set
     */
    static TupleSet decode(int strength, int bound, String text) {
        try (InputStream in = new InflaterInputStream(
                new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            BitSet bits = BitSet.valueOf(in.readNBytes(choose(bound, strength) / Byte.SIZE + 2));
            Preconditions.checkArgument(bits.length() <= choose(bound, strength), "it names unknown values");
            return new TupleSet(strength, bits);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the set of untried combinations is corrupted: " + e.getMessage(), e);
        }
    }
}
