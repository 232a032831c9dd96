package dev.lockstep.data;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The duration units and their aliases. */
final class DurationUnits {

    /** The canonical symbols, from largest to smallest. */
    static final List<String> NAMES = List.of("d", "h", "m", "s", "ms", "us", "ns");

    private static final List<List<String>> WORDS = List.of(
            List.of("day"),
            List.of("hour", "hr"),
            List.of("minute", "min"),
            List.of("second", "sec"),
            List.of("millisecond", "milli", "msec"),
            List.of("microsecond", "micro", "usec"),
            List.of("nanosecond", "nano", "nsec"));

    private static final Map<String, Integer> BY_NAME = byName();

    private DurationUnits() {}

    /**
     * Returns the index of a unit in {@link #NAMES}, or -1. Words are case-insensitive. Symbols are not, because
     * {@code M} is ambiguous.
     */
    static int indexOf(String name) {
        Integer index = BY_NAME.get(name.length() > 2 ? name.toLowerCase(Locale.ROOT) : name);
        return index == null ? -1 : index;
    }

    /** Suggests corrections for an unknown unit. */
    static List<String> suggestions(String name) {
        if (name.equals("M")) {
            return List.of("m", "ms");
        }
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return NAMES.contains(lowerCase) ? List.of(lowerCase) : List.of();
    }

    private static Map<String, Integer> byName() {
        Map<String, Integer> names = new LinkedHashMap<>();
        for (int unit = 0; unit < NAMES.size(); unit++) {
            names.put(NAMES.get(unit), unit);
            for (String word : WORDS.get(unit)) {
                names.put(word, unit);
                names.put(word + "s", unit);
            }
        }
        // The micro sign and the Greek letter mu look identical.
        names.put("\u00b5s", NAMES.indexOf("us"));
        names.put("\u03bcs", NAMES.indexOf("us"));
        return names;
    }
}
