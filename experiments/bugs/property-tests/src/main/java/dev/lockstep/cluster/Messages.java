package dev.lockstep.cluster;

import dev.lockstep.hosting.EncodedMessage;
import dev.lockstep.kernel.Arrival;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.QuorumRpc;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * An immutable selection of the messages between nodes. {@link TestCluster#messages} selects all; each filter narrows the
 * selection.
 *
 * <pre>{@code
 * MessageRule acks = cluster.messages().to(leader).ofKind("Appended").hold();
 * acks.release();
 * }</pre>
 *
 * <p>Rules apply when a message arrives, so they also catch messages that are already in flight. They act above the transport:
 * an in-order link does not retransmit a dropped message, and later messages overtake a held one.
 */
public final class Messages {

    private final TestCluster cluster;
    private final Predicate<Arrival> filter;
    private final String text;
    private final List<String> kinds;

    /**
     * A message with its sender and receiver.
     *
     * @param message the protocol's own object: the value of a signed message, the body of a {@link QuorumRpc} message,
     *     or a hosted library's message
     */
    public record Envelope(int from, int to, Object message) {}

    Messages(TestCluster cluster) {
        this(cluster, arrival -> true, "messages", List.of());
    }

    private Messages(TestCluster cluster, Predicate<Arrival> filter, String text, List<String> kinds) {
        this.cluster = cluster;
        this.filter = filter;
        this.text = text;
        this.kinds = kinds;
    }

    /** Selects only messages sent by one of the given nodes. */
    public Messages from(int... senders) {
        List<Integer> nodes = cluster.requireNodes(senders);
        return and(" from " + nodes, arrival -> nodes.contains(arrival.from()));
    }

    /** Selects only messages addressed to one of the given nodes. */
    public Messages to(int... receivers) {
        List<Integer> nodes = cluster.requireNodes(receivers);
        return and(" to " + nodes, arrival -> nodes.contains(arrival.to()));
    }

    /**
     * Selects only messages with one of these {@linkplain Message#kindName kind names}, by default the simple name of
     * their class. The test fails at its end if a rule names a kind that the protocol is not known to have.
     */
    public Messages ofKind(String... names) {
        if (names.length == 0) {
            throw new IllegalArgumentException("names=[] must contain at least one kind");
        }
        List<String> wanted = Arrays.asList(names.clone());
        List<String> all = new ArrayList<>(kinds);
        all.addAll(wanted);
        return new Messages(
                cluster,
                filter.and(arrival -> wanted.contains(arrival.message().kindName())),
                text + " of kind " + String.join(" or ", wanted),
                all);
    }

    /**
     * Selects only messages of the given type, which may also be that of a signed value, of a {@link QuorumRpc} body
     * or of a hosted library's message.
     */
    public Messages ofType(Class<?> type) {
        return and(" of type " + type.getSimpleName(), arrival -> type.isInstance(as(type, arrival.message())));
    }

    /** Selects only messages of the given type that satisfy a condition. */
    public <M> Messages ofType(Class<M> type, Predicate<? super M> condition) {
        return ofType(type).and(" that match", arrival -> condition.test(type.cast(as(type, arrival.message()))));
    }

    /** Selects only messages that satisfy a condition, which must not advance the cluster. */
    public Messages where(Predicate<Envelope> condition) {
        return and(" that match", arrival -> condition.test(envelope(arrival)));
    }

    /** Adds a rule that holds the selected messages until they are released. */
    public MessageRule hold() {
        return cluster.rules().add(new MessageRule(cluster, this, false));
    }

    /** Adds a rule that drops the selected messages, including those already held. */
    public MessageRule drop() {
        return cluster.rules().add(new MessageRule(cluster, this, true));
    }

    /** Returns the selected messages that are currently held, oldest first. */
    public List<Envelope> held() {
        return cluster.rules().held(this).stream().map(Messages::envelope).toList();
    }

    /**
     * Delivers the selected messages that are held now, oldest first. The rules remain in force for later ones.
     *
     * @throws AssertionError if none is held
     */
    public void release() {
        cluster.rules().deliver(requireHeld());
    }

    /**
     * Delivers the oldest of the selected messages that are held now.
     *
     * @throws AssertionError if none is held
     */
    public void releaseNext() {
        cluster.rules().deliver(requireHeld().subList(0, 1));
    }

    private List<Arrival> requireHeld() {
        List<Arrival> held = cluster.rules().held(this);
        if (held.isEmpty()) {
            throw cluster.error("nothing to release: no " + text + " are held");
        }
        return held;
    }

    boolean matches(Arrival arrival) {
        return filter.test(arrival);
    }

    /** Returns the kind names that the selection uses. */
    List<String> kinds() {
        return kinds;
    }

    private Messages and(String words, Predicate<Arrival> narrower) {
        return new Messages(cluster, filter.and(narrower), text + words, kinds);
    }

    private static Envelope envelope(Arrival arrival) {
        return new Envelope(arrival.from(), arrival.to(), payload(arrival.message()));
    }

    private static Object as(Class<?> type, Message message) {
        Message opened = dev.lockstep.node.Envelope.openUntil(type, message);
        return type.isInstance(opened) ? opened : payload(opened);
    }

    /** Unwraps the protocol's own message from one of Lockstep's wrappers. */
    static Object payload(Message message) {
        if (message instanceof QuorumRpc.Request request) {
            return payload(request.body());
        } else if (message instanceof QuorumRpc.Reply reply) {
            return payload(reply.body());
        } else if (message instanceof dev.lockstep.node.Envelope envelope) {
            return payload(envelope.value());
        }
        return message instanceof EncodedMessage<?> encoded ? encoded.copy() : message;
    }

    @Override
    public String toString() {
        return text;
    }
}
