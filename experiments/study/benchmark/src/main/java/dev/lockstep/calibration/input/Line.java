package dev.lockstep.calibration.input;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of a transcript. Errors do not quote it, because a command may contain a password.
 *
 * @param source its position, as {@code file:line}
 */
record Line(String source, String text) {

    private static final Pattern TERMINAL_CODES =
            Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]|\\e][^\\a\\e]*\\a|[\\r\\u200B]");
    private static final double MAX_NUMBER = 1e15;

    /** Splits text, without terminal codes, leading {@code >} and repeated spaces. A progress bar's carriage return starts no line. */
    static List<Line> split(String name, String text) {
        List<Line> lines = new ArrayList<>();
        for (String line : text.split(text.strip().contains("\n") ? "\n" : "\r", -1)) {
            String plain = TERMINAL_CODES.matcher(line).replaceAll("").replaceAll("\\h+", " ");
            lines.add(new Line(
                    name + ":" + (lines.size() + 1),
                    plain.replaceFirst("^[> ]+", "").strip()));
        }
        return lines;
    }

    boolean has(Pattern pattern) {
        return pattern.matcher(text).find();
    }

    double number(String name, String value) {
        BigDecimal number = NumberText.read(value);
        if (number == null || number.signum() < 0 || number.doubleValue() > MAX_NUMBER) {
            throw invalid(name + "=" + value + " must be a number from 0 to 1e15" + NumberText.hint(value));
        }
        return number.doubleValue();
    }

    int integer(String name, String value) {
        double number = number(name, value);
        if (number != (int) number) {
            throw invalid(name + "=" + value + " must be an integer below 2^31");
        }
        return (int) number;
    }

    Duration duration(String name, String value, String unit) {
        double number = number(name, value);
        try {
            return Duration.ofNanos(Math.round(number * DurationText.parseNanos("1" + unit)));
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(
                    source + ": " + name + "=" + value + unit + " must be in s, ms, us or ns", e);
        }
    }

    InvalidInputException invalid(String message) {
        return new InvalidInputException(source + ": " + message);
    }
}
