package dev.lockstep.control.search;

/**
 * The significance levels of the steps of a search.
 *
 * <p>Among many equivalent settings, one will look better by chance. The ith attempt since the last accepted step is
 * therefore tested at the significance level 5% / (i (i + 1)). These levels sum to at most 5% for any number of
 * attempts, so if no setting is better, the probability of accepting any step is at most 5%. Holm's method does not
 * apply, because it needs all p-values before the first decision.
 *
 * <p>An accepted step restarts the sequence, as in Foster and Stine's alpha-investing (2008), so a successful search
 * retains the power to detect small gains. About one accepted step in twenty may be a false discovery.
 */
public final class AlphaSpending {

    private static final double LEVEL = 0.05;

    private int tests;

    /** Counts an attempt and returns its significance level. */
    public double nextLevel() {
        tests++;
        return LEVEL / (tests * (tests + 1.0));
    }

    /** Restarts the sequence. */
    public void restart() {
        tests = 0;
    }
}
