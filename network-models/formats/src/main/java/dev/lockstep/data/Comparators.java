package dev.lockstep.data;

import dev.lockstep.node.Internal;

/** Methods that the class of this name lacks in the oldest supported Guava. */
@Internal
public final class Comparators {

    private Comparators() {}

    /** Returns the lesser value, or the first if they are equal. */
    public static <T extends Comparable<? super T>> T min(T first, T second) {
        return first.compareTo(second) <= 0 ? first : second;
    }

    /** Returns the greater value, or the first if they are equal. */
    public static <T extends Comparable<? super T>> T max(T first, T second) {
        return first.compareTo(second) >= 0 ? first : second;
    }
}
