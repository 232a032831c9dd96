package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.collect.Maps;
import dev.lockstep.measure.ClientCrashes;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.measure.latency.CensoredLatency;
import dev.lockstep.measure.latency.LatencyCliffs;
import dev.lockstep.measure.latency.LatencySample;
import dev.lockstep.measure.latency.RecordedLatencies;
import dev.lockstep.measure.latency.StoredLatencies;
import dev.lockstep.measure.latency.WindowedLatencies.Span;
import dev.lockstep.node.Internal;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Counts the requests of the measurement window, and those of the whole run in case the window stays empty. */
@Internal
public final class WindowMeasure implements OperationTracker.Listener {
    private final ClientMeasure source;
    private final WindowBounds bounds;
    private final Deadline deadline;
    private final boolean expectsBalance;
    private final @Nullable SparseArrivals sparse;
    private long arrivals;
    private long secondHalfShortfall;
    private final Tally inWindow = new Tally();
    private final Tally inRun = new Tally();
    private final ClientCrashes crashes = new ClientCrashes();

    /**
     * The requests of a run that has ended.
     *
     * @param isWholeRun whether the window had no request that was served or unserved, so that all are counted
     * @param lowerBounds the latency metrics whose true value is higher
     */
    public record Outcome(
            WindowRequests requests,
            long fromNanos,
            long untilNanos,
            boolean isWholeRun,
            SortedSet<String> lowerBounds) {}

    private static final class Tally {
        /** The start times of the failed and abandoned requests, since the load began. */
        final Map<Access, LatencySample> unsuccessfulStarts =
                Maps.toMap(EnumSet.allOf(Access.class), access -> new LatencySample());

        long succeeded;
        long failed;
        long abandoned;

        /** The successes that occurred in the period, whenever they were requested. */
        long completions;

        LatencySample startsOf(Access access) {
            return Objects.requireNonNull(unsuccessfulStarts.get(access));
        }
    }

    /**
     * Creates the observer of one run.
     *
     * @param deadline the age beyond which a pending request is overdue
     * @param expectsBalance whether the window opens by itself under a steady load, so that as much should arrive as completes
     * @param sparse the arrivals by which to count the length of the window for its throughput, or null
     */
    public WindowMeasure(
            ClientMeasure source, Deadline deadline, boolean expectsBalance, @Nullable SparseArrivals sparse) {
        this.sparse = sparse;
        this.expectsBalance = expectsBalance;
        this.source = source;
        this.bounds = source.bounds();
        this.deadline = deadline;
        source.tracker().addListener(this);
    }

    @Override
    public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {
        arrivals += bounds.contains(timeNanos) ? 1 : 0;
        secondHalfShortfall += bounds.isInSecondHalf(timeNanos) ? 1 : 0;
    }

    @Override
    public void ended(long timeNanos, int client, OperationSummary operation) {
        if (operation.isSuccess() && bounds.load().contains(timeNanos)) {
            inRun.completions++;
            inWindow.completions += bounds.contains(timeNanos) ? 1 : 0;
            secondHalfShortfall -= bounds.isInSecondHalf(timeNanos) ? 1 : 0;
        }
        if (operation.startNanos >= source.fromNanos()) {
            count(inRun, operation);
        }
        if (bounds.measures(operation.startNanos, timeNanos)) {
            count(inWindow, operation);
        }
    }

    private void count(Tally tally, OperationSummary operation) {
        switch (operation.status) {
            case SUCCEEDED -> tally.succeeded++;
            case FAILED -> tally.failed++;
            case ABANDONED, PENDING -> tally.abandoned++;
        }
        if (!operation.isSuccess()) {
            tally.startsOf(Access.of(operation))
                    .add(Math.max(0, operation.startNanos - bounds.load().startNanos()));
        }
    }

    @Override
    public void crashed(long timeNanos, int client) {
        crashes.add(timeNanos, client);
    }

    /** Returns the requests of the start-up that were drained in the window, or 0 if they are within the noise of its arrivals. */
    public long drainedBacklog() {
        long excess = inWindow.completions - arrivals;
        return expectsBalance && excess > 2 * Math.sqrt((double) arrivals) ? excess : 0;
    }

    /** Returns the number of successes under load so far. */
    public long completions() {
        return inRun.completions;
    }

    /**
     * Summarizes a run that ended at {@code endNanos}.
     *
     * @param loadStartNanos when the load began, which is later than planned if it waited for the cluster
     * @param groupOf maps the node id of a client to the name of its group
     */
    public Outcome outcome(long loadStartNanos, long endNanos, IntFunction<String> groupOf) {
        if (bounds.load().nanosBetween(bounds.openingNanos(), endNanos) > 0) {
            Outcome window = outcome(Span.WINDOW, bounds.openingNanos(), endNanos, groupOf);
            if (window.requests().latency().count() > 0) {
                return window;
            }
        }
        long fromNanos = Math.max(loadStartNanos, bounds.load().startNanos());
        return outcome(Span.WHOLE_RUN, Math.min(endNanos, fromNanos), endNanos, groupOf);
    }

    private Outcome outcome(Span span, long fromNanos, long endNanos, IntFunction<String> groupOf) {
        Tally tally = span == Span.WINDOW ? inWindow : inRun;
        LatencySample unserved = new LatencySample();
        LatencySample inFlight = new LatencySample();
        for (Access access : Access.values()) {
            addWaits(access, span, endNanos, unserved, inFlight);
        }
        long overdue = unserved.count() - tally.failed - tally.abandoned;
        long pending = overdue + inFlight.count();
        long loadNanos = bounds.load().nanosBetween(fromNanos, endNanos);
        double coveredNanos =
                sparse != null && span == Span.WINDOW ? sparse.coveredNanos(fromNanos, loadNanos, arrivals) : loadNanos;
        RecordedLatencies served = source.total(span).recorded();
        CensoredLatency latency = CensoredLatency.of(served, unserved.recorded(), inFlight.recorded());
        Map<Access, CensoredLatency> byAccess = latencyByAccess(span, endNanos);
        WindowRequests requests = new WindowRequests(
                new OperationCounts(
                        tally.succeeded + tally.failed + tally.abandoned + pending,
                        tally.succeeded,
                        tally.failed,
                        tally.abandoned,
                        pending),
                overdue,
                loadNanos == 0
                        ? 0
                        : (tally.completions - (span == Span.WINDOW ? drainedBacklog() : 0))
                                * NANOS_PER_SECOND
                                / coveredNanos,
                latency.summary(),
                LatencyHistogram.text(served),
                source.latencyBy(groupOf, span),
                source.kinds(span),
                span == Span.WINDOW && endNanos >= bounds.load().endNanos() ? secondHalfShortfall : null,
                cliffs(byAccess),
                StoredLatencies.write(byAccess));
        return new Outcome(
                requests,
                fromNanos,
                Math.min(endNanos, bounds.load().endNanos()),
                span == Span.WHOLE_RUN,
                latency.lowerBounds());
    }

    private static SortedMap<String, Double> cliffs(Map<Access, CensoredLatency> byAccess) {
        SortedMap<String, Double> cliffs = new TreeMap<>();
        byAccess.forEach((access, latency) -> LatencyCliffs.of(latency.summary(), latency.served())
                .forEach((statistic, height) -> cliffs.put(access.metric(statistic), height)));
        return cliffs;
    }

    /** Returns the latency of the reads and of the writes among the requests that {@link #outcome} counts. */
    Map<Access, CensoredLatency> latencyByAccess(long endNanos) {
        if (bounds.load().nanosBetween(bounds.openingNanos(), endNanos) > 0) {
            Map<Access, CensoredLatency> window = latencyByAccess(Span.WINDOW, endNanos);
            if (window.values().stream().anyMatch(latency -> latency.summary().count() > 0)) {
                return window;
            }
        }
        return latencyByAccess(Span.WHOLE_RUN, endNanos);
    }

    private Map<Access, CensoredLatency> latencyByAccess(Span span, long endNanos) {
        return Maps.toMap(EnumSet.allOf(Access.class), access -> {
            LatencySample unserved = new LatencySample();
            LatencySample inFlight = new LatencySample();
            addWaits(access, span, endNanos, unserved, inFlight);
            return CensoredLatency.of(source.total(access, span).recorded(), unserved.recorded(), inFlight.recorded());
        });
    }

    /** Adds the waits of the reads or writes that did not succeed. */
    private void addWaits(Access access, Span span, long endNanos, LatencySample unserved, LatencySample inFlight) {
        LatencySample byStart = (span == Span.WINDOW ? inWindow : inRun).startsOf(access);
        long loadNanos = endNanos - bounds.load().startNanos();
        byStart.recorded().forEach((startNanos, count) -> unserved.add(Math.max(0, loadNanos - startNanos), count));
        addPending(access, span, endNanos, unserved, inFlight);
    }

    /** The start-up does not excuse a request that never gets a response, so an earlier one counts if it is overdue in the window. */
    private void addPending(Access access, Span span, long endNanos, LatencySample unserved, LatencySample inFlight) {
        long fromNanos = span == Span.WINDOW ? bounds.openingNanos() : source.fromNanos();
        source.tracker().forEachPending(operation -> {
            long startNanos = operation.startNanos;
            if (Access.of(operation) != access
                    || (span == Span.WINDOW && !bounds.load().contains(startNanos))) {
                return;
            }
            long untilNanos = crashes.awaitedUntilNanos(operation, endNanos);
            if (!deadline.isMet(Math.max(startNanos, fromNanos), untilNanos)) {
                unserved.add(endNanos - startNanos);
            } else if (startNanos >= fromNanos) {
                inFlight.add(Math.max(0, untilNanos - startNanos));
            }
        });
    }
}
