package dev.lockstep.protocol;

import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import java.util.function.Consumer;

/**
 * A built-in protocol that replicates Lockstep's own key-value store. Its runs are known to be repeatable and its state machine to
 * be deterministic, so they prove linearizability in one pass, and its replicas may share one execution while that is checked.
 *
 * @param <O> the options of the protocol
 */
@Internal
public interface BuiltInStore<O extends Record> {

    /**
     * Follows the order of writes in one run. A wrong or late report costs time and cannot change a verdict.
     *
     * @param executed receives the very object that the client was given, before any client gets a response that depends on it
     */
    Observer writeOrder(O options, Cluster cluster, Consumer<Operation> executed);
}
