package dev.lockstep.gossip.antientropy;

/**
 * Packs the start of a key into a number, so that most comparisons read no string. Different prefixes are ordered as their
 * keys are. The lowest bit is set if the prefix is not the whole key.
 */
final class KeyPrefix {

    private static final int LENGTH = 8;
    private static final int CHARACTER_BITS = 7;
    private static final int MAX_CHARACTER = (1 << CHARACTER_BITS) - 1;
    private static final long TRUNCATED = 1;

    private KeyPrefix() {}

    static long of(String key) {
        long prefix = 0;
        for (int i = 0; i < Math.min(LENGTH, key.length()); i++) {
            long character = Math.min(MAX_CHARACTER, key.charAt(i));
            prefix |= character << (CHARACTER_BITS * (LENGTH - i));
            // these two also stand for the end of the key and for all higher characters
            if (character == 0 || character == MAX_CHARACTER) {
                return prefix | TRUNCATED;
            }
        }
        return key.length() > LENGTH ? prefix | TRUNCATED : prefix;
    }

    static boolean isWholeKey(long prefix) {
        return (prefix & TRUNCATED) == 0;
    }

    /** Orders two keys as {@link String#compareTo} does. */
    static int compare(String key, long prefix, String otherKey, long otherPrefix) {
        return prefix != otherPrefix || isWholeKey(prefix)
                ? Long.compare(prefix, otherPrefix)
                : key.compareTo(otherKey);
    }
}
