package dev.lockstep.scenario.checks;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.Suggestions;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.checks.MissingMessages.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Checks {@link Delivery} in one group: duplicates and order at each event, and losses at the end. */
final class DeliveryCheck implements Invariant {

    private static final String SEQUENCE = "sequence";

    private final Delivery settings;
    private final Cluster cluster;
    private final MissingMessages missing;
    private final boolean isOrdered;
    private final Map<String, Message> messages = new LinkedHashMap<>();

    /** The places of the messages that were sent and have not arrived, if the order is checked. */
    private final Map<String, Place> places = new HashMap<>();

    /** The messages that were sent and have arrived, by their position in their stream. */
    private final Map<OrderedStream, NavigableMap<Long, Message>> streams = new HashMap<>();

    private final Map<Integer, Long> restartNanos = new HashMap<>();
    private final Set<String> otherEvents = new HashSet<>();
    private final BitSet consumers = new BitSet();
    private final BitSet down = new BitSet();
    private final List<Undecided> undecided = new ArrayList<>();
    private long events;

    /** Once two messages share an id, neither a duplicate nor a wrong order can be told. */
    private boolean hasSharedIds;

    /** The messages whose order is known. Sequence numbers may start again when their sender does. */
    private record OrderedStream(int sender, String key, long sinceNanos) {}

    private record Place(OrderedStream stream, long position) {}

    DeliveryCheck(Delivery settings, Cluster cluster, MissingMessages missing, boolean isOrdered) {
        this.settings = settings;
        this.cluster = cluster;
        this.missing = missing;
        this.isOrdered = isOrdered;
        if (settings.order() && !isOrdered) {
            undecided.add(new Undecided(Delivery.NAME, "the order", 0, ApplicationChecks.UNORDERED));
        }
    }

    @Override
    public String name() {
        return Delivery.NAME;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ApplicationEvent.class, NodeLifecycle.class);
    }

    @Override
    public List<String> requiredEvents() {
        return List.of(settings.sent(), settings.received());
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
        } else if (event instanceof NodeLifecycle.Started started && started.restart()) {
            down.clear(node);
            restartNanos.put(node, timeNanos);
        } else if (event instanceof ApplicationEvent named && requiredEvents().contains(named.name())) {
            events++;
            Message message = messages.computeIfAbsent(ApplicationChecks.field(name(), named, "id"), Message::new);
            if (named.name().equals(settings.received())) {
                receive(message, timeNanos, node);
                missing.received(message, timeNanos);
            } else {
                send(message, timeNanos, node, named);
            }
            if (message.isReceived()) {
                Optional.ofNullable(places.remove(message.id)).ifPresent(place -> checkOrder(message, place));
            }
        } else if (event instanceof ApplicationEvent other) {
            otherEvents.add(other.name());
        }
    }

    private void send(Message message, long timeNanos, int node, ApplicationEvent event) {
        String key = event.fields().getOrDefault("key", "");
        message.sends++;
        message.senderStartNanos = restartNanos.getOrDefault(node, 0L);
        if (message.isSent()) {
            message.isShared |= message.sender != node || !message.key.equals(key);
            hasSharedIds |= message.isShared;
            return;
        }
        message.key = key;
        message.sender = node;
        message.sentNanos = timeNanos;
        if (settings.order() && isOrdered) {
            boolean isNumbered = event.fields().containsKey(SEQUENCE);
            OrderedStream stream = new OrderedStream(node, key, isNumbered ? restartNanos.getOrDefault(node, 0L) : -1);
            places.put(
                    message.id,
                    new Place(stream, isNumbered ? ApplicationChecks.integer(name(), event, SEQUENCE) : events));
        }
    }

    private void receive(Message message, long timeNanos, int node) {
        consumers.set(node);
        message.receivedNanos.add(timeNanos);
        if (!message.isReceived()) {
            message.receiver = node;
            message.firstReceivedNanos = timeNanos;
            message.arrival = events;
        } else if (!settings.duplicates() && !hasSharedIds) {
            throw violation("message " + message.id + " was processed " + firstDelivery(message) + ", and again by "
                            + cluster.nameOf(node)
                            + (message.sends > 1 ? "; its id was sent " + message.sends + " times" : ""))
                    .rule("message-duplicated")
                    .key(message.id)
                    .nodes(IntStream.of(message.receiver, node).distinct().toArray());
        }
    }

    private void checkOrder(Message message, Place place) {
        NavigableMap<Long, Message> stream = streams.computeIfAbsent(place.stream, absent -> new TreeMap<>());
        stream.put(place.position, message);
        Optional.ofNullable(stream.lowerEntry(place.position))
                .ifPresent(before -> requireOrder(before.getValue(), message));
        Optional.ofNullable(stream.higherEntry(place.position))
                .ifPresent(after -> requireOrder(message, after.getValue()));
    }

    private void requireOrder(Message earlier, Message later) {
        if (later.arrival < earlier.arrival && !hasSharedIds) {
            throw violation(cluster.nameOf(earlier.sender) + " sent message " + earlier.id + " before " + later.id
                            + ", but "
                            + later.id + " was processed " + firstDelivery(later) + ", before " + earlier.id + " "
                            + firstDelivery(earlier))
                    .rule("message-reordered")
                    .key(earlier.id, later.id)
                    .nodes(IntStream.of(earlier.sender, later.receiver, earlier.receiver)
                            .distinct()
                            .toArray());
        }
    }

    private String firstDelivery(Message message) {
        return "by " + cluster.nameOf(message.receiver) + " at " + ApplicationChecks.time(message.firstReceivedNanos);
    }

    @Override
    public void finish(long endNanos) {
        if (consumers.isEmpty()
                && otherEvents.stream().anyMatch(other -> Suggestions.isMisspelling(other, settings.received()))) {
            return;
        }
        List<Message> ambiguous =
                messages.values().stream().filter(Message::isAmbiguous).toList();
        if (!ambiguous.isEmpty()) {
            undecided.add(new Undecided(
                    name(),
                    "ambiguous ids",
                    0,
                    "ids that were sent more than once (" + MissingMessages.ids(ambiguous)
                            + ") may hide a loss; make each id unique across producers, keys and restarts"));
        }
        missing.decide(List.copyOf(messages.values()), likelyCause(), endNanos)
                .ifPresent(reason -> undecided.add(new Undecided(name(), "the end of the run", 0, reason)));
    }

    /** Returns a clause for the report of a loss. Once all faults have healed, a node is down only by its own doing. */
    private String likelyCause() {
        return consumers.isEmpty()
                ? "; there has been no event " + settings.received()
                : consumers.stream()
                        .filter(down::get)
                        .mapToObj(node -> "; the consumer " + cluster.nameOf(node) + " has exited")
                        .findFirst()
                        .orElse("");
    }

    @Override
    public List<Undecided> undecided() {
        return List.copyOf(undecided);
    }

    @Override
    public Examined examined() {
        List<Message> sent = messages.values().stream().filter(Message::isSent).toList();
        long arrived = sent.stream().filter(Message::isReceived).count();
        return Examined.of(arrived, "messages").awaiting(arrived < sent.size(), "messages in flight");
    }
}
