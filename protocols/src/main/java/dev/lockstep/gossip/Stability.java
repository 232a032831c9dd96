package dev.lockstep.gossip;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that, in a run without faults, no client, neighbour or peer times out, and no SWIM member probes indirectly,
 * suspects or refutes. It requires timeouts of at least four hops. For {@code broadcast}, it begins after
 * {@code 2 * (joinWindow + keepAlive)}. It ends at the first administrative action.
 */
@Internal
public final class Stability implements Invariant {
    private static final String NAME = "stability";

    /** A round trip, doubled to allow for clock drift and queueing. */
    private static final int HOPS_PER_TIMEOUT = 4;

    private final Predicate<ProtocolEvent> isSymptom;
    private final long fromNanos;
    private final long timeoutNanos;
    private long disturbedNanos = Long.MAX_VALUE;
    private long nowNanos;

    /** Whether any node has waited for a message, and so could have timed out. */
    private boolean hasWaited;

    private Stability(Duration timeout, @Nullable Duration monitoredFrom, Predicate<ProtocolEvent> isSymptom) {
        this.isSymptom = isSymptom;
        this.fromNanos = monitoredFrom == null ? 0 : monitoredFrom.toNanos();
        this.timeoutNanos = timeout.toNanos();
        this.hasWaited = monitoredFrom != null;
    }

    /**
     * Returns the check, or a not-applicable placeholder.
     *
     * @param timeout the shortest timeout whose expiry causes a symptom
     * @param monitoredFrom the time at which replicas monitor each other and the check begins; null if only clients time out
     */
    public static Invariant of(
            Synchrony synchrony,
            Duration timeout,
            @Nullable Duration monitoredFrom,
            Predicate<ProtocolEvent> isSymptom) {
        if (!synchrony.since().isZero()) {
            return Invariant.notApplicable(NAME, "the run has faults");
        }
        return timeout.compareTo(synchrony.hop().multipliedBy(HOPS_PER_TIMEOUT)) < 0
                ? Invariant.notApplicable(NAME, "a timeout is shorter than " + HOPS_PER_TIMEOUT + " hops")
                : new Stability(timeout, monitoredFrom, isSymptom);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        long checkedNanos = Math.max(0, Math.min(nowNanos, disturbedNanos) - fromNanos);
        return Examined.of(hasWaited ? checkedNanos / timeoutNanos : 0, "timeout periods");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        nowNanos = timeNanos;
        if (event instanceof ClientEvent.Invoked) {
            hasWaited = true;
        } else if (event instanceof AdministrationEvent.Requested
                || (event instanceof NodeLifecycle && !(event instanceof NodeLifecycle.Started))) {
            disturbedNanos = Math.min(disturbedNanos, timeNanos);
        } else if (timeNanos >= fromNanos && timeNanos < disturbedNanos && isSymptom.test(event)) {
            throw violation("node " + node + " reports " + event + " in a run without faults")
                    .rule("symptom-without-fault")
                    .nodes(node);
        }
    }

    @Override
    public void finish(long endNanos) {
        nowNanos = endNanos;
    }
}
