package dev.lockstep.bottleneck;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Estimate;
import org.jspecify.annotations.Nullable;

/**
 * An evaluated proposal.
 *
 * @param finding the finding that led to the proposal
 * @param proposal the change
 * @param gain the relative improvement over the original scenario, paired by seed; positive is better; null if it could
 *     not be measured
 * @param effect the measured effect
 * @param reason why the change is invalid, harmful or not comparable; otherwise empty
 */
public record Tried(
        Finding finding, Proposal proposal, @Nullable Estimate gain, Effect effect, String reason) {

    /** Returns the name of the bottleneck that the proposal addresses. */
    public String limit() {
        return finding.limit();
    }

    /** Returns whether no effect was shown, although the confidence interval includes a gain of {@link Diagnosis#LIMITING}. */
    @Internal
    public boolean isUncertain() {
        Double high = gain == null ? null : gain.high();
        return effect == Effect.NOTHING && high != null && high >= Diagnosis.LIMITING;
    }

    /** Returns the mean gain, or negative infinity if there is none. */
    double meanGain() {
        return gain == null ? Double.NEGATIVE_INFINITY : gain.mean();
    }
}
