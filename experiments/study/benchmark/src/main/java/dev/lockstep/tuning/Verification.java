package dev.lockstep.tuning;

import dev.lockstep.comparison.Difference;
import dev.lockstep.sweep.Estimate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A comparison of the best setting with the original scenario on held-out seeds. The search selected the setting for
 * its results on the search seeds, so those results overestimate its gain (the winner's curse).
 *
 * @param seeds the held-out seeds, in the syntax of {@link dev.lockstep.sweep.Seeds#parse}
 * @param start the estimate of the goal in the original scenario; null if a run had no value
 * @param found the estimate of the goal with the best setting; null if a run had no value
 * @param gain the relative gain, paired by seed; null if the original value was 0 or a value was missing
 * @param difference the paired difference in the unit of the goal; null if a value was missing
 * @param crossed the bounds that the setting violated
 */
public record Verification(
        String seeds,
        @Nullable Estimate start,
        @Nullable Estimate found,
        @Nullable Estimate gain,
        @Nullable Difference difference,
        List<String> crossed) {

    public Verification {
        crossed = List.copyOf(crossed);
    }

    /** Returns whether the held-out seeds show a statistically significant improvement. */
    public boolean isConfirmed() {
        return gain != null && gain.mean() > 0 && difference != null && difference.isSignificant();
    }
}
