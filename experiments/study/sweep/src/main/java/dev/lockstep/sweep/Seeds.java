package dev.lockstep.sweep;

import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An ordered list of distinct seeds, written as a count such as {@code 50}, or as single seeds and ranges such as {@code 1,5,9..12}. */
public final class Seeds {

    private static final Pattern RANGE = Pattern.compile("(-?\\d+)(?:\\.\\.(-?\\d+))?");
    private static final String FORM =
            " must be a count such as 50, a range such as 1..50, or a list such as 1,5,9..12";
    private static final BigInteger MAX_SEEDS = BigInteger.valueOf(SweepPlan.MOST_RUNS);

    /** A lower bound on the memory per run: a few boxed metrics in a map. */
    private static final int MIN_BYTES_PER_RUN = 200;

    /** An inclusive range of consecutive seeds. */
    private record Range(long first, long last) {

        BigInteger count() {
            return BigInteger.valueOf(last).subtract(BigInteger.valueOf(first)).add(BigInteger.ONE);
        }

        String text() {
            return first == last ? Long.toString(first) : first + ".." + last;
        }
    }

    private final List<Range> ranges;
    private final int count;
    private final boolean isDefault;

    private Seeds(List<Range> ranges) {
        this(ranges, false);
    }

    private Seeds(List<Range> ranges, boolean isDefault) {
        this.isDefault = isDefault;
        this.ranges = List.copyOf(ranges);
        BigInteger total = ranges.stream().map(Range::count).reduce(BigInteger.ZERO, BigInteger::add);
        if (total.compareTo(MAX_SEEDS) > 0) {
            throw new InvalidInputException(
                    "--seeds " + text() + " must be at most " + MAX_SEEDS + " seeds, but has " + total);
        }
        this.count = total.intValueExact();
    }

    /**
     * Returns the seeds from {@code first} to {@code last}, inclusive.
     *
     * @throws InvalidInputException if {@code first > last} or the range is too large
     */
    public static Seeds range(long first, long last) {
        return new Seeds(List.of(checked(first, last)));
    }

    /**
     * Parses {@code 1..50}, {@code 1,5,9..12}, or a count: {@code 50} means {@code 1..50}. The seed 7 alone is {@code 7..7}.
     *
     * @throws InvalidInputException if the text is malformed, a count is not positive, a range is descending, or a seed is duplicated
     */
    public static Seeds parse(String text) {
        Seeds listed = ofListing(text);
        if (text.contains("..") || text.contains(",")) {
            return listed;
        }
        long count = listed.at(0);
        if (count < 1 || count > SweepPlan.MOST_RUNS) {
            throw refused(
                    text, " must be a count from 1 to " + MAX_SEEDS + "; for that one seed, write --seed " + count);
        }
        return range(1, count);
    }

    /** Parses the result of {@link #listing}. */
    @Internal
    public static Seeds ofListing(String text) {
        List<Range> ranges = new ArrayList<>();
        for (String part : text.split(",", -1)) {
            Matcher range = RANGE.matcher(part.trim());
            if (!range.matches()) {
                throw refused(text, FORM);
            }
            try {
                long first = Long.parseLong(range.group(1));
                ranges.add(checked(first, range.group(2) == null ? first : Long.parseLong(range.group(2))));
            } catch (NumberFormatException e) {
                throw new InvalidInputException(
                        "--seeds " + text + " must be between " + Long.MIN_VALUE + " and " + Long.MAX_VALUE, e);
            }
        }
        requireDistinct(text, ranges);
        return new Seeds(ranges);
    }

    /** Returns the seeds from 1 as a default, whose runs a study may shorten. */
    @Internal
    public static Seeds upTo(int last) {
        return new Seeds(List.of(checked(1, last)), true);
    }

    /** Returns whether these seeds come from {@link #upTo}. */
    @Internal
    public boolean isDefault() {
        return isDefault;
    }

    /** Returns the number of seeds. */
    public int count() {
        return count;
    }

    /**
     * Returns the seed at a position.
     *
     * @param index the zero-based position, less than {@link #count}
     */
    public long at(int index) {
        long rest = index;
        for (Range range : ranges) {
            long size = range.count().longValueExact();
            if (rest < size) {
                return range.first() + rest;
            }
            rest -= size;
        }
        throw new IllegalArgumentException("index=" + index + " must be below count=" + count);
    }

    /**
     * Checks that these seeds stay within the run limit of a sweep and that their results can fit in the heap.
     *
     * @param minRunsPerSeed the minimum number of runs per seed whose metrics the caller keeps in memory
     */
    @Internal
    public void requireRoom(int minRunsPerSeed) {
        long runs = (long) count * minRunsPerSeed;
        if (runs > SweepPlan.MOST_RUNS) {
            throw refused(text(), " must make at most " + MAX_SEEDS + " runs, but makes at least " + runs);
        }
        HeapLimit.require("--seeds " + text(), runs * MIN_BYTES_PER_RUN);
    }

    /**
     * Returns the same number of fresh seeds. They follow the highest of these seeds or, if that would overflow,
     * precede the lowest.
     */
    public Seeds others() {
        long highest = ranges.stream().mapToLong(Range::last).max().orElseThrow();
        if (highest <= Long.MAX_VALUE - count) {
            return range(highest + 1, highest + count);
        }
        long lowest = ranges.stream().mapToLong(Range::first).min().orElseThrow();
        return range(lowest - count, lowest - 1);
    }

    /** Returns the seeds in the syntax of {@link #parse}. */
    public String text() {
        return count == 1 && at(0) != 1 ? at(0) + ".." + at(0) : listing();
    }

    /** Returns the seeds as results and stored files list them. There, a single number is a seed. */
    @Internal
    public String listing() {
        return ranges.stream().map(Range::text).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return listing();
    }

    private static Range checked(long first, long last) {
        if (first > last) {
            throw refused(first + ".." + last, " must be in ascending order: write " + last + ".." + first);
        }
        return new Range(first, last);
    }

    private static void requireDistinct(String text, List<Range> ranges) {
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(Range::first));
        for (int i = 1; i < sorted.size(); i++) {
            if (sorted.get(i).first() <= sorted.get(i - 1).last()) {
                throw refused(
                        text,
                        " must have each seed once, but has " + sorted.get(i).first() + " more than once");
            }
        }
    }

    private static InvalidInputException refused(String text, String rule) {
        return new InvalidInputException("--seeds " + text + rule);
    }
}
