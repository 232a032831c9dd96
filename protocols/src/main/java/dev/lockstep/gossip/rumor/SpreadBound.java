package dev.lockstep.gossip.rumor;

import dev.lockstep.gossip.Adjacency;
import dev.lockstep.gossip.Peers.Selection;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.theory.Epidemics;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;

/**
 * Bounds the time that rumors take to spread or die out in a synchronous, fault-free system. The bound fails with
 * probability about 10^-9.
 *
 * <p>Without removal, a rumor reaches every node within {@link Epidemics#roundsToAllBound} cycles, each lasting one
 * period plus one contact. With a connection limit, at least one cycle in four is assumed to be effective. With
 * removal, a node makes at most n - 1 useful contacts per rumor, separated by fewer than k unnecessary ones (or by as
 * many as a coin with probability 1/k needs), and one cycle in four is assumed to include a contact.
 */
final class SpreadBound {

    private static final double FAILURE_PROBABILITY = 1e-9;
    private static final int CONTACT_HOPS = 5;
    private static final int CYCLES_PER_CONTACT = 4;
    /** A coin with success probability 1/k fails {@code COIN_FLIPS * k} times in a row with probability about 10^-12. */
    private static final int COIN_FLIPS = 28;
    /** More than any run has. It keeps the bound of a graph with a large hub from overflowing. */
    private static final long MAX_CYCLES = 10_000_000;

    private SpreadBound() {}

    /**
     * Returns the bound.
     *
     * @throws IllegalArgumentException if peer selection is not uniform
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
        Adjacency graph = options.peers().adjacency(replicas);
        if (graph != null) {
            return cycle.multipliedBy(cyclesOn(graph, options));
        }
        if (options.removal() == Removal.NEVER) {
            int rounds = Epidemics.roundsToAllBound(replicas, FAILURE_PROBABILITY / replicas);
            return cycle.multipliedBy(options.connectionLimit() == 0 ? rounds : (long) CYCLES_PER_CONTACT * rounds);
        }
        return cycle.multipliedBy((long) CYCLES_PER_CONTACT * options.k() * (replicas + COIN_FLIPS));
    }

    /** Only neighbours can need a rumor, and a contact with the last live one takes up to {@code maxDegree} times as long. */
    private static long cyclesOn(Adjacency graph, RumorOptions options) {
        long degree = Math.max(1, graph.maxDegree());
        return options.removal() == Removal.NEVER
                ? graph.roundsToAllBound(FAILURE_PROBABILITY)
                : Math.min(MAX_CYCLES, degree * CYCLES_PER_CONTACT * options.k() * (degree + COIN_FLIPS));
    }
}
