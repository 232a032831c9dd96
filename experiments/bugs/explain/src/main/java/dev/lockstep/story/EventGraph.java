package dev.lockstep.story;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import dev.lockstep.host.DropReason;
import dev.lockstep.node.Message;
import dev.lockstep.trace.Dispatch;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Indexes the retained events of a recording by number, node and cause. */
final class EventGraph {

    private final List<Dispatch> dispatches;
    private final List<ObservedEvent> observed;

    private final ListMultimap<Integer, Dispatch> byNode;
    private final ListMultimap<Long, Transmission> undelivered;

    /** The message classes that storage cannot have delivered: one came from another node, or without a sync. */
    private final Set<Class<?>> sentTypes = new HashSet<>();

    /** The delivered messages, sorted by the event that sent them. */
    private final List<Dispatch> byCause;

    private final Supplier<DepartureTimes> departures;

    /**
     * One copy of a message.
     *
     * @param cause the event during which it was sent
     * @param endNanos when it was handled, lost, or due to arrive
     * @param delivery the event that handled it, or 0
     * @param loss why it was lost, or null
     */
    record Transmission(
            long cause,
            int from,
            int to,
            Message message,
            long endNanos,
            long delivery,
            @Nullable DropReason loss) {

        /** The end of a message that awaits retransmission until the run ends. */
        static final long HELD = Long.MAX_VALUE;

        /** Describes why the message was not handled; empty if it was. */
        String outcome() {
            if (loss != null) {
                return "lost: " + DiagramHeader.words(loss);
            }
            return delivery > 0 ? "" : endNanos == HELD ? "awaits retransmission" : "not handled in this run";
        }
    }

    EventGraph(EventRecorder recorder) {
        dispatches = recorder.dispatches();
        observed = recorder.observedEvents();
        departures = Suppliers.memoize(recorder::departureTimes);

        byNode = Multimaps.index(dispatches, Dispatch::node);
        byCause = dispatches.stream()
                .filter(dispatch -> dispatch.kind() == Dispatch.Kind.MESSAGE && dispatch.from() >= 0)
                .sorted(Comparator.comparingLong(Dispatch::cause))
                .toList();
        List<Long> syncs = recorder.syncs();
        byCause.stream()
                .filter(one -> isRemote(one)
                        || (one.cause() >= dispatches.get(0).event()
                                && Collections.binarySearch(syncs, one.cause()) < 0))
                .forEach(one -> sentTypes.add(one.content().getClass()));
        undelivered = MultimapBuilder.treeKeys().arrayListValues().build();
        for (EventRecorder.Loss loss : recorder.losses()) {
            undelivered.put(
                    loss.cause(),
                    new Transmission(
                            loss.cause(), loss.from(), loss.to(), loss.message(), loss.sentNanos(), 0, loss.reason()));
        }
        Multimaps.index(recorder.departures(), Transmission::cause).asMap().forEach(this::addPending);
        addHeld(recorder.held());
    }

    /** Adds the held messages that their links never released. A node sends before it handles its next event. */
    private void addHeld(List<EventRecorder.Held> held) {
        Map<Long, Set<String>> known = new HashMap<>();
        for (EventRecorder.Held one : held) {
            Dispatch sending =
                    Iterables.getFirst(backFrom(one.from(), Math.min(one.event(), lastEventAt(one.sentNanos()))), null);
            if (sending != null) {
                Transmission sent = new Transmission(
                        sending.event(), one.from(), one.to(), one.message(), Transmission.HELD, 0, null);
                if (known.computeIfAbsent(
                                sent.cause(),
                                cause -> sentBy(cause).stream()
                                        .map(EventGraph::identity)
                                        .collect(Collectors.toCollection(HashSet::new)))
                        .add(identity(sent))) {
                    undelivered.put(sent.cause(), sent);
                }
            }
        }
    }

    private void addPending(long cause, Collection<Transmission> departures) {
        Multiset<String> ended = HashMultiset.create();
        sentBy(cause).stream()
                .filter(sent -> sent.loss() == null || sent.loss() == DropReason.RECEIVER_DOWN)
                .forEach(sent -> ended.add(identity(sent)));
        for (Transmission departure : departures) {
            if (!ended.remove(identity(departure))) {
                undelivered.put(cause, departure);
            }
        }
    }

    private static String identity(Transmission sent) {
        return sent.to() + " " + sent.message().contentHash();
    }

    /** Returns whether an event handles a message from another node. */
    static boolean isRemote(Dispatch event) {
        return event.kind() == Dispatch.Kind.MESSAGE && event.from() >= 0 && event.from() != event.node();
    }

    /** Returns whether an event handles the message with which storage reports a sync. */
    boolean isSyncCompletion(Dispatch event) {
        return event.kind() == Dispatch.Kind.MESSAGE
                && event.from() == event.node()
                && !sentTypes.contains(event.content().getClass());
    }

    List<Dispatch> dispatches() {
        return dispatches;
    }

    List<ObservedEvent> observed() {
        return observed;
    }

    /** Returns the event with this number, or null if it is not retained. */
    @Nullable
    Dispatch event(long number) {
        long index = dispatches.isEmpty() ? -1 : number - dispatches.get(0).event();
        return index < 0 || index >= dispatches.size() ? null : dispatches.get((int) index);
    }

    /** Returns the number of the last retained event at or before a time, or 0. */
    long lastEventAt(long timeNanos) {
        int count = countBelow(dispatches, event -> event.timeNanos() - 1, timeNanos);
        return count == 0 ? 0 : dispatches.get(count - 1).event();
    }

    /** Returns the events of a node up to and including an event, latest first. */
    List<Dispatch> backFrom(int node, long event) {
        List<Dispatch> all = byNode.get(node);
        return all.subList(0, countBelow(all, Dispatch::event, event + 1)).reversed();
    }

    /** Returns the protocol events emitted during an event. */
    List<ObservedEvent> emittedBy(long event) {
        return withKey(observed, ObservedEvent::event, event);
    }

    /** Returns the messages sent during an event. */
    List<Transmission> sentBy(long event) {
        return Stream.concat(
                        withKey(byCause, Dispatch::cause, event).stream()
                                .map(one -> new Transmission(
                                        event,
                                        one.from(),
                                        one.node(),
                                        (Message) one.content(),
                                        one.timeNanos(),
                                        one.event(),
                                        null)),
                        undelivered.get(event).stream())
                .toList();
    }

    /** Returns how long after an event its message left for a node, or 0 if that is not recorded. */
    long departureDelayNanos(Dispatch sending, int to, Message message) {
        return departures.get().of(sending.event(), to, message).orElse(sending.timeNanos()) - sending.timeNanos();
    }

    /** Returns the recent messages that no retained event handled, in the order of sending. */
    List<Transmission> undelivered() {
        return List.copyOf(undelivered.values());
    }

    private static <T> List<T> withKey(List<T> sorted, ToLongFunction<T> key, long wanted) {
        int from = countBelow(sorted, key, wanted);
        int to = from;
        while (to < sorted.size() && key.applyAsLong(sorted.get(to)) == wanted) {
            to++;
        }
        return sorted.subList(from, to);
    }

    private static <T> int countBelow(List<T> sorted, ToLongFunction<T> key, long limit) {
        return -1 - Collections.binarySearch(sorted, null, (item, _) -> key.applyAsLong(item) < limit ? -1 : 1);
    }
}
