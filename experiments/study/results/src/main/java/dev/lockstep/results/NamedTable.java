package dev.lockstep.results;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table of an {@link Outcome}: where the views show it, and what a page draws from it. */
@Internal
public final class NamedTable {

    /** What a chart shows. */
    public enum Kind {
        /** Lines over a numeric label, or else bars. */
        MEANS,
        /** The same for rows that form a grid, so that a heat map can replace too many lines. */
        GRID,
        /** A scatter plot over each numeric label, for rows that share no values. */
        SAMPLE,
        /** The cumulative distribution over the seeds. */
        DISTRIBUTION
    }

    /**
     * A chart of metrics that have one unit.
     *
     * @param x the label or column on the x axis; null for the last one that varies, preferably a numeric one
     */
    public record Plot(Kind kind, @Nullable String x, List<Metric> metrics) {}

    private final String name;
    private final String heading;
    private final Frame frame;
    private final int summaryRows;
    private final List<Plot> plots = new ArrayList<>();

    private boolean isListed = true;

    NamedTable(String name, String heading, Frame frame, int summaryRows) {
        this.name = name;
        this.heading = heading;
        this.frame = frame;
        this.summaryRows = Math.min(summaryRows, frame.rows().size());
    }

    /** Adds one chart of these columns, which have one unit. */
    public NamedTable chart(String... columns) {
        return chartOver(null, columns);
    }

    /** Like {@link #chart}, with a label or another column on the x axis. */
    public NamedTable chartOver(@Nullable String label, String... columns) {
        return draw(Kind.MEANS, label, columns);
    }

    /** Adds a chart of any kind. */
    public NamedTable draw(Kind kind, @Nullable String label, String... columns) {
        plots.add(new Plot(
                kind,
                label,
                frame.metrics().stream()
                        .filter(metric -> List.of(columns).contains(metric.name()))
                        .toList()));
        return this;
    }

    /** Adds a chart for each column of numbers. */
    public NamedTable chartEach() {
        frame.metrics().forEach(metric -> chart(metric.name()));
        return this;
    }

    /** Leaves the rows to JSON and the charts, because another table lists them. Without a heading, the charts follow the summary. */
    public NamedTable unlisted() {
        isListed = false;
        return this;
    }

    /** Returns its key in JSON. */
    public String name() {
        return name;
    }

    /** Returns the heading of its rows in the details. */
    public String heading() {
        return heading;
    }

    public Frame frame() {
        return frame;
    }

    /** Returns whether the summary has some of its rows. */
    public boolean isInSummary() {
        return summaryRows > 0;
    }

    /** Returns the rows that the summary does not have. */
    public Frame details() {
        return frame.slice(
                isListed ? summaryRows : frame.rows().size(), frame.rows().size());
    }

    public List<Plot> plots() {
        return plots;
    }
}
