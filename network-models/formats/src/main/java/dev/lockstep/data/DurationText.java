package dev.lockstep.data;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats human-readable durations, such as {@code 250us}, {@code 1.5ms}, {@code 10s}, {@code 2m30s},
 * {@code 1h} and {@code 0s}. The units are ns, us, ms, s, m, h and d. The canonical form uses integers where that is
 * concise, and parses back to the same duration.
 */
public final class DurationText {

    /** The accepted syntax, for error messages. */
    static final String ALLOWED =
            "must be a duration with units ns, us, ms, s, m, h or d," + " such as 250us, 1.5ms or 2m30s";

    /** Matches a number and its unit, with surrounding whitespace. */
    private static final Pattern PART = Pattern.compile(
            "[\\s\\p{Z}]{0,9}(\\d[\\d_]{0,24}(?:\\.\\d{0,9})?|\\.\\d{1,9})[\\s\\p{Z}]{0,9}(\\p{L}{1,20})[\\s\\p{Z}]{0,9}");

    private static final Pattern CLOCK = Pattern.compile("(\\d{1,3}):(\\d{2})");
    /** Matches the output of {@link Duration#toString}. */
    private static final Pattern ISO = Pattern.compile("\\bPT(-?\\d+H)?(-?\\d+M)?(-?\\d+(\\.\\d+)?S)?");

    private static final long[] UNIT_NANOS = {
        86_400_000_000_000L, 3_600_000_000_000L, 60_000_000_000L, 1_000_000_000L, 1_000_000L, 1_000L, 1L
    };
    private static final int SECONDS = 3;

    private DurationText() {}

    /**
     * Parses a duration. A leading minus sign negates it. Larger units must come first, and only the last part may have
     * a fraction. Whitespace around numbers and units is allowed, as are unit names ({@code 10 seconds}) and ISO 8601
     * ({@code PT10S}).
     *
     * @throws IllegalArgumentException if the string is not a duration, is finer than a nanosecond, or exceeds 292
     *     years
     */
    public static Duration parse(String text) {
        return Duration.ofNanos(parseNanos(text));
    }

    /** Like {@link #parse}, but returns nanoseconds. */
    public static long parseNanos(String text) {
        String stripped = NumberText.strip(text);
        if (stripped.regionMatches(true, 0, "P", 0, 1)) {
            return isoNanos(text, stripped);
        }
        boolean isNegative = stripped.startsWith("-");
        String body = isNegative || stripped.startsWith("+") ? stripped.substring(1) : stripped;
        if (isZero(body)) {
            return 0;
        }
        BigDecimal nanos = sum(text, body);
        try {
            long whole = nanos.longValueExact();
            return isNegative ? -whole : whole;
        } catch (ArithmeticException e) {
            throw invalid(text, "must be an integer number of nanoseconds, at most 292 years");
        }
    }

    /** Returns the sum of all parts, in nanoseconds. */
    private static BigDecimal sum(String text, String body) {
        Matcher part = PART.matcher(body);
        BigDecimal nanos = BigDecimal.ZERO;
        int position = 0;
        int lastUnit = -1;
        boolean fraction = false;
        while (position < body.length()) {
            if (!part.find(position) || part.start() != position || fraction) {
                throw invalid(text, ALLOWED + hint(text, body));
            }
            int unit = DurationUnits.indexOf(part.group(2));
            if (unit < 0) {
                throw invalid(text, ALLOWED + hint(text, body));
            }
            if (unit <= lastUnit) {
                throw invalid(text, "must name larger units first, each once");
            }
            lastUnit = unit;
            String number = part.group(1).replace("_", "");
            fraction = number.indexOf('.') >= 0;
            nanos = nanos.add(new BigDecimal(number).multiply(BigDecimal.valueOf(UNIT_NANOS[unit])));
            position = part.end();
        }
        if (lastUnit < 0) {
            throw invalid(text, ALLOWED);
        }
        return nanos;
    }

    /** Returns whether {@code body} is a bare zero, which needs no unit. */
    private static boolean isZero(String body) {
        BigDecimal number = NumberText.read(body);
        return number != null && number.signum() == 0;
    }

    private static long isoNanos(String text, String iso) {
        try {
            return Duration.parse(iso).toNanos();
        } catch (DateTimeParseException | ArithmeticException e) {
            throw invalid(text, ALLOWED);
        }
    }

    /** Returns suggested spellings to append to an error message. */
    private static String hint(String text, String body) {
        String sign = NumberText.strip(text).startsWith("-") ? "-" : "";
        Matcher clock = CLOCK.matcher(body);
        if (clock.matches()) {
            String first = clock.group(1);
            String second = clock.group(2);
            return NumberText.suggest(sign + first + "m" + second + "s", sign + first + "h" + second + "m");
        }
        if (NumberText.read(body) != null) {
            return NumberText.suggest(sign + body + "s", sign + body + "ms");
        }
        Matcher only = PART.matcher(body);
        if (only.matches()) {
            String[] spellings = DurationUnits.suggestions(only.group(2)).stream()
                    .map(unit -> sign + only.group(1) + unit)
                    .toArray(String[]::new);
            return spellings.length == 0 ? "" : NumberText.suggest(spellings);
        }
        return NumberText.hint(text);
    }

    /** Formats a duration in its canonical form. */
    public static String format(Duration duration) {
        return formatNanos(duration.toNanos());
    }

    /** Formats a number of nanoseconds as a canonical duration. */
    public static String formatNanos(long nanos) {
        if (nanos == 0) {
            return "0s";
        }
        if (nanos == Long.MIN_VALUE) {
            throw new IllegalArgumentException("nanos=" + nanos + " must be above Long.MIN_VALUE");
        }
        StringBuilder text = new StringBuilder(nanos < 0 ? "-" : "");
        long rest = Math.abs(nanos);
        for (int unit = 0; unit < SECONDS; unit++) {
            if (rest >= UNIT_NANOS[unit]) {
                text.append(rest / UNIT_NANOS[unit]).append(DurationUnits.NAMES.get(unit));
                rest %= UNIT_NANOS[unit];
            }
        }
        if (rest > 0) {
            int unit = SECONDS;
            while (rest < UNIT_NANOS[unit]) {
                unit++;
            }
            text.append(decimal(rest, UNIT_NANOS[unit])).append(DurationUnits.NAMES.get(unit));
        }
        return text.toString();
    }

    /**
     * Replaces the output of {@link Duration#toString} in a message with the canonical form, such as {@code 2s} for
     * {@code PT2S}.
     */
    public static String readable(String message) {
        return ISO.matcher(message).replaceAll(found -> readableOrSame(found.group()));
    }

    private static String readableOrSame(String iso) {
        try {
            return format(Duration.parse(iso));
        } catch (DateTimeParseException | ArithmeticException e) {
            return iso;
        }
    }

    /** Divides exactly by a power of ten. */
    private static String decimal(long amount, long unit) {
        StringBuilder text = new StringBuilder().append(amount / unit).append(amount % unit == 0 ? "" : ".");
        for (long rest = amount % unit; rest > 0; rest = 10 * rest % unit) {
            text.append(10 * rest / unit);
        }
        return text.toString();
    }

    private static IllegalArgumentException invalid(String text, String rule) {
        return new IllegalArgumentException("duration=" + text + " " + rule);
    }
}
