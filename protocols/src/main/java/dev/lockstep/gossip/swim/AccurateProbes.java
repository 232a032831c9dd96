package dev.lockstep.gossip.swim;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The {@code accurate-probes} check: no probe of a live member fails while no message is lost or late, so that no live
 * member is newly suspected. It applies from one suspicion timeout and the longest probe after the last fault.
 *
 * <p>The {@code indirect-probes} check: if one link is down, no probe of a live member fails (§3.1), provided
 * that the views from which helpers are chosen are accurate. It requires at least four members, and four hops between
 * {@code pingTimeout} and the end of the period.
 */
final class AccurateProbes implements Invariant {
    private static final double FALSE_ALARM_PROBABILITY = 1e-9;
    private static final long NEVER = Long.MAX_VALUE;

    /** From the prober through the helper to the target, and back. */
    private static final int INDIRECT_HOPS = 4;

    private final SwimOptions options;
    private final Synchrony synchrony;
    private final long probeNanos;

    /**
     * The time from which responses must be timely. The backlog left by faults may delay them, but for less than a
     * suspicion timeout.
     */
    private final long timelyFromNanos;

    /** The time at which each replica became a member, or {@link #NEVER} while it is not one. */
    private final long[] joinedNanos;

    /** Null unless a link is down. */
    private final @Nullable AccurateViews views;

    private long viewsAccurateFromNanos;
    private long nowNanos;

    AccurateProbes(SwimOptions options, Cluster cluster, Synchrony synchrony, boolean oneLinkDown) {
        this.options = options;
        this.synchrony = synchrony;
        this.probeNanos = options.longestProbeNanos();
        this.timelyFromNanos = synchrony.since().toNanos() + options.suspicionNanos(cluster.replicas());
        this.joinedNanos = new long[cluster.replicas()];
        this.views = oneLinkDown ? new AccurateViews(options, cluster) : null;
        Arrays.fill(joinedNanos, NEVER);
    }

    @Override
    public String name() {
        return views == null ? "accurate-probes" : "indirect-probes";
    }

    @Override
    public Examined examined() {
        if (joinedNanos.length == 1) {
            return Examined.nothing("there is only one replica");
        }
        if (views != null && !hasHelpers(views)) {
            return Examined.nothing("too few members or too short a period to guarantee an indirect probe");
        }
        long checkedNanos = nowNanos - Math.max(timelyFromNanos, viewsAccurateFromNanos) - probeNanos;
        return Examined.of(Math.max(0, checkedNanos / options.period().toNanos()), "synchronous periods");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        nowNanos = timeNanos;
        if (views != null) {
            boolean wereAccurate = views.holds();
            if (views.observe(node, event) || !wereAccurate) {
                viewsAccurateFromNanos = timeNanos;
            }
        }
        if (event instanceof SwimEvent.ProbeFailed failed) {
            check(node, failed.target());
        } else if (event instanceof SwimEvent.Joined) {
            joinedNanos[node] = timeNanos;
        } else if ((event instanceof SwimEvent.Departed || event instanceof NodeLifecycle.Crashed)
                && node < joinedNanos.length) {
            joinedNanos[node] = NEVER;
        }
    }

    @Override
    public void finish(long endNanos) {
        nowNanos = endNanos;
        if (views != null && !views.holds()) {
            viewsAccurateFromNanos = endNanos;
        }
    }

    private void check(int prober, int target) {
        long requiredFromNanos = Math.max(joinedNanos[target], Math.max(timelyFromNanos, viewsAccurateFromNanos));
        if (nowNanos - probeNanos > requiredFromNanos && (views == null || hasHelpers(views))) {
            throw violation("node " + prober + " failed to probe member " + target + ", although that is up and "
                            + (views == null ? "no message has been lost or late" : "at most one link has been down")
                            + " since " + synchrony.since().toNanos() / NANOS_PER_SECOND + " s")
                    .rule("live-member-suspected")
                    .nodes(prober, target);
        }
    }

    private boolean hasHelpers(AccurateViews accurate) {
        Duration left = options.period().minus(options.pingTimeout());
        return left.compareTo(synchrony.hop().multipliedBy(INDIRECT_HOPS)) >= 0
                && Prober.probabilityOfNoHelper(options, joinedNanos.length, accurate.members())
                        < FALSE_ALARM_PROBABILITY;
    }
}
