package dev.lockstep.story;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import dev.lockstep.byzantine.DeviationListener;
import dev.lockstep.byzantine.MessageRound;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Envelope;
import dev.lockstep.node.Internal;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.state.ContentText;
import dev.lockstep.state.Parts;
import dev.lockstep.trace.Dispatch;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records when nodes are Byzantine, and their most recent messages. It only observes the run. */
@Internal
@LookupOnly("rounds are found by key")
public final class DeviationLog implements DeviationListener {

    static final int NO_TWIN = -1;

    private static final int MAX_EVENTS = 100_000;
    private static final int MAX_POSTPONED = 500;

    /** A type of which one instance sends more different messages in a round is not a proposal or a vote. */
    private static final int MAX_BROADCASTS = 3;

    private final List<Period> periods = new ArrayList<>();
    private final TreeMap<Long, Activity> byEvent = new TreeMap<>();
    private final Map<List<Object>, List<Send>> rounds = new HashMap<>();

    /** Alterations that a twin has not sent yet. It may send them in a later event, or never. */
    private final Queue<Send> postponed = EvictingQueue.create(MAX_POSTPONED);

    private long event;
    private long discarded;
    private boolean isStopped;

    /** How a message relates to what the node's code sent. */
    enum Kind {
        UNCHANGED,
        ALTERED,
        INJECTED,
        WITHHELD
    }

    /** The time during which a node has one behaviour. */
    static final class Period {
        final int node;
        final String behaviour;
        final long firstEvent;
        final long fromNanos;
        long endEvent = Long.MAX_VALUE;
        long toNanos = Long.MAX_VALUE;
        boolean hasTwins;

        private Period(int node, String behaviour, long firstEvent, long fromNanos) {
            this.node = node;
            this.behaviour = behaviour;
            this.firstEvent = firstEvent;
            this.fromNanos = fromNanos;
        }
    }

    /** One copy of a message of a Byzantine node. The callbacks and its delivery each supply some of its fields. */
    static final class Send {
        final long event;
        final int from;
        final int to;
        final Message message;

        /** The hash of the content, without envelopes. */
        final long hash;

        Kind kind = Kind.UNCHANGED;
        String behaviour = "";
        int twin = NO_TWIN;

        /** What the node's code sent, or null if the message is injected. */
        @Nullable
        Message original;

        /** The first event that handled it, or 0. */
        long delivery;

        /** The sender's messages of the same type and round, including this one; empty if it has no round. */
        private List<Send> round = List.of();

        private Send(long event, int from, int to, Message message) {
            this.event = event;
            this.from = from;
            this.to = to;
            this.message = message;
            this.original = message;
            this.hash = hashOf(message);
        }

        /** Returns the twin that sent it. A node without twins is its own first instance. */
        int instance() {
            return Math.max(0, twin);
        }

        /** Returns what its envelopes say, such as who signed it. */
        String remarks() {
            return ContentText.remarks(message);
        }

        boolean is(int receiver, Message other) {
            return to == receiver
                    && kind != Kind.WITHHELD
                    && hash == hashOf(other)
                    && remarks().equals(ContentText.remarks(other));
        }
    }

    /** What a Byzantine node did in one event. */
    private static final class Activity {
        final List<Send> sends = new ArrayList<>();
        final List<Integer> twins = new ArrayList<>(2);
    }

    /** Begins an event. The listener is not told of unchanged messages, so they are added when they are handled. */
    public void dispatched(Dispatch dispatch) {
        event = dispatch.event();
        if (!periods.isEmpty() && EventGraph.isRemote(dispatch) && isByzantine(dispatch.from(), dispatch.cause())) {
            Message message = (Message) dispatch.content();
            // an injected copy may be followed by the original
            Send send = first(
                            sentBy(dispatch.cause()),
                            dispatch.node(),
                            message,
                            known -> known.delivery == 0 || known.kind != Kind.INJECTED)
                    .orElseGet(() -> add(new Send(dispatch.cause(), dispatch.from(), dispatch.node(), message)));
            send.delivery = send.delivery == 0 ? event : send.delivery;
        }
    }

    /** Ignores the rest of the run. */
    void stop() {
        isStopped = true;
    }

    /** Notes the beginning or end of a Byzantine behaviour, and ignores other events. */
    public void observe(long timeNanos, int node, ProtocolEvent payload) {
        if (payload instanceof NodeLifecycle.Compromised began) {
            periods.add(new Period(node, began.behaviour(), event, timeNanos));
        } else if (payload instanceof NodeLifecycle.Reformed ended) {
            periodsOf(node, event).stream()
                    .filter(period -> period.behaviour.equals(ended.behaviour()))
                    .findFirst()
                    .ifPresent(period -> {
                        period.endEvent = event;
                        period.toNanos = timeNanos;
                    });
        }
    }

    @Override
    public void altered(int node, String behaviour, int to, @Nullable Message original, List<Message> sent) {
        if (isStopped) {
            return;
        }
        List<Message> added = new ArrayList<>(sent);
        Message replaced = original != null && added.remove(original) ? null : original;
        if (replaced != null && added.isEmpty()) {
            Send withheld = add(new Send(event, node, to, replaced));
            withheld.kind = Kind.WITHHELD;
            withheld.behaviour = behaviour;
        }
        for (Message message : added) {
            Send send = first(sentBy(event), to, message, known -> known.kind == Kind.UNCHANGED)
                    .orElseGet(() -> addOrPostpone(new Send(event, node, to, message)));
            send.kind = replaced == null ? Kind.INJECTED : Kind.ALTERED;
            send.behaviour = behaviour;
            send.original = replaced;
        }
    }

    @Override
    public void handledByTwin(int node, int twin) {
        if (isStopped) {
            return;
        }
        periodsOf(node, event).forEach(period -> period.hasTwins = true);
        List<Integer> twins = activity(event).twins;
        if (!twins.contains(twin)) {
            twins.add(twin);
        }
    }

    @Override
    public void sentByTwin(int node, int twin, int to, Message message) {
        if (to == node || isStopped) {
            return;
        }
        Send send = add(new Send(event, node, to, message));
        send.twin = twin;
        first(postponed, to, message, known -> known.from == node).ifPresent(alteration -> {
            postponed.remove(alteration);
            send.kind = alteration.kind;
            send.behaviour = alteration.behaviour;
            send.original = alteration.original;
        });
    }

    private static Optional<Send> first(Collection<Send> sends, int to, Message message, Predicate<Send> isEligible) {
        return sends.stream()
                .filter(known -> isEligible.test(known) && known.is(to, message))
                .findFirst();
    }

    private Send addOrPostpone(Send send) {
        if (twinsOf(event).isEmpty()) {
            return add(send);
        }
        postponed.add(send);
        return send;
    }

    private Send add(Send send) {
        activity(send.event).sends.add(send);
        List<Object> key = roundOf(send);
        if (!key.isEmpty()) {
            send.round = rounds.computeIfAbsent(key, first -> new ArrayList<>());
            send.round.add(send);
        }
        return send;
    }

    private Activity activity(long number) {
        if (byEvent.size() > MAX_EVENTS) {
            for (Send old : Objects.requireNonNull(byEvent.pollFirstEntry()).getValue().sends) {
                rounds.remove(roundOf(old));
                discarded += old.kind == Kind.UNCHANGED ? 0 : 1;
            }
        }
        return byEvent.computeIfAbsent(number, first -> new Activity());
    }

    private static List<Object> roundOf(Send send) {
        return roundOf(send.from, send.message);
    }

    /**
     * Returns a key for a sender's messages of one type and round; empty if there is no round. An enum, such as the phase
     * of a vote, counts as part of the type, and so does the signer of a forwarded message.
     */
    static List<Object> roundOf(int from, Message message) {
        OptionalLong round = MessageRound.of(message);
        if (round.isEmpty()) {
            return List.of();
        }
        List<Object> key =
                new ArrayList<>(List.of(from, message.kindName(), round.getAsLong(), ContentText.remarks(message)));
        Parts.fields(Envelope.open(message), (field, value) -> {
            if (value instanceof Enum) {
                key.add(value);
            }
        });
        return key;
    }

    private static long hashOf(Message message) {
        return Envelope.open(message).contentHash();
    }

    /**
     * Returns the sender's messages of the same type and round whose content differs because of twins or alterations. If
     * its code does not send all nodes the same in a round, only the versions of one original qualify.
     */
    List<Send> otherVersions(Send send) {
        if (send.kind == Kind.WITHHELD || send.round.isEmpty()) {
            return List.of();
        }
        boolean isBroadcast = isBroadcast(send.round);
        return (isBroadcast ? send.round : sentBy(send.event))
                .stream()
                        .filter(other -> other.hash != send.hash && other.kind != Kind.WITHHELD)
                        .filter(other -> other.instance() != send.instance()
                                || other.kind != Kind.UNCHANGED
                                || send.kind != Kind.UNCHANGED)
                        .filter(other -> isBroadcast
                                || (send.original != null
                                        && send.original.equals(other.original)
                                        && roundOf(other).equals(roundOf(send))))
                        .toList();
    }

    /** Returns false if the code of an instance sent many different messages, or different ones to different nodes. */
    private static boolean isBroadcast(List<Send> round) {
        Map<Integer, Map<Long, BitSet>> receivers = new TreeMap<>();
        for (Send send : round) {
            Message original = send.original;
            // the original of an altered message may belong to another round
            if (original != null
                    && (send.kind != Kind.ALTERED || MessageRound.of(original).equals(MessageRound.of(send.message)))) {
                Map<Long, BitSet> byContent = receivers.computeIfAbsent(send.instance(), first -> new TreeMap<>());
                byContent
                        .computeIfAbsent(
                                send.kind == Kind.ALTERED ? hashOf(original) : send.hash, first -> new BitSet())
                        .set(send.to);
                if (byContent.size() > MAX_BROADCASTS) {
                    return false;
                }
            }
        }
        return receivers.values().stream()
                .map(Map::values)
                .allMatch(sets -> sets.stream().allMatch(one -> sets.stream().allMatch(one::intersects)));
    }

    List<Period> periods() {
        return periods;
    }

    List<Period> periodsOf(int node, long number) {
        return periods.stream()
                .filter(period -> period.node == node && period.firstEvent <= number && number < period.endEvent)
                .toList();
    }

    boolean isByzantine(int node, long number) {
        return !periodsOf(node, number).isEmpty();
    }

    /** Returns the instances that handled an event; none if its node has no twins. */
    List<Integer> twinsOf(long number) {
        Activity activity = byEvent.get(number);
        return activity == null ? List.of() : activity.twins;
    }

    List<Send> sentBy(long number) {
        Activity activity = byEvent.get(number);
        return activity == null ? List.of() : activity.sends;
    }

    /** Returns the record of a message, or null if its sender was correct. */
    @Nullable
    Send find(EventGraph.Transmission sent) {
        return find(sent.cause(), sent.to(), sent.message());
    }

    private @Nullable Send find(long sending, int to, Message message) {
        return first(sentBy(sending), to, message, send -> true).orElse(null);
    }

    /** Returns the record of the message that an event handles, or null. */
    @Nullable
    Send handledBy(Dispatch delivery) {
        if (!EventGraph.isRemote(delivery)) {
            return null;
        }
        return sentBy(delivery.cause()).stream()
                .filter(send -> send.delivery == delivery.event())
                .findFirst()
                .orElseGet(() -> find(delivery.cause(), delivery.node(), (Message) delivery.content()));
    }

    /** Returns the retained messages in the order of their events. */
    Iterable<Send> sends() {
        return Iterables.concat(Iterables.transform(byEvent.values(), activity -> activity.sends));
    }

    /** Returns the number of altered, injected and withheld messages that are no longer retained. */
    long discarded() {
        return discarded;
    }

    /** Returns the number of the latest event that is logged, or -1. */
    long lastEvent() {
        return byEvent.isEmpty() ? -1 : byEvent.lastKey();
    }
}
