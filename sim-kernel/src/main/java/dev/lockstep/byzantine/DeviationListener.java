package dev.lockstep.byzantine;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives what Byzantine nodes do, during their callbacks. Only a run that is being explained or debugged has one. */
@Internal
public interface DeviationListener {

    /**
     * A node sent something other than its code did.
     *
     * @param behaviour the name of the first behaviour that made a difference
     * @param original what its code sent, or null if the behaviour sent messages of its own accord
     * @param sent what the node sent instead, possibly nothing, and possibly including the original
     */
    @Internal
    void altered(int node, String behaviour, int to, @Nullable Message original, List<Message> sent);

    /** One of a node's two instances, numbered 0 and 1, is about to handle the current event. Both may do so. */
    @Internal
    void handledByTwin(int node, int twin);

    /** A node sent a message of one of its two instances. The instance may have produced it in an earlier callback. */
    @Internal
    void sentByTwin(int node, int twin, int to, Message message);
}
