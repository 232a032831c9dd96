package dev.lockstep.pbft.invariants;

import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PromiseEvent;
import java.util.List;

/** A safety property of PBFT. */
abstract class PbftInvariant implements Invariant {

    private final String name;
    private final List<Class<? extends PbftEvent>> events;

    @SafeVarargs
    PbftInvariant(String name, Class<? extends PbftEvent>... events) {
        this.name = name;
        this.events = List.of(events);
    }

    @Override
    public final String name() {
        return name;
    }

    @Override
    public final void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof PbftEvent pbftEvent) {
            check(node, pbftEvent);
        }
    }

    /**
     * Returns whether this property is only a lemma in the proof of others. Lemmas are not checked once more than f
     * replicas are faulty, so that a violation reports the main property instead.
     */
    boolean isLemma() {
        return false;
    }

    /** Returns the event types after which this property is checked. */
    final List<Class<? extends PbftEvent>> events() {
        return events;
    }

    /** Checks the property after an event from the given node. */
    abstract void check(int node, PbftEvent event);

    /** Checks the property after a report from the given node. These are rare, so every property receives them. */
    void checkPromise(int node, PromiseEvent event) {}
}
