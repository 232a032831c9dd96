package dev.lockstep.gossip.theory;

import dev.lockstep.gossip.rumor.RumorOptions.Exchange;
import java.util.Arrays;

/**
 * Computes the exact expected number of rounds until a rumor without removal reaches all nodes. One node knows the
 * rumor initially, and in each round every node contacts one uniformly chosen peer.
 *
 * <p>The number of informed nodes is a Markov chain. With {@code i} of {@code n} nodes informed, the pushes are
 * {@code i} balls, each thrown into {@code n - 1} bins. Every node that no push hits then pulls from an informed node
 * with probability {@code i / (n - 1)}.
 */
public final class RoundsToAll {

    /** The maximum supported number of nodes. The running time is cubic and reaches a few seconds at this size. */
    public static final int LARGEST = 2_000;

    private static final double NEGLIGIBLE = 1e-200;

    private final int n;
    private final Exchange exchange;
    /** The expected number of remaining rounds, indexed by the number of informed nodes. */
    private final double[] rounds;

    private RoundsToAll(int n, Exchange exchange) {
        this.n = n;
        this.exchange = exchange;
        this.rounds = new double[n + 1];
    }

    /**
     * Returns the expected number of rounds.
     *
     * @param n the number of nodes, from 2 to {@link #LARGEST}
     */
    public static double expected(int n, Exchange exchange) {
        requireSize(n);
        RoundsToAll chain = new RoundsToAll(n, exchange);
        for (int informed = n - 1; informed >= 1; informed--) {
            chain.solve(informed);
        }
        return chain.rounds[1];
    }

    /**
     * Returns the probability that more than {@code rounds} rounds are needed.
     *
     * @param n as in {@link #expected}; each round takes O(n^3) time
     * @param rounds at least 0
     */
    public static double chanceOfMore(int n, Exchange exchange, int rounds) {
        requireSize(n);
        RoundsToAll chain = new RoundsToAll(n, exchange);
        double[] probability = new double[n + 1];
        Arrays.fill(probability, 0, n, 1);
        for (int round = 1; round <= rounds; round++) {
            double[] before = probability;
            probability = new double[n + 1];
            for (int informed = 1; informed < n; informed++) {
                probability[informed] = chain.afterRound(informed, before);
            }
        }
        return probability[1];
    }

    /** Computes the expectation for one state, given the expectations for all larger states. */
    private void solve(int informed) {
        double push = exchange == Exchange.PULL ? 1 : hits(informed)[0];
        double pull = exchange == Exchange.PUSH ? 0 : informed / (n - 1.0);
        double stay = push * StrictMath.pow(1 - pull, n - informed);
        // this state's own entry is still 0, so dividing by 1 - stay accounts for the self-loop
        rounds[informed] = (1 + afterRound(informed, rounds)) / (1 - stay);
    }

    /** Returns the expected value after one more round, given the value of each state. */
    private double afterRound(int informed, double[] values) {
        double[] hits = exchange == Exchange.PULL ? new double[] {1} : hits(informed);
        double[] after = exchange == Exchange.PUSH ? values : afterPulls(informed, values);
        double expected = 0;
        for (int hit = 0; hit < hits.length; hit++) {
            expected += hits[hit] * after[informed + hit];
        }
        return expected;
    }

    /** Returns the distribution of the number of uninformed nodes that this many pushes hit. */
    private double[] hits(int pushes) {
        int uninformed = n - pushes;
        double[] probability = new double[Math.min(pushes, uninformed) + 1];
        probability[0] = 1;
        for (int push = 1; push <= pushes; push++) {
            for (int hit = Math.min(push, probability.length - 1); hit >= 0; hit--) {
                double wasThere = probability[hit] * (1 - (uninformed - hit) / (n - 1.0));
                double cameFrom = hit == 0 ? 0 : probability[hit - 1] * (uninformed - hit + 1) / (n - 1.0);
                probability[hit] = flushToZero(wasThere + cameFrom);
            }
        }
        return probability;
    }

    /**
     * Returns the expected value after the pull phase, indexed by the number of informed nodes after the push phase.
     */
    private double[] afterPulls(int informed, double[] values) {
        double pull = informed / (n - 1.0);
        double[] left = Arrays.copyOf(values, n + 1);
        double[] after = new double[n + 1];
        // each iteration adds one node's pull; left[x] is final once all n - x uninformed nodes have pulled
        after[n] = left[n];
        for (int pulled = 1; pulled <= n - informed; pulled++) {
            for (int x = informed; x <= n - pulled; x++) {
                left[x] = pull * left[x + 1] + (1 - pull) * left[x];
            }
            after[n - pulled] = left[n - pulled];
        }
        return after;
    }

    /** Drops a negligible probability before it becomes subnormal, which makes arithmetic many times slower. */
    private static double flushToZero(double probability) {
        return probability < NEGLIGIBLE ? 0 : probability;
    }

    private static void requireSize(int n) {
        if (n < 2 || n > LARGEST) {
            throw new IllegalArgumentException("n=" + n + " must be between 2 and " + LARGEST);
        }
    }
}
