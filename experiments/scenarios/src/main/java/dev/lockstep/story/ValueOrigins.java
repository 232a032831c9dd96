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
import java.util.List;
import java.util.Map;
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
            origins.add(new Origin(command.text(), command.bit(), path(lastUse(command), tags -> (tags & command.bit()) != 0)));
        }
        // an entry that no client proposed, such as a no-op, is known only by its index
        Map<Integer, ObservedEvent> lastEntries = new TreeMap<>();
        for (ObservedEvent event : recording.indexEvents().all()) {
            if (event.event() <= end && event.payload() instanceof ReplicaProgress && recording.indexEvents().entryOf(event) != null) {
                lastEntries.put(event.node(), event);
            }
        }
        lastEntries.forEach((node, event) -> {
            if (recording.scope().names(node) && entryTags(event) == TracedValues.INDEX) {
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

    /** Returns where the path of a command ends: at the index on a node of the violation if possible, or else at a client. */
    private long lastUse(TracedValues.Command command) {
        ViolationScope scope = recording.scope();
        return recording.indexEvents().all().stream()
                .filter(event -> event.event() <= end && (entryTags(event) & command.bit()) != 0)
                .min(Comparator.comparing((ObservedEvent event) -> event.event() != end)
                        .thenComparing(event -> !(event.payload() instanceof ReplicaProgress))
                        .thenComparing(event -> !scope.names(event.node())))
                .or(() -> graph.observed().stream()
                        .filter(event -> event.event() <= end && event.payload() instanceof ClientEvent.Succeeded done
                                && (done.operationId() == command.id() || isTraced(done))
                                && (values.tags(done) & command.bit()) != 0)
                        .reduce((earlier, later) -> later))
                .map(ObservedEvent::event)
                .orElse(command.invocation().event());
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
            Dispatch source = isResponse ? at : source(at.node(), at.event(), isValue);
            if (source == null) {
                break;
            }
            hops.put(source.event(), source);
            boolean isReceived = isResponse || (source.from() >= 0 && carries(source, isValue));
            at = isReceived ? graph.event(source.cause()) : null;
        }
        return List.copyOf(hops.values());
    }

    /**
     * Returns the event that brought a value to a node: the last delivery that carried and stored it, or else the first
     * one that carried it. If there is none, the node created the value, in the first event that stored it.
     */
    private @Nullable Dispatch source(int node, long before, IntPredicate isValue) {
        boolean isClient = recording.cluster().isClient(node);
        Dispatch firstDelivery = null;
        Dispatch firstStore = null;
        for (Dispatch event : Iterables.limit(graph.backFrom(node, before), MAX_SEARCHED)) {
            boolean isStored = stores(event, isValue);
            if (carries(event, isValue)) {
                if (isStored && !isClient) {
                    return event;
                }
                firstDelivery = event;
            } else if (isStored && event.kind() != Dispatch.Kind.START) {
                firstStore = event;
            }
        }
        return firstDelivery == null || (firstStore != null && firstStore.event() < firstDelivery.event()) ? firstStore : firstDelivery;
    }

    private boolean carries(Dispatch event, IntPredicate isValue) {
        return event.kind() == Dispatch.Kind.MESSAGE && isValue.test(values.tags(event.content()) | appended(event));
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

    /** Returns whether an event kept the value or a copy of it, and did not merely count a vote for it. */
    private boolean stores(Dispatch event, IntPredicate isValue) {
        for (ObservedEvent emitted : graph.emittedBy(event.event())) {
            Object entry = recording.indexEvents().entryOf(emitted);
            if (entry != null && !(emitted.payload() instanceof ReplicaProgress) && isValue.test(values.tags(entry) | TracedValues.INDEX)) {
                return true;
            }
        }
        return state.writesOf(event.event()).stream().anyMatch(write -> isValue.test(write.tags()));
    }
}
