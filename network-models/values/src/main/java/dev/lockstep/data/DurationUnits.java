package dev.lockstep.data;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The units of durations and the names that they go by. */
final class DurationUnits {

    /** From the largest to the smallest, as they are written. */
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
     * The place of a unit among {@link #NAMES}, or -1. Words may have any case; letters may not, as {@code M} is no minute to
     * everybody.
     */
    static int indexOf(String name) {
        Integer index = BY_NAME.get(name.length() > 2 ? name.toLowerCase(Locale.ROOT) : name);
        return index == null ? -1 : index;
    }

    /** The units that somebody may mean who wrote one that there is not. */
    static List<String> meant(String name) {
        if (name.equals("M")) {
            return List.of("m", "ms");
        }
        String small = name.toLowerCase(Locale.ROOT);
        return NAMES.contains(small) ? List.of(small) : List.of();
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
        // the micro sign and the Greek letter, which look the same
        names.put("\u00b5s", NAMES.indexOf("us"));
        names.put("\u03bcs", NAMES.indexOf("us"));
        return names;
    }
}
