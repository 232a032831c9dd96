package dev.lockstep.gossip.swim;

import dev.lockstep.node.NodeContext;
import dev.lockstep.random.Draws;
import java.util.BitSet;

/** The rounds of {@link Gossip} of one member. They keep their beat, but the timer is set only while there is news. */
final class Gossiper {

    /** Draws for each id that there is; a round has fewer receivers if they find too few. */
    private static final int TRIES = 3;

    private final Member member;
    private final Gossip gossip;
    private final int ids;
    private long phaseNanos = -1;
    private boolean isDue;

    /** The rounds of a member among so many ids. */
    Gossiper(Member member, int ids) {
        this.member = member;
        this.gossip = member.options().gossip();
        this.ids = ids;
    }

    /** Sees to it that the next round takes place if there is something to tell. */
    void plan(NodeContext context) {
        if (isDue || !member.hasNews()) {
            return;
        }
        long intervalNanos = gossip.interval().toNanos();
        if (phaseNanos < 0) {
            phaseNanos = context.drawBetween(SwimPurpose.GOSSIP, 0, intervalNanos);
        }
        isDue = true;
        context.setTimer(
                SwimTimer.GOSSIP, intervalNanos - Math.floorMod(context.monotonicNanos() - phaseNanos, intervalNanos));
    }

    /** The timer was cancelled. */
    void cancelled() {
        isDue = false;
    }

    /** A round is due. */
    void timeout(NodeContext context) {
        BitSet told = new BitSet();
        int left = gossip.fanout();
        for (int i = 0; i < TRIES * ids && left > 0 && member.hasNews(); i++) {
            int other = (int) Draws.below(context.draw(SwimPurpose.GOSSIP), ids);
            if (other != context.id() && !told.get(other) && member.isWorthTelling(other, context.monotonicNanos())) {
                told.set(other);
                left--;
                context.send(other, new SwimMessage.Tidings(member.news()));
            }
        }
        isDue = member.hasNews();
        if (isDue) {
            context.setTimer(SwimTimer.GOSSIP, gossip.interval());
        }
    }
}
