package dev.lockstep.report;

import dev.lockstep.data.FigureText;
import dev.lockstep.sweep.Estimate;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Number formats of reports. */
final class Figures {

    private static final double PERCENT = 100;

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

    /** Mean ± half width of the interval, with a sign; nothing for null. */
    static String gain(@Nullable Estimate gain) {
        if (gain == null) {
            return "";
        }
        String mean = String.format(Locale.ROOT, "%+,.1f %%", PERCENT * gain.mean());
        return gain.halfWidth() == null
                ? mean
                : mean + " ± " + String.format(Locale.ROOT, "%,.1f %%", PERCENT * gain.halfWidth());
    }
}
