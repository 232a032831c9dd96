package dev.lockstep.page;

import java.util.ArrayList;
import java.util.List;

/**
 * A data series of a chart.
 *
 * @param name its label in the legend. A name has one colour on a page. Lines whose names differ only after the first comma, as in
 *     {@code raft, nodes=5}, share a colour and differ in their dash pattern
 * @param form how it is drawn
 * @param points its points, in drawing order
 * @param tone whether it represents something good or bad, which determines its colour
 */
public record Series(String name, Form form, List<Point> points, Tone tone) {

    public Series {
        points = List.copyOf(points);
    }

    /** Creates a series with a neutral tone. */
    public Series(String name, Form form, List<Point> points) {
        this(name, form, points, Tone.PLAIN);
    }

    /** Returns a series with one value per category, in order. NaN omits a category. */
    public static Series overCategories(String name, Form form, double... values) {
        List<Point> points = new ArrayList<>();
        for (int category = 0; category < values.length; category++) {
            points.add(Point.of(category, values[category]));
        }
        return new Series(name, form, points);
    }
}
