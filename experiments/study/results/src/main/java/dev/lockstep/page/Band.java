package dev.lockstep.page;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A highlighted range of a chart's x axis, such as the window of a fault.
 *
 * @param label the description of the range; empty for one that is shaded without a number
 * @param from the start of the range
 * @param until the end of the range
 */
public record Band(String label, double from, double until) {
    /** The numbers of more bands would overprint. */
    private static final int MAX_LABELLED = 20;

    /** A gap that is a smaller share of all bands is too narrow to see. */
    private static final double MIN_GAP = 1.0 / 400;

    /**
     * Creates a band.
     *
     * @throws IllegalArgumentException unless both ends are finite and {@code from <= until}
     */
    public Band {
        if (!(Double.isFinite(from) && Double.isFinite(until) && from <= until)) {
            throw new IllegalArgumentException(
                    "from=" + from + " until=" + until + " must be finite and in this order");
        }
    }

    /** Returns these bands, or if there are more than twenty, their union without labels. */
    public static List<Band> condensed(List<Band> bands) {
        if (bands.size() <= MAX_LABELLED) {
            return bands;
        }
        List<Band> sorted =
                bands.stream().sorted(Comparator.comparingDouble(Band::from)).toList();
        double from = sorted.get(0).from;
        double until = from;
        double gap = MIN_GAP * (bands.stream().mapToDouble(Band::until).max().orElseThrow() - from);
        List<Band> union = new ArrayList<>();
        for (Band band : sorted) {
            if (band.from > until + gap) {
                union.add(new Band("", from, until));
                from = band.from;
            }
            until = Math.max(until, band.until);
        }
        union.add(new Band("", from, until));
        return union;
    }

    /** Returns the bands that have a label, and so a number. */
    public static List<Band> labelled(List<Band> bands) {
        return bands.stream().filter(band -> !band.label.isEmpty()).toList();
    }
}
