package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Locale;

/**
 * A named column of a table. Names are matched ignoring case, spaces, dashes and brackets, so {@code At (s)} matches
 * {@code at_s}.
 *
 * @param index the zero-based position
 * @param name the name as written in the header
 * @param base the name in lower snake case, without its unit suffix
 * @param unitNanos the length of the time unit in the name's suffix; 0 if there is none
 */
@Internal
public record Column(int index, String name, String base, long unitNanos) {

    private static final List<Unit> UNITS = List.of(
            new Unit(1_000_000_000, List.of("s", "sec", "seconds")),
            new Unit(1_000_000, List.of("ms", "millis", "milliseconds")),
            new Unit(1_000, List.of("us", "\u00B5s", "\u03BCs", "micros", "microseconds")),
            new Unit(1, List.of("ns", "nanos", "nanoseconds")));

    /** Returns the length of the named time unit in nanoseconds, or 0 if the name is unknown. */
    public static long nanosOf(String unit) {
        for (Unit known : UNITS) {
            if (known.names.contains(unit)) {
                return known.nanos;
            }
        }
        return 0;
    }

    static Column of(int index, String name) {
        String plain = name.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]+", "_")
                .replaceAll("^_|_$", "");
        int last = plain.lastIndexOf('_');
        long unit = last > 0 ? nanosOf(plain.substring(last + 1)) : 0;
        return new Column(index, name, unit == 0 ? plain : plain.substring(0, last), unit);
    }

    /** Returns the plural name of the column's time unit, or the empty string if it has none. */
    public String unit() {
        return unitName(unitNanos);
    }

    /** Returns the plural name of the time unit with the given length, or the empty string if there is none. */
    public static String unitName(long unitNanos) {
        return UNITS.stream()
                .filter(unit -> unit.nanos == unitNanos)
                .map(unit -> unit.names.getLast())
                .findFirst()
                .orElse("");
    }

    private record Unit(long nanos, List<String> names) {}
}
