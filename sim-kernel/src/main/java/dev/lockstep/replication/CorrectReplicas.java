package dev.lockstep.replication;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hides from an invariant what a node emits once it has been Byzantine. */
@Internal
public final class CorrectReplicas implements Invariant {

    private final Invariant invariant;
    private final List<Class<? extends ProtocolEvent>> interests;
    private final BitSet byzantine = new BitSet();
    private long observed;

    CorrectReplicas(Invariant invariant) {
        this.invariant = invariant;
        this.interests = invariant.interests();
    }

    /** Returns the invariant that this class wraps, or else the argument. */
    public static Invariant unwrapped(Invariant invariant) {
        return invariant instanceof CorrectReplicas wrapper ? unwrapped(wrapper.invariant) : invariant;
    }

    @Override
    public String name() {
        return invariant.name();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        List<Class<? extends ProtocolEvent>> all = new ArrayList<>(interests);
        if (!all.isEmpty()) {
            all.add(NodeLifecycle.Compromised.class);
        }
        return all;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
        } else if (node < 0 || !byzantine.get(node)) {
            observed += isOfInterest(event) ? 1 : 0;
            invariant.observe(timeNanos, node, event);
        }
    }

    private boolean isOfInterest(ProtocolEvent event) {
        for (Class<? extends ProtocolEvent> type : interests) {
            if (type.isInstance(event)) {
                return true;
            }
        }
        return false;
    }

    /** Counts for the invariant if necessary, because the host's count would include the hidden events. */
    @Override
    public @Nullable Examined examined() {
        Examined own = invariant.examined();
        return own != null || interests.contains(ProtocolEvent.class) ? own : Examined.of(observed, "events");
    }

    @Override
    public List<String> requiredEvents() {
        return invariant.requiredEvents();
    }

    @Override
    public boolean isDeferrable() {
        return invariant.isDeferrable();
    }

    @Override
    public void finish(long endNanos) {
        invariant.finish(endNanos);
    }

    @Override
    public List<Undecided> undecided() {
        return invariant.undecided();
    }
}
