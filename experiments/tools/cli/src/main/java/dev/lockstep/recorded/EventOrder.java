package dev.lockstep.recorded;

import dev.lockstep.data.InvalidInputException;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The real-time order of events. This is the line order, unless the timestamps contradict it, as they do when the logs
 * of several clients are concatenated.
 *
 * @param events the events in real-time order
 * @param isSorted whether the events were sorted by timestamp
 */
record EventOrder(List<RecordedEvent> events, boolean isSorted) {

    /**
     * Orders the events of a file.
     *
     * @throws InvalidInputException if the timestamps contradict the line order but do not define an order themselves
     */
    static EventOrder of(List<RecordedEvent> events, HistoryNotes notes) {
        RecordedEvent previous = null;
        for (RecordedEvent event : events) {
            if (event.time() == null) {
                continue;
            }
            if (previous != null && isBefore(event, previous)) {
                requireUsableTimes(events, event);
                notes.add("the time on line " + event.line() + " is before that on line " + previous.line()
                        + ", so events are ordered by time instead of by line. This assumes that all processes use one"
                        + " clock; events of different processes with equal times are concurrent");
                return new EventOrder(
                        events.stream()
                                .sorted(Comparator.comparing(EventOrder::time))
                                .toList(),
                        true);
            }
            previous = event;
        }
        return new EventOrder(events, false);
    }

    /**
     * Returns a logical time for each event, starting at 0. Events whose relative order is unknown get the same time.
     */
    int[] ticks() {
        int[] ticks = new int[events.size()];
        int from = 0;
        while (from < ticks.length) {
            RecordedEvent first = events.get(from);
            boolean isOneProcess = true;
            int to = from + 1;
            while (isSorted && to < ticks.length && !isBefore(first, events.get(to))) {
                isOneProcess &= events.get(to++).process().equals(first.process());
            }
            for (int i = from; i < to; i++) {
                ticks[i] = isOneProcess ? i : from;
            }
            from = to;
        }
        return ticks;
    }

    private static void requireUsableTimes(List<RecordedEvent> events, RecordedEvent early) {
        Map<String, RecordedEvent> latest = new HashMap<>();
        for (RecordedEvent event : events) {
            if (event.time() == null) {
                throw new InvalidInputException("line " + event.line() + ": time must be present, because the time on"
                        + " line " + early.line() + " contradicts the order of the lines");
            }
            RecordedEvent previous = latest.put(event.process(), event);
            if (previous != null && isBefore(event, previous)) {
                throw new InvalidInputException("line " + event.line() + ": time must not be before that on line "
                        + previous.line() + " of the same process; remove the times to use the order of the lines");
            }
        }
    }

    private static boolean isBefore(RecordedEvent event, RecordedEvent other) {
        return time(event).compareTo(time(other)) < 0;
    }

    private static BigDecimal time(RecordedEvent event) {
        return Objects.requireNonNull(event.time());
    }
}
