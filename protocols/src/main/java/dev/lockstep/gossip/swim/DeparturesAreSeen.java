package dev.lockstep.gossip.swim;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;

/**
 * Checks that a graceful leave is recorded as such, provided that views are accurate, no message is lost and the
 * membership is otherwise stable. This is guaranteed only for the first member notified: dissemination may miss other
 * members, which then declare the leaver dead.
 *
 * <p>An earlier fault can still change the leaver's view, as when its suspicion of its last peer expires. The guarantee
 * ends if the announcement then has no receiver, or may go to a member that is down.
 */
final class DeparturesAreSeen implements Invariant {
    private static final int NO_MEMBER = -1;
    private static final long NEVER = Long.MAX_VALUE;

    private final SwimOptions options;
    private final long sinceNanos;
    private final AccurateViews views;

    /**
     * The highest incarnation of each member. After a restart a member may announce a lower one, which its peers
     * correctly ignore.
     */
    private final int[] incarnations;

    private long lastChangeNanos;

    /** The leaving member whose announcement no peer has recorded yet. */
    private int leaver = NO_MEMBER;

    private long dueNanos = NEVER;
    private long departures;

    DeparturesAreSeen(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        this.options = options;
        this.sinceNanos = synchrony.since().toNanos();
        this.views = new AccurateViews(options, cluster);
        this.incarnations = new int[cluster.replicas()];
    }

    @Override
    public String name() {
        return "departures-are-seen";
    }

    @Override
    public Examined examined() {
        return Examined.of(departures, "undisturbed departures").awaiting(leaver != NO_MEMBER, "a departure");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        finish(timeNanos);
        if (views.observe(node, event)) {
            lastChangeNanos = timeNanos;
            if (node == leaver && event instanceof SwimEvent.Departed) {
                dueNanos = timeNanos + options.longestProbeNanos();
            } else if (node != leaver || dueNanos == NEVER || event instanceof SwimEvent.Joined) {
                await(NO_MEMBER);
            }
        }
        if (event instanceof SwimEvent.BeliefChanged changed) {
            if (changed.member() == leaver && changed.now() == Status.LEFT) {
                departures++;
                await(NO_MEMBER);
            } else if (node == leaver && !views.hasOnlyLivePeers(leaver)) {
                await(NO_MEMBER);
            }
        } else if (event instanceof SwimEvent.Refuted refuted) {
            incarnations[node] = Math.max(incarnations[node], refuted.incarnation());
        } else if (event instanceof SwimEvent.Joining joining) {
            incarnations[node] = Math.max(incarnations[node], joining.incarnation());
        } else if (event instanceof MemberEvent.Leaving leaving
                && leaving.incarnation() >= incarnations[node]
                && isUndisturbed(timeNanos)) {
            await(node);
        }
    }

    @Override
    public void finish(long endNanos) {
        if (endNanos > dueNanos) {
            throw violation("member " + leaver
                            + " left while no message was lost, but no other member recorded its departure")
                    .rule("departure-not-seen")
                    .nodes(leaver);
        }
    }

    private void await(int member) {
        leaver = member;
        dueNanos = NEVER;
    }

    /**
     * Returns whether every announcement is certain to go to a live member. Dedicated gossip also targets dead members.
     */
    private boolean isUndisturbed(long timeNanos) {
        return timeNanos >= sinceNanos
                && timeNanos - lastChangeNanos > options.longestProbeNanos()
                && views.holds()
                && views.members() > 1
                && (options.gossip().interval().isZero() || views.members() == incarnations.length);
    }
}
