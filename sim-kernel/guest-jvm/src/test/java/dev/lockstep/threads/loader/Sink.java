package dev.lockstep.threads.loader;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** What JDK code can reach outside the simulation. A set of sinks is a bit mask. */
enum Sink {
    CLOCK,
    RANDOM,
    HASH,
    FILES,
    NETWORK,
    THREADS,
    /** The environment, and the system properties that describe the machine. */
    PROPERTIES,
    LOCALE,
    ZONE,
    CHARSET,
    /** The standard streams. */
    CONSOLE,
    /** A static field that is set or counted up outside its initializer. */
    STATICS,
    NATIVE;

    static final int ALL = (1 << values().length) - 1;

    int bit() {
        return 1 << ordinal();
    }

    static int parse(String word) {
        return switch (word) {
            case "all" -> ALL;
            case "none" -> 0;
            default -> valueOf(word.toUpperCase(Locale.ROOT)).bit();
        };
    }

    static List<Sink> in(int mask) {
        return Arrays.stream(values()).filter(sink -> (mask & sink.bit()) != 0).toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
