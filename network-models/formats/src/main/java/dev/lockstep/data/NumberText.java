package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses common number formats: {@code 1000}, {@code 1_000}, {@code +5}, {@code .5}, {@code 1e3} and {@code 0x10}.
 * Ambiguous input such as {@code 1,5} or {@code 010} is rejected, and {@link #hint} suggests both readings.
 */
@Internal
public final class NumberText {

    /** The regular expression for a decimal number. */
    static final String DECIMAL =
            "[-+]?(?:\\d{1,400}(?:_\\d{1,400}){0,20}(?:\\.\\d{0,400})?|\\.\\d{1,400})(?:[eE][-+]?\\d{1,4})?";

    private static final Pattern FORM = Pattern.compile(DECIMAL);
    private static final Pattern RADIX = Pattern.compile("([-+]?)0([xo])([0-9a-fA-F]{1,16})");
    /** Matches numbers that YAML 1.1 and C interpret as octal. */
    private static final Pattern OCTAL = Pattern.compile("[-+]?0[0-7_]*[0-7]");

    private static final Pattern WITH_COMMA = Pattern.compile("([-+]?\\d[\\d.]{0,40},[\\d.,]{0,40})(.{0,40})");

    private NumberText() {}

    /** Parses a number, ignoring surrounding whitespace. Returns null if the string is not a number or is ambiguous. */
    public static @Nullable BigDecimal read(String text) {
        String digits = strip(text);
        if (isAmbiguousOctal(digits)) {
            return null;
        }
        if (FORM.matcher(digits).matches()) {
            return new BigDecimal(digits.replace("_", ""));
        }
        Matcher other = RADIX.matcher(digits);
        if (!other.matches()) {
            return null;
        }
        int radix = other.group(2).equals("x") ? 16 : 8;
        try {
            return new BigDecimal(new BigInteger(other.group(1) + other.group(3), radix));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Returns suggested spellings to append to an error message, such as {@code ; write 1.5 or 15}, or the empty string
     * if there are none.
     *
     * @param text the rejected number, with or without a unit
     */
    public static String hint(String text) {
        String stripped = strip(text);
        if (isAmbiguousOctal(stripped)) {
            String digits = stripped.replace("_", "");
            return suggest(new BigInteger(digits).toString(), new BigInteger(digits, 8).toString());
        }
        Matcher number = WITH_COMMA.matcher(stripped);
        if (!number.matches()) {
            return "";
        }
        String digits = number.group(1);
        String unit = number.group(2);
        int comma = digits.lastIndexOf(',');
        boolean hasPoint = digits.indexOf('.') >= 0;
        if (hasPoint || digits.indexOf(',') < comma) {
            char decimal = digits.lastIndexOf('.') > comma ? '.' : ',';
            String plain = hasPoint
                    ? digits.replace(decimal == '.' ? "," : ".", "").replace(',', '.')
                    : digits.replace(",", "");
            return suggest(plain + unit);
        }
        String asPoint = digits.replace(',', '.') + unit;
        return digits.matches("[-+]?0.*") ? suggest(asPoint) : suggest(asPoint, digits.replace(",", "") + unit);
    }

    /**
     * Strips surrounding whitespace, including the non-breaking spaces that text copied from web pages often contains.
     */
    public static String strip(String text) {
        int from = 0;
        int until = text.length();
        while (from < until && isBlank(text.charAt(from))) {
            from++;
        }
        while (until > from && isBlank(text.charAt(until - 1))) {
            until--;
        }
        return text.substring(from, until);
    }

    static boolean isBlank(char c) {
        return Character.isWhitespace(c) || Character.isSpaceChar(c);
    }

    /** Formats a hint that lists the distinct spellings. */
    static String suggest(String... spellings) {
        Set<String> different = new LinkedHashSet<>(java.util.List.of(spellings));
        return "; write " + String.join(" or ", different);
    }

    private static boolean isAmbiguousOctal(String digits) {
        if (!OCTAL.matcher(digits).matches()) {
            return false;
        }
        String plain = digits.replace("_", "");
        return !new BigInteger(plain).equals(new BigInteger(plain, 8));
    }
}
