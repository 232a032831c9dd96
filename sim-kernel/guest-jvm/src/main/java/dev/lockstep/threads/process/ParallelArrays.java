package dev.lockstep.threads.process;

import dev.lockstep.threads.substitution.Replaces;
import java.util.Arrays;
import java.util.function.BinaryOperator;
import java.util.function.DoubleBinaryOperator;
import java.util.function.IntBinaryOperator;
import java.util.function.LongBinaryOperator;

/** Computes prefixes on the calling thread, instead of in the JDK's pool of real threads. */
public final class ParallelArrays {
    private ParallelArrays() {}

    @Replaces(Arrays.class)
    public static <T> void parallelPrefix(T[] array, BinaryOperator<T> operator) {
        parallelPrefix(array, 0, array.length, operator);
    }

    @Replaces(Arrays.class)
    public static <T> void parallelPrefix(T[] array, int from, int to, BinaryOperator<T> operator) {
        requireRange(from, to, array.length);
        for (int i = from + 1; i < to; i++) {
            array[i] = operator.apply(array[i - 1], array[i]);
        }
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(int[] array, IntBinaryOperator operator) {
        parallelPrefix(array, 0, array.length, operator);
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(int[] array, int from, int to, IntBinaryOperator operator) {
        requireRange(from, to, array.length);
        for (int i = from + 1; i < to; i++) {
            array[i] = operator.applyAsInt(array[i - 1], array[i]);
        }
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(long[] array, LongBinaryOperator operator) {
        parallelPrefix(array, 0, array.length, operator);
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(long[] array, int from, int to, LongBinaryOperator operator) {
        requireRange(from, to, array.length);
        for (int i = from + 1; i < to; i++) {
            array[i] = operator.applyAsLong(array[i - 1], array[i]);
        }
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(double[] array, DoubleBinaryOperator operator) {
        parallelPrefix(array, 0, array.length, operator);
    }

    @Replaces(Arrays.class)
    public static void parallelPrefix(double[] array, int from, int to, DoubleBinaryOperator operator) {
        requireRange(from, to, array.length);
        for (int i = from + 1; i < to; i++) {
            array[i] = operator.applyAsDouble(array[i - 1], array[i]);
        }
    }

    private static void requireRange(int from, int to, int length) {
        if (from > to) {
            throw new IllegalArgumentException("fromIndex(" + from + ") > toIndex(" + to + ")");
        }
        if (from < 0 || to > length) {
            throw new ArrayIndexOutOfBoundsException(from < 0 ? from : to);
        }
    }
}
