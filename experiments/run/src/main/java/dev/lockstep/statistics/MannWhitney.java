package dev.lockstep.statistics;

import java.util.Arrays;

/**
 * The exact Mann-Whitney U test of whether one of two samples tends to have larger values (Mann and Whitney, "On a test
 * of whether one of two random variables is stochastically larger than the other", 1947). The normal approximation that
 * libraries use is inaccurate for the five to ten values of a typical measurement. Ties are assigned their mean rank.
 */
public final class MannWhitney {

    private MannWhitney() {}

    /**
     * Returns the U statistic: the number of pairs in which the value from {@code other} exceeds the value from
     * {@code first}. Ties count as one half.
     */
    public static double u(double[] first, double[] other) {
        double u = 0;
        for (double a : first) {
            for (double b : other) {
                u += b > a ? 1 : b == a ? 0.5 : 0;
            }
        }
        return u;
    }

    /**
     * Returns the two-sided p-value: the fraction of all assignments of the values to the two samples for which U is at
     * least as far from its mean as observed.
     *
     * @throws IllegalArgumentException if a sample is empty
     */
    public static double probability(double[] first, double[] other) {
        if (first.length == 0 || other.length == 0) {
            throw new IllegalArgumentException(
                    "samples of " + first.length + " and " + other.length + " values must both be non-empty");
        }
        int[] ranks = doubledRanks(first, other);
        double[] ways = waysBySum(ranks, other.length);
        int observed = (int) Math.round(2 * u(first, other)) + other.length * (other.length + 1);
        // The mean of the rank sum. Ranks are doubled so that mean ranks stay integers.
        long center = (long) other.length * (ranks.length + 1);
        long distance = Math.abs(observed - center);
        double all = 0;
        double asExtreme = 0;
        for (int sum = 0; sum < ways.length; sum++) {
            all += ways[sum];
            asExtreme += Math.abs(sum - center) >= distance ? ways[sum] : 0;
        }
        return asExtreme / all;
    }

    /** Returns twice the rank of each value in the pooled sample. Ties share their mean rank. */
    private static int[] doubledRanks(double[] first, double[] other) {
        double[] all = Arrays.copyOf(first, first.length + other.length);
        System.arraycopy(other, 0, all, first.length, other.length);
        Arrays.sort(all);
        int[] ranks = new int[all.length];
        int from = 0;
        while (from < all.length) {
            int to = from;
            while (to < all.length && all[to] == all[from]) {
                to++;
            }
            Arrays.fill(ranks, from, to, from + 1 + to);
            from = to;
        }
        return ranks;
    }

    /** Returns, for each sum, the number of ways to choose {@code chosen} ranks with that sum. */
    private static double[] waysBySum(int[] ranks, int chosen) {
        int maxSum = Arrays.stream(ranks).sum();
        double[][] ways = new double[chosen + 1][maxSum + 1];
        ways[0][0] = 1;
        for (int rank : ranks) {
            for (int count = chosen; count > 0; count--) {
                for (int sum = maxSum; sum >= rank; sum--) {
                    ways[count][sum] += ways[count - 1][sum - rank];
                }
            }
        }
        return ways[chosen];
    }
}
