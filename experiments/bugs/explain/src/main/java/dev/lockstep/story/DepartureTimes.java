package dev.lockstep.story;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dev.lockstep.node.Message;
import java.util.List;
import java.util.OptionalLong;

/** When recent messages left their senders. That is after the event that sent them, by its CPU time and its wait for the disk. */
final class DepartureTimes {

    private final ListMultimap<Route, Departure> byRoute;

    /**
     * One copy of a message that has left its sender.
     *
     * @param cause the event during which it was sent
     */
    record Departure(long cause, int to, Message message, long timeNanos) {}

    private record Route(long cause, int to) {}

    DepartureTimes(List<Departure> departures) {
        byRoute = Multimaps.index(departures, departure -> new Route(departure.cause, departure.to));
    }

    /** Returns when an event's message first left for a node, or empty if that is not recorded. */
    OptionalLong of(long cause, int to, Message message) {
        return byRoute.get(new Route(cause, to)).stream()
                .filter(departure -> departure.message.contentHash() == message.contentHash())
                .mapToLong(Departure::timeNanos)
                .min();
    }
}
