package dev.lockstep.story;

import com.google.common.collect.Iterables;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Telling;
import dev.lockstep.state.Parts;
import dev.lockstep.state.StateHistory;
import dev.lockstep.state.StateHistory.Section;
import dev.lockstep.state.StateHistory.Variable;
import dev.lockstep.state.StateHistory.Write;
import dev.lockstep.story.DeviationLog.Send;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events that a violation depends on, most relevant first. Nearly every event is in its causal past, so this
 * is a shortest-path search over likely dependencies. It starts from the violation and from the events that handle its
 * values, and leads from an event to its trigger, the rest of its quorum, and the events that put its node in its state.
 * Reads are not observed, so the result is an approximation.
 */
final class CausalSlice {

    private static final int MAX_EVENTS = 120;
    private static final int MAX_DISTANCE = 60;

    // The distances of the starting points, other than the violation and the paths of its values.
    private static final int DECISIVE = 5;
    private static final int HANDLED_VALUE = 12;
    private static final int FAULT = 4;
    private static final int IN_TRACE = 30;
    private static final int UNINVOLVED_NODE = 8;

    // The lengths of the dependencies.
    private static final int TRIGGER = 7;
    private static final int QUORUM = 8;
    private static final int RESTART = 10;
    private static final int CONTROL_STATE = 12;
    private static final int ROUTINE = 10;

    /** How many events of a node are searched for a quorum or a request. */
    private static final int MAX_SEARCHED = 300;

    private static final int DECISIVE_DEVIATIONS = 6;
    private static final int MAX_CONTRIBUTIONS = 4;
    private static final int LAST_NOTABLE_EVENTS = 2;

    private record Candidate(long event, int distance) {}

    private final Recording recording;
    private final EventGraph graph;
    private final StateHistory state;
    private final KeyFields keyFields;
    private final long end;
    private final PriorityQueue<Candidate> candidates = new PriorityQueue<>(
            Comparator.comparingInt(Candidate::distance).thenComparingLong(candidate -> -candidate.event()));
    private final Map<Integer, TreeSet<Long>> majorEvents = new HashMap<>();
    private final Map<Integer, TreeSet<Long>> crashesAndRestarts = new HashMap<>();
    private final Set<Long> significant = new HashSet<>();

    private CausalSlice(Recording recording, StateHistory state, KeyFields keyFields) {
        this.recording = recording;
        this.graph = recording.graph();
        this.state = state;
        this.keyFields = keyFields;
        this.end = recording.focusEvent();
    }

    static List<Dispatch> of(
            Recording recording,
            TracedValues values,
            List<ValueOrigins.Origin> origins,
            StateHistory state,
            KeyFields keyFields) {
        CausalSlice slice = new CausalSlice(recording, state, keyFields);
        if (recording.failedAtEnd() && !recording.scope().nodes().isEmpty()) {
            slice.startFromNamedNodes();
        } else if (recording.violation() != null) {
            slice.start(slice.end, -1);
        }
        origins.forEach(origin ->
                origin.hops().forEach(hop -> slice.start(hop.event(), slice.isOnClient(hop) ? IN_TRACE : 0)));
        slice.startFromProtocolEvents();
        slice.startFromWrites(values);
        slice.startFromDeviations();
        recording.trace().sentences().forEach(sentence -> slice.start(sentence.event(), IN_TRACE));
        return slice.search();
    }

    private boolean isOnClient(Dispatch event) {
        return recording.cluster().isClient(event.node()) && !recording.scope().names(event.node());
    }

    /** Starts from the last event of each node of the violation, and from its last major or related protocol events. */
    private void startFromNamedNodes() {
        ViolationScope scope = recording.scope();
        List<ObservedEvent> latestFirst = recording.relevantEvents().reversed();
        int distance = -1;
        for (int node : scope.nodes().stream().limit(MAX_DISTANCE).toArray()) {
            Stream<Long> last = graph.backFrom(node, end).stream().limit(1).map(Dispatch::event);
            Stream<Long> notable = latestFirst.stream()
                    .filter(event -> event.node() == node)
                    .filter(event -> recording.isMajor(event) || scope.sharedWith(event.payload()) > 0)
                    .map(ObservedEvent::event)
                    .distinct()
                    .limit(LAST_NOTABLE_EVENTS);
            for (long event : Stream.concat(last, notable).toList()) {
                start(event, distance);
            }
            // many nodes must not displace the paths of the values
            distance++;
        }
    }

    private void startFromProtocolEvents() {
        ViolationScope scope = recording.scope();
        Map<String, List<ObservedEvent>> related = new LinkedHashMap<>();
        List<ObservedEvent> faults = new ArrayList<>();
        for (ObservedEvent event : recording.relevantEvents()) {
            ProtocolEvent payload = event.payload();
            if (event.event() > end) {
                break;
            } else if (EventRecorder.isCrashOrRestart(payload)) {
                crashesAndRestarts
                        .computeIfAbsent(event.node(), first -> new TreeSet<>())
                        .add(event.event());
                significant.add(event.event());
            } else if (payload instanceof FaultEvent) {
                faults.add(event);
            } else if (recording.isMajor(event)) {
                majorEvents
                        .computeIfAbsent(event.node(), first -> new TreeSet<>())
                        .add(event.event());
                start(event.event(), recording.violation() == null ? IN_TRACE : MAX_DISTANCE);
            }
            boolean isRelated = scope.indexes().isEmpty()
                    ? scope.sharedWith(payload) > 0
                    : recording.indexEvents().contains(event);
            if (isRelated && recording.formatter().describe(event).weight() != Telling.Weight.DETAIL) {
                related.computeIfAbsent(event.node() + " " + payload.getClass().getName(), first -> new ArrayList<>())
                        .add(event);
            }
        }
        related.values()
                .forEach(events ->
                        ends(events).forEach(event -> start(event.event(), HANDLED_VALUE + penalty(event.node()))));
        faults.removeIf(fault -> !recording.isMajor(fault));
        for (int age = 0; age < faults.size(); age++) {
            start(faults.get(faults.size() - 1 - age).event(), FAULT * (1 + age));
        }
    }

    /** Starts from the messages in which Byzantine nodes deviated, each with a counterpart. The first ones precede all else. */
    private void startFromDeviations() {
        if (recording.recorder().deviations().periods().isEmpty()) {
            return;
        }
        MessageTrace messages = recording.messages();
        List<List<Send>> ranked = messages.ranked(this::changesFields);
        long decisive = Math.min(DECISIVE_DEVIATIONS, messages.decisive(ranked));
        for (int rank = 0; rank < Math.min(MAX_EVENTS, ranked.size()); rank++) {
            List<Send> copies = ranked.get(rank);
            int distance = rank < decisive ? -1 : HANDLED_VALUE + UNINVOLVED_NODE + rank;
            startFromCopy(copies, distance);
            startFromCopy(recording.formatter().deviations().conflicts(copies.get(0)), distance);
        }
    }

    /** Starts from the sending and the delivery of one copy, preferably to a node of the violation. */
    private void startFromCopy(List<Send> copies, int distance) {
        copies.stream()
                .min(Comparator.comparing((Send copy) -> copy.delivery == 0 || copy.delivery > end)
                        .thenComparingInt(copy -> penalty(copy.to)))
                .ifPresent(copy -> {
                    start(copy.delivery, distance);
                    start(copy.event, distance + DECISIVE);
                });
    }

    /** Starts from the events that stored a traced value, and from those that committed it, replaced it or lost it from storage. */
    private void startFromWrites(TracedValues values) {
        Map<String, List<Long>> stores = new LinkedHashMap<>();
        for (Variable variable : state.variables()) {
            int before = 0;
            for (Write write : variable.writes()) {
                if (write.isExact()
                        && write.event() <= end
                        && recording.cluster().isReplica(variable.node())) {
                    boolean isRemoved = variable.section() == Section.STORAGE && (before & ~write.tags()) != 0;
                    if (isReplaced(before, write)
                            || (isRemoved && significant.contains(write.event()))
                            || values.commits(write)) {
                        start(write.event(), DECISIVE + penalty(variable.node()));
                    } else if (isRemoved) {
                        start(write.event(), IN_TRACE);
                    } else if (write.tags() > TracedValues.INDEX
                            || (write.tags() != 0 && variable.section() == Section.STORAGE)) {
                        String collection =
                                variable.node() + " " + variable.path().replaceAll("\\[.*", "");
                        stores.computeIfAbsent(collection, first -> new ArrayList<>())
                                .add(write.event());
                    }
                }
                before = write.tags();
            }
        }
        for (List<Long> events : stores.values()) {
            ends(events.stream()
                            .distinct()
                            .sorted()
                            .map(graph::event)
                            .filter(Objects::nonNull)
                            .toList())
                    .forEach(event -> start(event.event(), HANDLED_VALUE + penalty(event.node())));
        }
    }

    /** Returns whether a command at the violation's index was overwritten with another entry for that index. */
    private static boolean isReplaced(int before, Write write) {
        return before > TracedValues.INDEX && (before & write.tags() & TracedValues.INDEX) != 0;
    }

    /** Returns the first two and the last item, so that repetitions do not fill the slice. */
    private static <T> List<T> ends(List<T> items) {
        return items.size() <= 3 ? items : List.of(items.get(0), items.get(1), items.getLast());
    }

    private int penalty(int node) {
        return recording.scope().names(node) ? 0 : UNINVOLVED_NODE;
    }

    private void start(long event, int distance) {
        significant.add(event);
        offer(event, distance);
    }

    private void offer(@Nullable Long event, int distance) {
        if (event != null && event <= end && distance <= MAX_DISTANCE) {
            candidates.add(new Candidate(event, distance));
        }
    }

    private List<Dispatch> search() {
        Map<Long, Dispatch> selected = new LinkedHashMap<>();
        while (!candidates.isEmpty() && selected.size() < MAX_EVENTS) {
            Candidate next = candidates.remove();
            Dispatch event = graph.event(next.event());
            if (event != null && selected.putIfAbsent(event.event(), event) == null && event.node() >= 0) {
                followMessages(event, next.distance());
                followState(event, next.distance());
            }
        }
        return List.copyOf(selected.values());
    }

    private void followMessages(Dispatch event, int distance) {
        Dispatch sending =
                event.kind() == Dispatch.Kind.MESSAGE && event.from() >= 0 ? graph.event(event.cause()) : null;
        if (sending == null) {
            return;
        }
        Dispatch request = request(event, sending);
        // a sync completion only releases a response that an earlier event decided on
        offer(
                request.event(),
                distance + TRIGGER + (isRoutine(request) ? ROUTINE : 0) + (isOnClient(request) ? IN_TRACE : 0));
        offer(sending.event(), distance + TRIGGER + 2 * ROUTINE + (isOnClient(sending) ? IN_TRACE : 0));
        if (significant.contains(event.event())) {
            quorum(event).forEach(other -> offer(other.event(), distance + QUORUM));
            contributions(event).forEach(other -> offer(other, distance + QUORUM));
        }
    }

    /** Returns the event that led to a message: its sending, or the request that a node answers after its sync. */
    private Dispatch request(Dispatch delivery, Dispatch sending) {
        if (!graph.isSyncCompletion(sending)) {
            return sending;
        }
        return graph.backFrom(sending.node(), sending.event()).stream()
                .limit(MAX_SEARCHED)
                .filter(event -> event.kind() == Dispatch.Kind.MESSAGE
                        && event.from() == delivery.node()
                        && !graph.isSyncCompletion(event))
                .filter(event -> event.event() <= sending.cause() && isSameInstance(event, delivery))
                .findFirst()
                .orElse(sending);
    }

    /** Returns the latest message of the same type and instance from each other replica, ignoring redundant copies. */
    private Collection<Dispatch> quorum(Dispatch last) {
        Map<Integer, Dispatch> bySender = new TreeMap<>();
        String kind = ((Message) last.content()).kindName();
        long since = latest(majorEvents, last.node(), last.event());
        for (Dispatch event : Iterables.limit(graph.backFrom(last.node(), last.event() - 1), MAX_SEARCHED)) {
            if (event.kind() == Dispatch.Kind.START || event.event() <= since) {
                break;
            } else if (event.content() instanceof Message message
                    && message.kindName().equals(kind)
                    && recording.cluster().isReplica(event.from())
                    && isSameInstance(event, last)
                    && (event.from() != last.from() || event.contentHash() == last.contentHash())
                    && !graph.isSyncCompletion(event)) {
                bySender.merge(
                        event.from(),
                        event,
                        (later, earlier) -> changesFields(later) || !changesFields(earlier) ? later : earlier);
            }
        }
        return bySender.values();
    }

    /**
     * Returns the earlier messages in the tallies that an event adds to, whatever their type or term. A tally is a set or
     * array of numbers, or a collection whose key is the sender.
     */
    private List<Long> contributions(Dispatch event) {
        TreeSet<Long> events = new TreeSet<>();
        String key = "[" + event.from() + "]";
        for (Write write : state.writesOf(event.event())) {
            Variable changed = write.variable();
            if (changed.section() == Section.FIELD && changed.path().endsWith(key)) {
                String prefix = changed.path().substring(0, changed.path().length() - key.length());
                for (int peer = 0;
                        peer < Math.min(MAX_SEARCHED, recording.cluster().replicas());
                        peer++) {
                    Dispatch writer = writerOf(state.field(changed.node(), prefix + "[" + peer + "]"), event);
                    if (writer != null && writer.from() == peer) {
                        events.add(writer.event());
                    }
                }
            } else if (KeyFields.isTally(write)) {
                Optional.ofNullable(writerOf(changed, event)).ifPresent(writer -> events.add(writer.event()));
            }
        }
        return events.descendingSet().stream().limit(MAX_CONTRIBUTIONS).toList();
    }

    /** Returns the message that wrote the value that a field has before an event, or null. */
    private @Nullable Dispatch writerOf(@Nullable Variable field, Dispatch event) {
        Write write = field == null ? null : field.at(event.event() - 1);
        Dispatch writer = write == null || write.text() == null || !write.isExact() ? null : graph.event(write.event());
        return writer != null && writer.kind() == Dispatch.Kind.MESSAGE ? writer : null;
    }

    /** Returns false if two messages name different log entries or operations. */
    private static boolean isSameInstance(Dispatch one, Dispatch other) {
        Map<String, Object> identifiers = new HashMap<>();
        boolean[] isSame = {true};
        for (Dispatch event : List.of(one, other)) {
            Parts.fields(
                    event.content() instanceof Message message ? Envelope.open(message) : event.content(),
                    (field, value) -> {
                        if (ViolationScope.namesEntry(field, value) || field.equals("operationId")) {
                            isSame[0] &= value.equals(identifiers.computeIfAbsent(field, first -> value));
                        }
                    });
        }
        return isSame[0];
    }

    private void followState(Dispatch event, int distance) {
        offer(
                latest(crashesAndRestarts, event.node(), event.event()),
                distance + (event.kind() == Dispatch.Kind.START ? 1 : RESTART));
        offer(latest(majorEvents, event.node(), event.event()), distance + CONTROL_STATE);
        for (Variable field : keyFields.of(event.node())) {
            Write write = field.at(event.event() - 1);
            // what a node had before its crash shows what it has forgotten
            write = write != null && write.text() == null ? field.at(write.event() - 1) : write;
            if (write != null
                    && write.isExact()
                    && (field.isKey() || KeyFields.isControlState(field.path()))
                    && !write.equals(field.writes().get(0))) {
                offer(write.event(), distance + CONTROL_STATE);
            }
        }
    }

    private boolean changesFields(Dispatch event) {
        return state.writesOf(event.event()).stream()
                .anyMatch(write -> write.variable().section() == Section.FIELD);
    }

    private boolean isRoutine(Dispatch event) {
        return !significant.contains(event.event())
                && state.writesOf(event.event()).stream()
                        .noneMatch(write ->
                                KeyFields.isControlState(write.variable().path()));
    }

    private static long latest(Map<Integer, TreeSet<Long>> events, int node, long before) {
        TreeSet<Long> ofNode = events.get(node);
        return ofNode == null ? 0 : Objects.requireNonNullElse(ofNode.lower(before), 0L);
    }
}
