package dev.lockstep.metric;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.Objects;
import java.util.function.Function;

/**
 * A name for each node, by which a table is split, such as its role or a class of your own:
 *
 * <pre>{@code
 * public static final NodeLabel SPEED = NodeLabel.of("speed", at -> at.node() < 200 ? "fast" : "slow");
 * }</pre>
 *
 * <p>A command takes such a static field with {@code --by}. A label can have at most 100 values in a run. Instances are immutable.
 */
public final class NodeLabel {
    /** The current {@linkplain Subject#role role}. A node that changes it counts under each for its time. */
    public static final NodeLabel ROLE = of("role", Subject::role);

    /** The region of the node. That of a request is its client's. */
    public static final NodeLabel REGION = of("region", Subject::region);

    static final int MAX_VALUES = 100;

    /**
     * What a label is computed from.
     *
     * @param node the id of a replica or client in the whole run, or -1 for an event of no node
     * @param role one of the protocol's, such as {@code leader}. Other replicas are a {@code follower} of a leader, a {@code backup} of a
     *     primary, or else a {@code replica}, and {@code down} while crashed. A client is a {@code client}
     * @param region empty if the network has none
     */
    public record Subject(int node, String role, String region, Cluster cluster) {
        /** Only Lockstep creates these, and may add components. */
        @Internal
        public Subject {}
    }

    private final String name;
    private final Function<Subject, String> function;

    private NodeLabel(String name, Function<Subject, String> function) {
        this.name = name;
        this.function = function;
    }

    /**
     * Returns a label whose function must be pure. It is called again when the role of a node changes.
     *
     * @param name the name of its column
     */
    public static NodeLabel of(String name, Function<Subject, String> function) {
        if (name.isBlank()) {
            throw new InvalidInputException("label=" + name + " must not be blank");
        }
        return new NodeLabel(name, Objects.requireNonNull(function, "function"));
    }

    public String name() {
        return name;
    }

    /** Returns the value for a node, and reports a mistake of the function as bad input. */
    String valueOf(Subject node) {
        try {
            return Objects.requireNonNull(function.apply(node), "the value is null");
        } catch (RuntimeException | AssertionError | LinkageError | StackOverflowError e) {
            throw new InvalidInputException("label=" + name + " threw " + e + " for node " + node.node(), e);
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
