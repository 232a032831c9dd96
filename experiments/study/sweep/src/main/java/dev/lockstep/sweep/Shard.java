package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An independently executable part of a sweep. Shard i of N has every Nth run, starting with the ith, so all shards
 * take about the same time.
 *
 * @param number the one-based shard number
 * @param count the total number of shards
 */
public record Shard(int number, int count) {

    /** The single shard that covers a whole sweep. */
    public static final Shard WHOLE = new Shard(1, 1);

    private static final Pattern FORM = Pattern.compile("\\s*(\\d{1,6})\\s*/\\s*(\\d{1,6})\\s*");

    /**
     * Validates the shard number.
     *
     * @throws InvalidInputException unless {@code 1 <= number <= count}
     */
    public Shard {
        if (count < 1 || number < 1 || number > count) {
            throw new InvalidInputException(
                    "--shard " + number + "/" + count + " must be between 1/" + count + " and " + count + "/" + count);
        }
    }

    /**
     * Parses a shard such as {@code 2/4}.
     *
     * @throws InvalidInputException if the text is malformed or the number is out of range
     */
    public static Shard parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new InvalidInputException(
                    "--shard " + text + " must have the form i/N, such as 1/4 for the first of four");
        }
        return new Shard(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
    }

    /** Returns the shard in the syntax of {@link #parse}. */
    public String text() {
        return number + "/" + count;
    }

    /** Returns how many of a sweep's {@code runs} belong to this shard. */
    @Internal
    public int runCount(int runs) {
        return Math.max(0, (runs - number) / count + (runs >= number ? 1 : 0));
    }

    /** Converts a run index within this shard to its index in the whole sweep. */
    @Internal
    public int unshardedIndex(int run) {
        return number - 1 + run * count;
    }
}
