package dev.lockstep.statistics;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.lockstep.node.Internal;
import org.apache.commons.math3.distribution.TDistribution;

/** Quantiles of Student's t distribution. Each needs a numerical search, and a sweep requests the same few for every run and metric. */
@Internal
public final class StudentQuantiles {

    private record Key(long degreesOfFreedom, double probability) {}

    private static final LoadingCache<Key, Double> QUANTILES = CacheBuilder.newBuilder()
            .maximumSize(1_000)
            .build(CacheLoader.from(key -> new TDistribution(null, (double) key.degreesOfFreedom)
                    .inverseCumulativeProbability(key.probability)));

    private StudentQuantiles() {}

    /** Returns the value that is not exceeded with the given probability. */
    public static double of(long degreesOfFreedom, double probability) {
        return QUANTILES.getUnchecked(new Key(degreesOfFreedom, probability));
    }
}
