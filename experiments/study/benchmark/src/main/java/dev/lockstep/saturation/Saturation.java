package dev.lockstep.saturation;

import dev.lockstep.node.Internal;
import dev.lockstep.sweep.Estimate;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * The result of a saturation search. It does not depend on the number of workers.
 *
 * @param plan the plan of the search
 * @param seeds the saturation point of each seed
 * @param rate the highest offered load that meets the bounds, in operations per second, estimated over the seeds; null
 *     if a seed has no passing rate or no failing rate
 * @param curve the results at loads around that rate, in ascending order; empty if {@code rate} is null
 */
public record Saturation(
        SaturationPlan plan,
        List<SeedSaturation> seeds,
        @Nullable Estimate rate,
        List<LoadPoint> curve) {

    public Saturation {
        seeds = List.copyOf(seeds);
        curve = List.copyOf(curve);
    }

    /** Returns the number of seeds with which no load meets the bounds. */
    @Internal
    public long seedsWithoutLoad() {
        return seeds.stream().filter(seed -> seed.keptRate() == null).count();
    }

    /** Returns the number of seeds with which the bounds are still met at the upper limit. */
    @Internal
    public long seedsAtLimit() {
        return seeds.stream().filter(seed -> seed.brokenRate() == null).count();
    }

    /** Returns the requests after which a capped run ends. */
    @Internal
    public long cappedRequests() {
        return Math.round(plan.sampleSize().maxRequests());
    }

    /** Returns whether a seed passed at a rate at which its runs may be shorter than the scenario. */
    @Internal
    public boolean mayBeCapped() {
        SampleSize size = plan.sampleSize();
        return size.capsRuns(plan.seeds())
                && size.allowsShortRuns()
                && seeds.stream()
                        .map(SeedSaturation::keptRate)
                        .anyMatch(kept -> kept != null && size.isShort(size.maxRequests() / kept));
    }

    /** Returns the highest of the seeds' failing rates; empty if a seed has none. */
    @Internal
    public OptionalDouble failingRate() {
        return seedsAtLimit() > 0
                ? OptionalDouble.empty()
                : seeds.stream()
                        .mapToDouble(seed -> Objects.requireNonNull(seed.brokenRate()))
                        .max();
    }

    /** Returns the lowest of the seeds' passing rates, up to the limit of the search; empty if a seed has none. */
    @Internal
    public OptionalDouble sustainedRate() {
        return seedsWithoutLoad() > 0
                ? OptionalDouble.empty()
                : seeds.stream()
                        .mapToDouble(seed -> Math.min(plan.mostRate(), Objects.requireNonNull(seed.keptRate())))
                        .min();
    }
}
