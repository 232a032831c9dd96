package dev.lockstep.bft;

import dev.lockstep.node.Message;
import java.util.HexFormat;

/**
 * The identity of a block or another value. It counts as the 32 bytes of a SHA-256 hash, and prints as six hexadecimal digits.
 *
 * @param hash the {@link Message#contentHash} of the value
 */
public record Digest(long hash) implements Message, Comparable<Digest> {

    private static final int SIZE_BYTES = 32;
    private static final int PRINTED_DIGITS = 6;

    /** Returns the digest of a value. */
    public static Digest of(Message value) {
        return new Digest(value.contentHash());
    }

    @Override
    public int sizeBytes() {
        return SIZE_BYTES;
    }

    @Override
    public long contentHash() {
        return hash;
    }

    @Override
    public int compareTo(Digest other) {
        return Long.compare(hash, other.hash);
    }

    @Override
    public String toString() {
        return "#" + HexFormat.of().toHexDigits(hash, PRINTED_DIGITS);
    }
}
