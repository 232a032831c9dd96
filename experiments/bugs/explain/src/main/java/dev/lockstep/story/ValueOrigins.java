package dev.lockstep.story;

import com.google.common.collect.Iterables;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.state.Parts;
import dev.lockstep.state.StateHistory;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Traces each value of a violation back to where it was proposed: from the node that used it to the message that brought
 * it, to that message's sender, and so on.
 */
final class ValueOrigins {

    private static final int MAX_HOPS = 24;

    /** How many events of a node are searched for the one that brought a value. */
    private static final int MAX_SEARCHED = 50_000;

    /**
     * The path of one value.
     *
     * @param bit its bit in {@link TracedValues#tags}
     * @param hops the events through which it passed, earliest first
     */
    record Origin(String value, int bit, List<Dispatch> hops) {}

    private final Recording recording;
    private final EventGraph graph;
    private final TracedValues values;
    private final StateHistory state;
    private final long end;

    private ValueOrigins(Recording recording, TracedValues values, StateHistory state) {
        this.recording = recording;
        this.graph = recording.graph();
        this.values = values;
        this.state = state;
        this.end = recording.focusEvent();
    }

    static List<Origin> of(Recording recording, TracedValues values, StateHistory state) {
        return new ValueOrigins(recording, values, state).trace();
    }

    private List<Origin> trace() {
        List<Origin> origins = new ArrayList<>();
        for (TracedValues.Command command : values.commands()) {
            for (long use : uses(command)) {
                List<Dispatch> path = path(use, tags -> (tags & command.bit()) != 0);
                // the same command has two origins only if it was proposed twice
                if (origins.stream()
                        .noneMatch(other -> other.bit() == command.bit() && meetOnReplica(other.hops(), path))) {
                    origins.add(new Origin(command.text(), command.bit(), path));
                }
            }
        }
        // an entry that no client proposed, such as a no-op, is known only by its index
        Map<Integer, ObservedEvent> lastEntries = new TreeMap<>();
        for (ObservedEvent event : recording.indexEvents().all()) {
            if (event.event() <= end
                    && event.payload() instanceof ReplicaProgress
                    && recording.indexEvents().entryOf(event) != null) {
                lastEntries.put(event.node(), event);
            }
        }
        lastEntries.forEach((node, event) -> {
            if (values.indexes().size() == 1
                    && recording.scope().names(node)
                    && entryTags(event) == TracedValues.INDEX) {
                origins.add(new Origin(
                        "the entry that " + recording.formatter().name(node) + " applied",
                        TracedValues.INDEX,
                        path(event.event(), tags -> tags == TracedValues.INDEX)));
            }
        });
        origins.removeIf(origin -> origin.hops().isEmpty());
        origins.sort(Comparator.comparingLong(origin -> origin.hops().get(0).event()));
        return origins;
    }

    private boolean meetOnReplica(List<Dispatch> one, List<Dispatch> other) {
        return one.stream().anyMatch(hop -> recording.cluster().isReplica(hop.node()) && other.contains(hop));
    }

    /** Returns the traced values of an event that covers the index. The event itself may omit the command of a read. */
    private int entryTags(ObservedEvent event) {
        Object entry = recording.indexEvents().entryOf(event);
        int tags = entry == null ? 0 : values.tags(entry) | TracedValues.INDEX;
        if (tags == TracedValues.INDEX && entry instanceof ReplicaEvent.Applied) {
            Dispatch delivery = source(event.node(), event.event(), other -> (other & TracedValues.INDEX) != 0);
            return delivery == null ? tags : tags | values.tags(delivery.content());
        }
        return tags;
    }

    /** Returns where the paths of a command end: at the index on the nodes of the violation if possible, or else at a client. */
    private List<Long> uses(TracedValues.Command command) {
        ViolationScope scope = recording.scope();
        Set<Integer> nodes = new HashSet<>();
        List<Long> uses = new ArrayList<>();
        recording.indexEvents().all().stream()
                .filter(event -> event.event() <= end && (entryTags(event) & command.bit()) != 0)
                .sorted(Comparator.comparing((ObservedEvent event) -> event.event() != end)
                        .thenComparing(event -> !(event.payload() instanceof ReplicaProgress))
                        .thenComparing(event -> !scope.names(event.node())))
                .forEachOrdered(event -> {
                    if ((uses.isEmpty() || scope.names(event.node())) && nodes.add(event.node())) {
                        uses.add(event.event());
                    }
                });
        return uses.isEmpty() ? List.of(lastResponse(command)) : uses;
    }

    /** Returns the last traced read of a command's value, or else its response, or else its invocation. */
    private long lastResponse(TracedValues.Command command) {
        if (recording.conflict().isEmpty()
                && graph.emittedBy(end).stream()
                        .anyMatch(event -> (values.tags(event.payload()) & command.bit()) != 0)) {
            return end;
        }
        return graph.observed().reversed().stream()
                .filter(event -> event.event() <= end
                        && event.payload() instanceof ClientEvent.Succeeded done
                        && isTraced(done)
                        && (values.tags(done) & command.bit()) != 0)
                .min(Comparator.comparing(event -> ((ClientEvent) event.payload()).operationId() == command.id()))
                .orElse(command.invocation())
                .event();
    }

    private boolean isTraced(ClientEvent event) {
        return values.commands().stream().anyMatch(command -> command.id() == event.operationId());
    }

    private List<Dispatch> path(long use, IntPredicate isValue) {
        TreeMap<Long, Dispatch> hops = new TreeMap<>();
        Dispatch at = graph.event(use);
        while (at != null && at.node() >= 0 && hops.size() < MAX_HOPS) {
            // a response need not repeat its request, but it leads to the replica that served it
            boolean isResponse = hops.isEmpty() && recording.cluster().isClient(at.node()) && EventGraph.isRemote(at);
            hops.put(at.event(), at);
            Dispatch source = isResponse ? response(at, isValue) : source(at.node(), at.event(), isValue);
            if (source == null) {
                break;
            }
            hops.put(source.event(), source);
            logging(source, at, isValue).ifPresent(event -> hops.put(event.event(), event));
            boolean isReceived = isResponse || (source.from() >= 0 && carries(source, isValue));
            at = isReceived ? graph.event(source.cause()) : null;
        }
        return List.copyOf(hops.values());
    }

    /** Returns the response that brought a value to a client. It need not be the one that completed the quorum. */
    private Dispatch response(Dispatch completion, IntPredicate isValue) {
        return graph.backFrom(completion.node(), completion.event()).stream()
                .limit(recording.cluster().replicas())
                .takeWhile(event ->
                        event.content().getClass() == completion.content().getClass())
                .filter(event -> carries(event, isValue))
                .findFirst()
                .orElse(completion);
    }

    /** Returns the event that gave a value its index, which may be after the value arrived. */
    private Optional<Dispatch> logging(Dispatch arrival, Dispatch use, IntPredicate isValue) {
        return recording.indexEvents().all().stream()
                .filter(event ->
                        event.node() == use.node() && event.event() >= arrival.event() && event.event() < use.event())
                .filter(event -> isValue.test(entryTags(event)))
                .findFirst()
                .map(event -> graph.event(event.event()));
    }

    /** What an event did with a value, from the weakest to the strongest evidence that the node got it then. */
    private enum Use {
        NONE,
        STORED,
        STORED_AT_INDEX,
        REPORTED_AT_INDEX
    }

    /**
     * Returns the event that brought a value to a node: the last delivery with the strongest use of it, or for a client
     * the first one. If there is none, the node created the value, in the first event that stored it.
     */
    private @Nullable Dispatch source(int node, long before, IntPredicate isValue) {
        boolean isClient = recording.cluster().isClient(node);
        // a command does not exist before its invocation
        long earliest = values.commands().stream()
                .filter(command -> isValue.test(command.bit()))
                .mapToLong(command -> command.invocation().event())
                .min()
                .orElse(0);
        Use strongest = Use.NONE;
        Dispatch delivery = null;
        Dispatch creation = null;
        for (Dispatch event : Iterables.limit(graph.backFrom(node, before), MAX_SEARCHED)) {
            if (event.event() < earliest) {
                break;
            }
            Use use = isClient ? Use.NONE : use(event, before, isValue);
            if (!carries(event, isValue)) {
                creation = use == Use.NONE || event.kind() == Dispatch.Kind.START ? creation : event;
            } else if (delivery == null || isClient || use.compareTo(strongest) > 0) {
                strongest = use;
                delivery = event;
            }
        }
        boolean isCreated = delivery == null
                || (isValue.test(TracedValues.INDEX)
                        && strongest == Use.NONE
                        && creation != null
                        && creation.event() < delivery.event());
        return isCreated ? creation : delivery;
    }

    private boolean carries(Dispatch event, IntPredicate isValue) {
        return event.kind() == Dispatch.Kind.MESSAGE
                && isValue.test(values.carriedBy(event.content()) | appended(event));
    }

    /** Returns the traced values of the entry that an event logged, if its message contains that very entry. */
    private int appended(Dispatch event) {
        int[] tags = {0};
        for (ObservedEvent emitted : graph.emittedBy(event.event())) {
            Object entry = recording.indexEvents().entryOf(emitted);
            if (entry != null) {
                Parts.visit(event.content(), (field, part) -> {
                    tags[0] |= entry.equals(part) ? values.tags(entry) | TracedValues.INDEX : 0;
                    return true;
                });
            }
        }
        return tags[0];
    }

    /** Ignores copies of the value that the node discarded before the event {@code until}. */
    private Use use(Dispatch event, long until, IntPredicate isValue) {
        for (ObservedEvent emitted : graph.emittedBy(event.event())) {
            Object entry = recording.indexEvents().entryOf(emitted);
            if (entry != null
                    && !(emitted.payload() instanceof ReplicaProgress)
                    && isValue.test(values.tags(entry) | TracedValues.INDEX)) {
                return Use.REPORTED_AT_INDEX;
            }
        }
        return state.writesOf(event.event()).stream()
                .filter(write -> isValue.test(write.tags())
                        && (write.event() == until
                                || write.equals(write.variable().at(until - 1))))
                .map(write -> (write.tags() & TracedValues.INDEX) == 0 ? Use.STORED : Use.STORED_AT_INDEX)
                .max(Comparator.naturalOrder())
                .orElse(Use.NONE);
    }
}
