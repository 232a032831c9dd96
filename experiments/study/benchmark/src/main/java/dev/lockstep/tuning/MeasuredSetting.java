package dev.lockstep.tuning;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The results of a setting with some seeds: as a step, a probe, a point of the sample, or in the validation.
 *
 * @param goals the value of the goal with each seed, which is NaN if its run has none; none if a check failed
 * @param runs the metrics of the run with each seed; none if a check failed
 * @param metrics the estimates of {@link Goal#otherMetrics} by name; none if a check failed
 * @param failedChecks the names of the checks that failed
 * @param crossed the bounds that the setting violated
 * @param loss how it served worse than the original scenario did with the same seeds; null if it did not, or if that is unknown
 */
@Internal
public record MeasuredSetting(
        Setting setting,
        Seeds seeds,
        List<Measured> goals,
        List<Map<String, Measured>> runs,
        Map<String, Estimate> metrics,
        List<String> failedChecks,
        List<String> crossed,
        @Nullable String loss) {}
