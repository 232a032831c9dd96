package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The connections between each pair of nodes. On in-order links, each has its own order, send buffer and congestion window.
 *
 * @param selector returns the connection of a message, from 0 to {@code count - 1}
 */
@Internal
public record Connections(int count, ToIntFunction<Message> selector) {

    public static final Connections SINGLE = new Connections(1, message -> 0);

    /** A protocol whose nodes may use several connections. */
    @Internal
    public interface Provider {

        /** Returns the connections under the given options of this protocol. */
        @Internal
        Connections connections(Record options);
    }

    /** Returns the connections of any protocol. */
    public static Connections of(Protocol<?> protocol, Record options) {
        return protocol instanceof Provider provider ? provider.connections(options) : SINGLE;
    }

    /** Returns the connection of a message, or the first one if its host does not expose it. */
    public int indexOf(@Nullable Message message) {
        return count == 1 || message == null ? 0 : selector.applyAsInt(message);
    }
}
