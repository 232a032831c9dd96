package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records that a key-value store contains at the start of a run. Record {@code n} has the key {@code "k" + n} and a
 * unique value. Records are computed on demand, so an instance takes constant space. Immutable.
 */
public final class InitialRecords {

    /** Records that a store contains without having built their objects. */
    @Internal
    public interface Unbuilt {
        InitialRecords records();

        void forEachNumber(IntConsumer action);
    }

    /** An empty store. */
    public static final InitialRecords NONE = new InitialRecords(0, 1, 0, 0);

    private static final int MAX_TEXT_LENGTH = ("r" + Integer.MAX_VALUE + ";").length();

    // the record numbers are first, first + step, ... below end
    private final int first;
    private final int step;
    private final int end;
    private final int valueBytes;

    private InitialRecords(int first, int step, int end, int valueBytes) {
        this.first = first;
        this.step = step;
        this.end = end;
        this.valueBytes = valueBytes;
    }

    /**
     * Returns the records numbered 0 to {@code count - 1}.
     *
     * @param valueBytes the size of each value; a value is never smaller than its text
     * @throws IllegalArgumentException if an argument is negative
     */
    public static InitialRecords of(int count, int valueBytes) {
        if (count < 0 || valueBytes < 0) {
            throw new IllegalArgumentException(
                    "count=" + count + " and valueBytes=" + valueBytes + " must be at least 0");
        }
        return count == 0 ? NONE : new InitialRecords(0, 1, count, valueBytes);
    }

    /** Returns the records of one group under round-robin assignment. */
    @Internal
    public InitialRecords ofGroup(int group, int groups) {
        return isEmpty() ? NONE : new InitialRecords(first + group * step, step * groups, end, valueBytes);
    }

    /** Returns whether there are no records. */
    public boolean isEmpty() {
        return first >= end;
    }

    /** Returns the number of records. */
    public int count() {
        return isEmpty() ? 0 : (end - first - 1) / step + 1;
    }

    /** Returns the record numbers in ascending order. */
    public IntStream numbers() {
        return IntStream.range(0, count()).map(i -> first + i * step);
    }

    /** Returns the key of the record with the given number. */
    public String key(int number) {
        return "k" + number;
    }

    /** Returns the {@link String#hashCode} of a record's key, without building the key. */
    @Internal
    public int keyHashCode(int number) {
        int hash = 0;
        int power = 1;
        int rest = number;
        do {
            hash += ('0' + rest % 10) * power;
            power *= 31;
            rest /= 10;
        } while (rest > 0);
        return hash + 'k' * power;
    }

    /** Returns the value of the record with the given number. */
    public Value value(int number) {
        String text = "r" + number + ";";
        return new Value(text, Math.max(text.length(), valueBytes));
    }

    /** Returns the initial value of a key, or null if it has none. */
    public @Nullable Value valueOf(String key) {
        int length = key.length();
        if (isEmpty() || length < 2 || key.charAt(0) != 'k' || (length > 2 && key.charAt(1) == '0')) {
            return null;
        }
        long number = 0;
        for (int i = 1; i < length; i++) {
            int digit = key.charAt(i) - '0';
            number = 10 * number + digit;
            if (digit < 0 || digit > 9 || number >= end) {
                return null;
            }
        }
        return number >= first && (number - first) % step == 0 ? value((int) number) : null;
    }

    /** Returns the number of the record that has this value, or -1. */
    @Internal
    public int numberOf(Value value) {
        String text = value.length() > MAX_TEXT_LENGTH ? "" : value.text();
        if (!text.startsWith("r") || !text.endsWith(";")) {
            return -1;
        }
        String digits = text.substring(1, text.length() - 1);
        return value.equals(valueOf("k" + digits)) ? Integer.parseInt(digits) : -1;
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof InitialRecords other
                && first == other.first
                && step == other.step
                && end == other.end
                && valueBytes == other.valueBytes;
    }

    @Override
    public int hashCode() {
        return ((first * 31 + step) * 31 + end) * 31 + valueBytes;
    }

    @Override
    public String toString() {
        return count() + " records of " + valueBytes + " bytes";
    }

    /** Returns the nominal size of each value. */
    @Internal
    public int valueBytes() {
        return valueBytes;
    }
}
