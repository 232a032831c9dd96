package dev.lockstep.gossip.swim;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that gossip spreads a death faster than probing would. In a synchronous system, once the first member declares
 * a crashed member dead, half of the live members must agree within as many periods as the retransmit limit (SWIM
 * §4.1). An epidemic needs a fraction of that time, whereas detection by each member's own probes takes up to n
 * periods; in small groups the two are indistinguishable. The deadline is scaled by the maximum local health
 * multiplier, because unhealthy members send less often. The check does not run if an update has fewer than log2(n)
 * transmissions. Its deadline is later while more than {@code piggybackLimit} updates circulate.
 *
 * <p>The check applies only to the member's latest incarnation. The member refuted any earlier one before it crashed;
 * that refutation overrides the death, and another probe is needed to detect the crash.
 */
final class DeathsPropagate implements Invariant {

    private static final String NAME = "news-spreads";
    private static final long NEVER = Long.MAX_VALUE;

    private final long sinceNanos;
    private final long boundNanos;
    private final BitSet up = new BitSet();
    private final int initialGroupSize;
    /** For each replica, the nodes that consider it dead or departed. */
    private final BitSet[] absentAt;
    /** The highest incarnation that each replica has used, across restarts. */
    private final int[] incarnations;
    /** For each crashed replica, the dissemination deadline; {@link #NEVER} until it is declared dead. */
    private final long[] dueNanos;

    private long nextNanos = NEVER;
    private long deaths;

    /** For each replica, the last time that any member queued an update about it. */
    private final long[] updatedNanos;

    private final int piggybackLimit;

    /** Null with reconnection, which repairs a split group. */
    private final @Nullable AccurateViews views;

    DeathsPropagate(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        sinceNanos = synchrony.since().toNanos();
        views = options.reconnectInterval().isZero() ? new AccurateViews(options, cluster) : null;
        boundNanos = options.period().toNanos()
                * options.transmissions(cluster.replicas())
                * options.lifeguard().maxHealthMultiplier();
        absentAt = Stream.generate(BitSet::new).limit(cluster.replicas()).toArray(BitSet[]::new);
        initialGroupSize = options.initialGroupSize(cluster);
        for (int node = 0; node < cluster.replicas(); node++) {
            resetView(node);
        }
        incarnations = new int[cluster.replicas()];
        piggybackLimit = options.piggybackLimit();
        updatedNanos = new long[cluster.replicas()];
        Arrays.fill(updatedNanos, Long.MIN_VALUE);
        dueNanos = new long[cluster.replicas()];
        Arrays.fill(dueNanos, NEVER);
    }

    /**
     * Returns the check, or a not-applicable placeholder if the retransmit limit is below log2(n), in which case an
     * update may die out before it spreads.
     */
    static Invariant of(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        int members = cluster.replicas();
        String option = options.extensions().retransmitMultiplier() > 0 ? "extensions.retransmitMultiplier" : "lambda";
        return Math.scalb(1.0, options.transmissions(members)) < members
                ? Invariant.notApplicable(NAME, "options." + option + " is too low for an epidemic")
                : new DeathsPropagate(options, cluster, synchrony);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return Examined.of(deaths + pending().count(), "declarations of death");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (timeNanos > nextNanos) {
            checkDeadlines(timeNanos);
        }
        if (views != null) {
            views.observe(node, event);
        }
        if (node < 0 || node >= absentAt.length) {
            return;
        }
        if (event instanceof SwimEvent.BeliefChanged changed) {
            observeStatusChange(timeNanos, node, changed);
        } else if (event instanceof SwimEvent.Refuted refuted) {
            incarnations[node] = Math.max(incarnations[node], refuted.incarnation());
        } else if (event instanceof NodeLifecycle
                || event instanceof SwimEvent.Joined
                || event instanceof SwimEvent.Departed) {
            // a node that arrives lacks queued updates, and a node that goes down takes its queue with it
            Arrays.fill(dueNanos, NEVER);
            nextNanos = NEVER;
            if (event instanceof NodeLifecycle.Crashed) {
                resetView(node);
            }
            if (event instanceof SwimEvent.Joined joined) {
                incarnations[node] = Math.max(incarnations[node], joined.incarnation());
            }
            up.set(
                    node,
                    event instanceof SwimEvent.Joined
                            || (up.get(node)
                                    && event instanceof NodeLifecycle
                                    && !(event instanceof NodeLifecycle.Crashed)));
        }
    }

    @Override
    public void finish(long endNanos) {
        pending().forEach(member -> postponeWhileCrowded(member, endNanos));
        pending().filter(member -> dueNanos[member] < endNanos).forEach(this::requireSpread);
    }

    @Override
    public List<Undecided> undecided() {
        return pending().anyMatch(member -> !hasSpread(member))
                ? List.of(new Undecided(
                        name(), "the end of the run", 0, "a death had not yet reached half of the members"))
                : List.of();
    }

    /** Returns the dead members whose deadline has not been checked yet. */
    private IntStream pending() {
        return IntStream.range(0, dueNanos.length)
                .filter(member -> dueNanos[member] != NEVER && dueNanos[member] >= nextNanos);
    }

    private void observeStatusChange(long timeNanos, int node, SwimEvent.BeliefChanged changed) {
        int member = changed.member();
        updatedNanos[member] = timeNanos;
        absentAt[member].set(node, !changed.now().isPresent());
        if (changed.now().isPresent() && !changed.before().isPresent()) {
            // the last refutation is still propagating
            dueNanos[member] = NEVER;
        } else if (changed.now() == Status.DEAD
                && changed.incarnation() >= incarnations[member]
                && timeNanos >= sinceNanos
                && !up.get(member)
                && dueNanos[member] == NEVER
                && !isSplit()) {
            dueNanos[member] = timeNanos + boundNanos;
            nextNanos = Math.min(nextNanos, dueNanos[member]);
        }
    }

    private void resetView(int node) {
        for (int member = 0; member < absentAt.length; member++) {
            absentAt[member].set(node, member >= initialGroupSize);
        }
    }

    private void checkDeadlines(long timeNanos) {
        nextNanos = NEVER;
        for (int member = 0; member < dueNanos.length; member++) {
            postponeWhileCrowded(member, timeNanos);
            if (dueNanos[member] < timeNanos) {
                deaths++;
                requireSpread(member);
            } else {
                nextNanos = Math.min(nextNanos, dueNanos[member]);
            }
        }
    }

    /** A death waits for its turn while more updates circulate than a message can carry. */
    private void postponeWhileCrowded(int member, long nowNanos) {
        while (dueNanos[member] < nowNanos
                && !hasSpread(member)
                && Arrays.stream(updatedNanos)
                                .filter(time -> time >= dueNanos[member] - boundNanos)
                                .count()
                        > piggybackLimit) {
            dueNanos[member] += boundNanos;
        }
    }

    private void requireSpread(int member) {
        if (!hasSpread(member) && !isSplit()) {
            throw violation("only " + informed(member) + " of " + up.cardinality() + " members consider member "
                            + member + " dead, " + boundNanos / NANOS_PER_SECOND + " s after the first one declared it")
                    .rule("death-not-disseminated")
                    .nodes(member);
        }
    }

    /** Gossip cannot cross a split, which leaves {@code views-converge} undecided. */
    private boolean isSplit() {
        return views != null && views.isSplit();
    }

    private boolean hasSpread(int member) {
        return 2 * informed(member) >= up.cardinality();
    }

    private int informed(int member) {
        BitSet informed = (BitSet) absentAt[member].clone();
        informed.and(up);
        return informed.cardinality();
    }
}
