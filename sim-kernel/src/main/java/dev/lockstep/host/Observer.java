package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;

/**
 * A listener for the events of a run, which it receives in order: the protocol's own events, {@link NodeLifecycle}
 * events, and the events of clients, workloads and faults.
 *
 * <p>Lockstep's own observers, invariants and measures select their few events with a chain of {@code instanceof}. Dozens of them
 * see every event, and with a pattern {@code switch}, which is linked at run time, a run took 5 to 15 % longer.
 */
@FunctionalInterface
public interface Observer {

    /**
     * Called for each event.
     *
     * @param timeNanos the true time since the start of the run
     * @param node the node that emitted the event or that it concerns, or -1 if it concerns several nodes or none
     */
    void observe(long timeNanos, int node, ProtocolEvent event);

    /**
     * Returns the event types that this observer needs, including their subtypes; all types by default. This is only a
     * hint: a host may deliver other events too.
     */
    default List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ProtocolEvent.class);
    }

    /**
     * Returns whether a simulation may deliver events to this observer late and on another thread, still in their order. That is
     * safe only if the observer reads nothing but immutable events, does not act on the run, and is read only at its end. The
     * default is false. {@code Protocol.allowsDeferredObservers()} makes the same declaration for all observers of a protocol.
     */
    @Internal
    default boolean isDeferrable() {
        return false;
    }
}
