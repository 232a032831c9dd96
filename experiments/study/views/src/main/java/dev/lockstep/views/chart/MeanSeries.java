package dev.lockstep.views.chart;

import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.sweep.Estimate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the series of a chart from means over seeds, with their intervals and marks. */
public final class MeanSeries {

    private record Key(String name, Form form) {}

    private final Form form;

    private final Map<Key, List<Point>> points = new LinkedHashMap<>();

    MeanSeries(Form form) {
        this.form = form;
    }

    /** Adds a point to the series of this name. {@code place} is its coordinate on the x axis. */
    void add(String name, double place, Estimate estimate) {
        Point point = new Point(place, estimate.mean(), estimate.low(), estimate.high());
        add(new Key(name, form), point);
        if (estimate.isLowerBound()) {
            add(new Key(name, Form.LOWER_BOUNDS), point);
        } else if (!estimate.intervalMark().isEmpty()) {
            add(new Key(name, Form.UNRELIABLE), point);
        }
    }

    /** Adds a point with a mean on both axes. It has the intervals and marks of both. */
    public void add(String name, Estimate x, Estimate y) {
        add(name, x.mean(), y);
        Point point = new Point(x.mean(), y.mean(), y.low(), y.high());
        Double low = x.low();
        Double high = x.high();
        if (low != null && high != null) {
            add(new Key(name, Form.X_INTERVALS), point.withInterval(low, high));
        }
        if (x.isLowerBound()) {
            add(new Key(name, Form.X_LOWER_BOUNDS), point);
        } else if (!x.intervalMark().isEmpty() && y.intervalMark().isEmpty()) {
            add(new Key(name, Form.UNRELIABLE), point);
        }
    }

    /** Interrupts the line of a series. */
    void addGap(String name, double place) {
        add(new Key(name, form), Point.of(place, Double.NaN));
    }

    private void add(Key key, Point point) {
        points.computeIfAbsent(key, unseen -> new ArrayList<>()).add(point);
    }

    /** Returns the series, which may turn back. */
    List<Series> inOrderOfAddition() {
        List<Series> series = new ArrayList<>();
        points.forEach((key, ofKey) -> series.add(new Series(key.name, key.form, ofKey)));
        return series;
    }
}
