package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Locale;

/**
 * A column of a table, by its name. Upper and lower case, blanks, dashes and brackets make no difference: {@code At (s)} is
 * {@code at_s}.
 *
 * @param index where it is, from 0
 * @param name its name as the table has it
 * @param base its name in lower case, words joined by _, without its unit
 * @param unitNanos the unit of time that its name ends with; 0 if there is none
 */
@Internal
public record Column(int index, String name, String base, long unitNanos) {

    private static final List<Unit> UNITS = List.of(
            new Unit(1_000_000_000, List.of("s", "sec", "seconds")),
            new Unit(1_000_000, List.of("ms", "millis", "milliseconds")),
            new Unit(1_000, List.of("us", "\u00B5s", "\u03BCs", "micros", "microseconds")),
            new Unit(1, List.of("ns", "nanos", "nanoseconds")));

    /** The length of a unit of time in nanoseconds; 0 if there is none of this name. */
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

    /** The unit of time that its name ends with, in the plural; empty if there is none. */
    public String unit() {
        return unitName(unitNanos);
    }

    /** The name of a unit of time, in the plural; empty if there is none of this length. */
    public static String unitName(long unitNanos) {
        return UNITS.stream()
                .filter(unit -> unit.nanos == unitNanos)
                .map(unit -> unit.names.get(unit.names.size() - 1))
                .findFirst()
                .orElse("");
    }

    private record Unit(long nanos, List<String> names) {}
}
