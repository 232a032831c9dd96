package dev.lockstep.gossip.rumor;

import dev.lockstep.gossip.Peers.Selection;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.theory.Epidemics;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;

/**
 * How long rumors take in good times, but for a chance of about one in a thousand million.
 *
 * <p>One that nobody drops is everywhere after {@link Epidemics#roundsToAllBound} cycles, each as long as a period and a contact;
 * where nodes turn contacts away, at least one in four of these cycles counts. One that is dropped is told at most n - 1 times
 * to somebody who needs it, with fewer than k contacts in vain between two of these, or as many as a coin that falls one time in
 * k may take; and one cycle in four has a contact.
 */
final class SpreadBound {

    private static final double CHANCE = 1e-9;
    private static final int CONTACT_HOPS = 5;
    private static final int CYCLES_FOR_A_CONTACT = 4;
    /** A coin that falls one time in k has not fallen after so many times k throws, with a chance of one in 10^12. */
    private static final int THROWS = 28;

    private SpreadBound() {}

    /**
     * The bound.
     *
     * @throws IllegalArgumentException if peers are not chosen uniformly
     */
    static Duration of(RumorOptions options, Cluster cluster, Duration hop) {
        Selection selection = options.peers().selection();
        if (selection != Selection.UNIFORM) {
            throw new IllegalArgumentException("peers.selection=" + selection
                    + " must be UNIFORM with checks.synchronousHop: the bound assumes uniform selection");
        }
        int replicas = cluster.replicas();
        Duration cycle = Duration.ofNanos((long) (options.period().toNanos() * (1 + options.jitter())))
                .plus(hop.multipliedBy(CONTACT_HOPS));
        if (options.removal() == Removal.NEVER) {
            int rounds = Epidemics.roundsToAllBound(replicas, CHANCE / replicas);
            return cycle.multipliedBy(options.connectionLimit() == 0 ? rounds : (long) CYCLES_FOR_A_CONTACT * rounds);
        }
        return cycle.multipliedBy((long) CYCLES_FOR_A_CONTACT * options.k() * (replicas + THROWS));
    }
}
