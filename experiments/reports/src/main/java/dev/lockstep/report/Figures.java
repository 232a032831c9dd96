package dev.lockstep.report;

import dev.lockstep.data.FigureText;

/** How many digits the figures of reports have. */
final class Figures {

    /** In the place of a figure that there is none of. */
    static final String NONE = "–";

    private Figures() {}

    static String whole(long value) {
        return FigureText.whole(value);
    }

    static String hundredths(double value) {
        return FigureText.fixed(value, 2);
    }

    static String thousandths(double value) {
        return FigureText.fixed(value, 3);
    }

    /** Three digits behind the point, or none for a whole number. */
    static String of(Number value) {
        double number = value.doubleValue();
        return FigureText.isWhole(number) ? whole(value.longValue()) : thousandths(number);
    }

    /** What follows a mean to which only some of the runs contributed; empty if all did. */
    static String coverage(long withValue, long runs) {
        return withValue < runs ? " (" + whole(withValue) + " of " + whole(runs) + " runs)" : "";
    }

    static String counted(long count, String noun) {
        return whole(count) + " " + noun + (count == 1 ? "" : "s");
    }
}
