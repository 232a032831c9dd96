package dev.lockstep.control.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values that a parameter may take, and the neighborhoods that the search explores. */
public sealed interface Domain {

    /** Returns the number of neighborhood sizes. */
    int neighborhoods();

    /**
     * Returns the neighbors of a value, excluding the value itself, in the order in which to try them.
     *
     * @param value the current value, which need not belong to the domain
     * @param neighborhood the neighborhood, from 0 (the widest) to {@link #neighborhoods} exclusive
     */
    List<String> neighbors(String value, int neighborhood);

    /** Returns substantially larger values or, in a list of choices, the values that precede this one. */
    List<String> raised(String value);

    /** Returns a substantially smaller value, if there is one. */
    List<String> lowered(String value);

    /** Returns representative values. The parameter is usable only if at least one of them is valid. */
    List<String> samples();

    /** Unordered values, all of which are neighbors of each other. */
    record Choices(List<String> values) implements Domain {

        public Choices {
            values = List.copyOf(values);
        }

        @Override
        public int neighborhoods() {
            return 1;
        }

        @Override
        public List<String> neighbors(String value, int neighborhood) {
            return values.stream().filter(other -> !other.equals(value)).toList();
        }

        @Override
        public List<String> raised(String value) {
            return values.subList(0, Math.max(0, values.indexOf(value)));
        }

        @Override
        public List<String> lowered(String value) {
            return List.of();
        }

        @Override
        public List<String> samples() {
            return values;
        }
    }

    /**
     * A range that is searched on a logarithmic lattice. Its values are the lower bound times powers of the square root
     * of 2, plus the upper bound. The widest neighborhood extends to both bounds in factors of 16, so that a plateau
     * does not end the search. The narrower ones are single steps by factors of 4, 2 and the square root of 2.
     *
     * @param low the lower bound, at least 0
     * @param high the upper bound, greater than {@code low}
     */
    record Range(ValueKind scale, long low, long high) implements Domain {

        private static final int STEPS_PER_DOUBLING = 2;
        private static final double FAR = 4;
        private static final int[] STRIDES = {8, 4, 2, 1};
        /** The lattice position of the value 0, which precedes all others. */
        private static final int ZERO = -1;

        private static final Pattern RANGE =
                Pattern.compile("\\s*([^.,\\[{][^,\\[{]*?)\\s*\\.\\.\\s*([^.,][^,]*?)\\s*");

        /**
         * Parses {@code low..high}, or returns empty if the text has another form.
         *
         * @throws IllegalArgumentException if the bounds are invalid; the message is the rule, starting with "must"
         */
        public static Optional<Range> parse(String path, String values) {
            Matcher range = RANGE.matcher(values);
            if (!range.matches()) {
                return Optional.empty();
            }
            for (ValueKind scale : ValueKind.values()) {
                OptionalLong low = scale.parse(range.group(1));
                OptionalLong high = scale.parse(range.group(2));
                if (low.isEmpty() || high.isEmpty()) {
                    continue;
                } else if (low.getAsLong() == high.getAsLong()) {
                    throw new IllegalArgumentException("must have at least two values: write --set " + path + "="
                            + range.group(1) + " to keep the field constant");
                } else if (low.getAsLong() > high.getAsLong()) {
                    throw new IllegalArgumentException(
                            "must be in ascending order: write " + path + "=" + range.group(2) + ".." + range.group(1));
                }
                return Optional.of(new Range(scale, low.getAsLong(), high.getAsLong()));
            }
            throw new IllegalArgumentException("must be a range of " + ValueKind.WHOLE.description() + ", or of "
                    + ValueKind.DURATION.description() + "; list other values as path=value,value");
        }

        @Override
        public int neighborhoods() {
            return STRIDES.length;
        }

        @Override
        public List<String> neighbors(String value, int neighborhood) {
            long current = scale.parse(value).orElseThrow();
            double position = position(current);
            int above = (int) StrictMath.floor(position + 1e-9);
            int below = (int) StrictMath.ceil(position - 1e-9);
            List<String> neighbors = new ArrayList<>();
            int strides = neighborhood == 0 ? last() / STRIDES[0] + 1 : 1;
            for (int stride = 1; stride <= strides; stride++) {
                add(neighbors, current, above + stride * STRIDES[neighborhood]);
            }
            for (int stride = 1; stride <= strides; stride++) {
                add(neighbors, current, below - stride * STRIDES[neighborhood]);
            }
            return neighbors;
        }

        @Override
        public List<String> raised(String value) {
            long current = scale.parse(value).orElseThrow();
            // Multiplying 0 would not raise it, so start from the geometric middle of the range.
            double base = current == 0 ? readable(StrictMath.sqrt((double) first() * high) / FAR) : current;
            List<String> raised = new ArrayList<>();
            for (double factor : new double[] {FAR, FAR * FAR}) {
                String text = scale.format(Math.max(low, Math.min(high, Math.round(factor * base))));
                if (current < high && !raised.contains(text)) {
                    raised.add(text);
                }
            }
            return raised;
        }

        @Override
        public List<String> lowered(String value) {
            long current = scale.parse(value).orElseThrow();
            long lower = Math.max(low, current / (long) FAR);
            return lower < current ? List.of(scale.format(lower)) : List.of();
        }

        @Override
        public List<String> samples() {
            List<String> samples = new ArrayList<>();
            for (int position = low == 0 ? ZERO : 0; position <= last(); position += STEPS_PER_DOUBLING) {
                samples.add(scale.format(at(position)));
            }
            samples.add(scale.format(high));
            return samples;
        }

        /** Adds the value at a lattice position, clamped to the range. */
        private void add(List<String> neighbors, long current, int position) {
            long candidate = at(Math.max(low == 0 ? ZERO : 0, Math.min(last(), position)));
            String text = scale.format(candidate);
            if (candidate != current && !neighbors.contains(text)) {
                neighbors.add(text);
            }
        }

        private long first() {
            return low == 0 ? Math.min(high, scale.smallest(high)) : low;
        }

        private int last() {
            return (int) StrictMath.ceil(position(high) - 1e-9);
        }

        /** Returns the fractional lattice position of a value. */
        private double position(long value) {
            return value == 0
                    ? ZERO
                    : StrictMath.log(value / (double) first()) / StrictMath.log(2) * STEPS_PER_DOUBLING;
        }

        private long at(int position) {
            if (position == ZERO) {
                return 0;
            } else if (position >= last()) {
                return high;
            } else if (position % STEPS_PER_DOUBLING == 0) {
                return first() << (position / STEPS_PER_DOUBLING);
            }
            return readable(first() * StrictMath.pow(2, position / (double) STEPS_PER_DOUBLING));
        }

        /** Rounds to three significant digits, which is readable and sufficient between powers of two. */
        private static long readable(double value) {
            long unit = 1;
            while (value / unit >= 1_000) {
                unit *= 10;
            }
            return Math.round(value / unit) * unit;
        }
    }
}
