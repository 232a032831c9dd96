package dev.lockstep.data;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A data rate, written as {@code 1Gbps} or {@code 100Mbps}. The units are bps, kbps, Mbps and Gbps, in powers of 1,000.
 *
 * @param bitsPerSecond the rate; at least 1
 */
public record BitRate(long bitsPerSecond) {

    private static final long BITS_PER_BYTE = 8;
    private static final Pattern TC_BYTES = Pattern.compile("([\\d.]+)\\s*([mg])bps");

    /** The accepted syntax, for error messages. */
    static final String ALLOWED = "must be a rate with a unit bps, kbps, Mbps or Gbps, such as 1Gbps";

    private static final UnitText TEXT = new UnitText(
            "rate",
            ALLOWED,
            new String[] {"Gbps", "Mbps", "kbps", "bps"},
            new long[] {1_000_000_000L, 1_000_000L, 1_000L, 1L},
            aliases(),
            BitRate::suggestions);

    public BitRate {
        if (bitsPerSecond < 1) {
            throw new IllegalArgumentException("rate=" + bitsPerSecond + "bps must be at least 1bps");
        }
    }

    /**
     * Parses a rate.
     *
     * @throws IllegalArgumentException if the string is not a valid rate
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static BitRate parse(String text) {
        try {
            return new BitRate(TEXT.parse(text));
        } catch (IllegalArgumentException e) {
            Matcher tc = TC_BYTES.matcher(text.strip());
            if (!tc.matches()) {
                throw e;
            }
            throw new IllegalArgumentException(
                    e.getMessage() + " (in tc, " + tc.group(2) + "bps means "
                            + (tc.group(2).equals("m") ? "mega" : "giga") + "bytes per second: for that, write "
                            + tc.group(1) + tc.group(2).toUpperCase(Locale.ROOT) + "B/s)",
                    e);
        }
    }

    /** Returns the unit aliases: {@code Mbit/s} and {@code Mb/s} for bits, {@code MB/s} and {@code MiB/s} for bytes. */
    private static Map<String, Long> aliases() {
        Map<String, Long> aliases = new LinkedHashMap<>();
        String[] prefixes = {"", "k", "M", "G"};
        long factor = 1;
        for (int i = 0; i < prefixes.length; i++) {
            aliases.put(prefixes[i] + "bit/s", factor);
            aliases.put(prefixes[i] + "b/s", factor);
            aliases.put(prefixes[i] + "B/s", BITS_PER_BYTE * factor);
            if (i > 0) {
                aliases.put(prefixes[i].toUpperCase(Locale.ROOT) + "iB/s", BITS_PER_BYTE << (10 * i));
            }
            factor *= 1_000;
        }
        return aliases;
    }

    /** Suggests corrections for an unknown unit. The {@code B} in {@code MBps}, for example, may mean bytes or bits. */
    private static List<String> suggestions(String unit) {
        if (unit.isEmpty()) {
            return List.of("bps");
        }
        String lowerCase = unit.toLowerCase(Locale.ROOT);
        for (String prefix : List.of("", "k", "M", "G")) {
            String start = prefix.toLowerCase(Locale.ROOT);
            boolean isBare = !start.isEmpty() && (lowerCase.equals(start) || lowerCase.equals(start + "b"));
            if (isBare || lowerCase.equals(start + "bps") || lowerCase.equals(start + "b/s")) {
                boolean mayBeBytes = isBare || unit.indexOf('B') >= 0;
                return mayBeBytes ? List.of(prefix + "bps", prefix + "B/s") : List.of(prefix + "bps");
            } else if (lowerCase.equals(start + "bit/s")
                    || lowerCase.equals(start + "bits/s")
                    || lowerCase.equals(start + "bit")) {
                return List.of(prefix + "bps");
            }
        }
        return List.of();
    }

    /** Formats the rate in the largest unit that gives an integer. */
    @Override
    @JsonValue
    public String toString() {
        return TEXT.format(bitsPerSecond);
    }
}
