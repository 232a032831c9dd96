package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a sweep that is carried out by itself: of N shards, shard i has every N-th run from the i-th on, so that all of them
 * take about the same time.
 *
 * @param number from 1
 * @param count how many there are
 */
public record Shard(int number, int count) {

    /** All of a sweep. */
    public static final Shard WHOLE = new Shard(1, 1);

    private static final Pattern FORM = Pattern.compile("\\s*(\\d{1,6})\\s*/\\s*(\\d{1,6})\\s*");

    /**
     * Checks the numbers.
     *
     * @throws InvalidInputException if there is no such shard
     */
    public Shard {
        if (count < 1 || number < 1 || number > count) {
            throw new InvalidInputException(
                    "--shard " + number + "/" + count + " must be between 1/" + count + " and " + count + "/" + count);
        }
    }

    /**
     * Reads {@code 2/4}.
     *
     * @throws InvalidInputException if the text has another form, or there is no such shard
     */
    public static Shard parse(String text) {
        Matcher form = FORM.matcher(text);
        if (!form.matches()) {
            throw new InvalidInputException(
                    "--shard " + text + " must have the form i/N, such as 1/4 for the first of four");
        }
        return new Shard(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
    }

    /** The shard as {@link #parse} reads it. */
    public String text() {
        return number + "/" + count;
    }

    /** How many of so many runs it has. */
    @Internal
    public int share(int runs) {
        return Math.max(0, (runs - number) / count + (runs >= number ? 1 : 0));
    }

    /** The number in the whole sweep of a run of this shard. */
    @Internal
    public int inWhole(int run) {
        return number - 1 + run * count;
    }
}
