package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A size in bytes, written as {@code 64KiB}, {@code 1MB} or {@code 1500B}. A number without a unit means bytes. The
 * units are B; kB, MB and GB (powers of 1,000); and KiB, MiB and GiB (powers of 1,024).
 *
 * @param bytes the size; at least 0
 */
public record ByteSize(long bytes) {

    /** The accepted syntax, for error messages. */
    static final String ALLOWED = "must be a number of bytes with a unit B, kB, MB, GB, KiB, MiB or GiB, such as 64KiB";

    private static final UnitText TEXT = new UnitText(
            "bytes",
            ALLOWED,
            new String[] {"GiB", "MiB", "KiB", "GB", "MB", "kB", "B"},
            new long[] {1L << 30, 1L << 20, 1L << 10, 1_000_000_000L, 1_000_000L, 1_000L, 1L},
            Map.of("", 1L, "byte", 1L, "bytes", 1L),
            ByteSize::suggestions);

    public ByteSize {
        if (bytes < 0) {
            throw new IllegalArgumentException("bytes=" + bytes + " must be at least 0");
        }
    }

    /**
     * Parses a size.
     *
     * @throws IllegalArgumentException if the string is not a valid size
     */
    public static ByteSize parse(String text) {
        return new ByteSize(TEXT.parse(text));
    }

    /** Suggests corrections for an unknown unit. {@code KB}, for example, may mean 1,000 or 1,024 bytes. */
    private static List<String> suggestions(String unit) {
        String lowerCase = unit.toLowerCase(Locale.ROOT);
        for (String prefix : List.of("k", "m", "g")) {
            String binary = prefix.toUpperCase(Locale.ROOT) + "iB";
            if (lowerCase.equals(prefix + "ib")) {
                return List.of(binary);
            } else if (lowerCase.equals(prefix) || lowerCase.equals(prefix + "b")) {
                return List.of((prefix.equals("k") ? prefix : prefix.toUpperCase(Locale.ROOT)) + "B", binary);
            }
        }
        return lowerCase.equals("b") ? List.of("B") : List.of();
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static ByteSize of(Object value) {
        if (value instanceof Integer || value instanceof Long) {
            return new ByteSize(((Number) value).longValue());
        }
        return parse(String.valueOf(value));
    }

    /** Formats the size in the largest unit that gives an integer. */
    @Override
    @JsonValue
    public String toString() {
        return TEXT.format(bytes);
    }
}
