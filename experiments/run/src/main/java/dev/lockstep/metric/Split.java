package dev.lockstep.metric;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * How a recording divides a run into rows.
 *
 * @param isTimed if false, a row covers the measurement window, except for the metrics of the whole run
 * @param untilNanos exclusive
 */
@Internal
public record Split(
        boolean isTimed,
        long fromNanos,
        long untilNanos,
        long stepNanos,
        boolean isByNode,
        boolean isByKind,
        List<NodeLabel> labels) {
    /** One row for the run. */
    public static final Split NONE = new Split(false, 0, Long.MAX_VALUE, Long.MAX_VALUE, false, false, List.of());

    private static final int MAX_ROWS = 1_000_000;

    /** The columns that any table may have. */
    private static final List<String> RESERVED = List.of(
            "seed",
            "node",
            "kind",
            "request",
            "delivery",
            "seconds",
            "fromSeconds",
            "untilSeconds",
            "quantile",
            "verdict",
            "caveat",
            "notes");

    public Split every(Duration interval) {
        if (interval.isNegative() || interval.isZero()) {
            throw new InvalidInputException("every=" + DurationText.format(interval) + " must be positive");
        }
        return new Split(true, fromNanos, untilNanos, nanos(interval), isByNode, isByKind, labels);
    }

    public Split between(Duration from, Duration until) {
        if (from.isNegative() || from.compareTo(until) >= 0) {
            throw new InvalidInputException("from=" + DurationText.format(from)
                    + " must be 0 or more, and before until=" + DurationText.format(until));
        }
        return new Split(true, nanos(from), nanos(until), stepNanos, isByNode, isByKind, labels);
    }

    private static long nanos(Duration time) {
        return time.compareTo(Duration.ofNanos(Long.MAX_VALUE)) < 0 ? time.toNanos() : Long.MAX_VALUE;
    }

    public Split byNode() {
        return new Split(isTimed, fromNanos, untilNanos, stepNanos, true, isByKind, labels);
    }

    public Split byKind() {
        return new Split(isTimed, fromNanos, untilNanos, stepNanos, isByNode, true, labels);
    }

    public Split by(NodeLabel label) {
        if (labels.contains(label)) {
            return this;
        } else if (RESERVED.contains(label.name()) || labelNames().contains(label.name())) {
            throw taken(label.name());
        }
        List<NodeLabel> all = Stream.concat(labels.stream(), Stream.of(label)).toList();
        return new Split(isTimed, fromNanos, untilNanos, stepNanos, isByNode, isByKind, all);
    }

    /** Returns a copy that is also split by the nodes, kinds and labels of another. */
    public Split andPartsOf(Split other) {
        Split all = new Split(
                isTimed,
                fromNanos,
                untilNanos,
                stepNanos,
                isByNode || other.isByNode,
                isByKind || other.isByKind,
                labels);
        for (NodeLabel label : other.labels) {
            all = all.by(label);
        }
        return all;
    }

    /** Returns whether a row covers only some of the nodes. */
    public boolean dividesNodes() {
        return isByNode || !labels.isEmpty();
    }

    public List<String> labelNames() {
        return labels.stream().map(NodeLabel::name).toList();
    }

    /** Returns the columns that precede the seed: the parameters of a cell, and then the labels. */
    public List<String> columnsAfter(Collection<String> parameters) {
        labelNames().stream().filter(parameters::contains).findFirst().ifPresent(name -> {
            throw taken(name);
        });
        return Stream.concat(parameters.stream(), labelNames().stream()).toList();
    }

    private static InvalidInputException taken(String label) {
        return new InvalidInputException(
                "label=" + label + " must have another name: a column of the table has this one");
    }

    /** Rejects a split by region if no scenario has regions. */
    public void requireApplicable(List<Scenario> scenarios) {
        if (labels.contains(NodeLabel.REGION)
                && scenarios.stream().noneMatch(one -> one.network().topology() instanceof Topology.Regions)) {
            throw new InvalidInputException("label=region needs a network with regions: set network.topology.regions");
        }
    }

    /** Returns the period that contains a time. */
    int indexOf(long timeNanos, long endNanos) {
        return (int) ((Math.min(timeNanos, endNanos - 1) - fromNanos) / stepNanos);
    }

    long fromNanos(int period) {
        return fromNanos + period * stepNanos;
    }

    long untilNanos(int period, long endNanos) {
        return fromNanos(period) + Math.min(stepNanos, Math.min(untilNanos, endNanos) - fromNanos(period));
    }

    /** Returns whether a time is covered. The last instant of a run belongs to the period that ends with it. */
    public boolean contains(long timeNanos, long endNanos) {
        long nanos = Math.min(timeNanos, endNanos - 1);
        return nanos >= fromNanos && nanos < untilNanos;
    }

    /** Returns the number of periods of a run that ends at this time. The last may be shorter. */
    long periods(long endNanos) {
        return endNanos <= fromNanos ? 0 : (Math.min(untilNanos, endNanos) - fromNanos - 1) / stepNanos + 1;
    }

    /** Returns the rows of one run, if each node has one kind. */
    public double rows(Scenario scenario) {
        return (double) periods(scenario.duration().toNanos())
                * (isByNode ? scenario.cluster().size() : 1);
    }

    /** Rejects a table that is too large. */
    public static void requireRows(double rows) {
        if (rows > MAX_ROWS) {
            throw new InvalidInputException(
                    "rows=" + NumberFormats.integer((long) rows) + " must be at most " + NumberFormats.integer(MAX_ROWS)
                            + " in a table: choose a longer interval, a shorter period or fewer runs");
        }
    }
}
