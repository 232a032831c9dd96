package dev.lockstep.kernel;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * Delays what listeners hear of a message until it leaves, because the network may get it {@linkplain EarlyDepartures early}. The
 * reports are no events, so a run is the same with and without a listener.
 */
final class DepartureReports {

    private final Position position;
    private final PriorityQueue<Report> pending =
            new PriorityQueue<>(Comparator.comparingLong(Report::departureNanos).thenComparingLong(Report::sequence));
    private long sequence;

    private record Report(long departureNanos, long sequence, Runnable call) {}

    DepartureReports(Position position) {
        this.position = position;
    }

    /** Makes a call at the time of a departure, or now if that has passed. */
    void at(long departureNanos, Runnable call) {
        catchUp();
        if (departureNanos <= position.nowNanos) {
            call.run();
        } else {
            pending.add(new Report(departureNanos, sequence++, call));
        }
    }

    /** Reports the departures up to the current time. Call this before anything else of that time is reported. */
    void catchUp() {
        reportUntil(position.nowNanos);
    }

    void reportUntil(long timeNanos) {
        while (!pending.isEmpty() && pending.element().departureNanos <= timeNanos) {
            pending.remove().call.run();
        }
    }

    /** Forgets the reports for listeners that have been removed. */
    void clear() {
        pending.clear();
    }
}
