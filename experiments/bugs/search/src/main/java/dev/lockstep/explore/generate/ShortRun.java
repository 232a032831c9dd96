package dev.lockstep.explore.generate;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The choices that define a short run on a given cluster. Whatever they leave open is sampled from the seed.
 *
 * @param steps the faults in the order in which they begin; at most one for each {@link FaultVariant.Budget}
 * @param settings the fixed settings, each with one of the cluster's {@linkplain ShortRunGenerator#settings values} for it
 */
public record ShortRun(List<Step> steps, Map<Setting, Object> settings) {

    /**
     * One fault.
     *
     * @param target null to sample it
     */
    public record Step(FaultVariant variant, FaultVariant.@Nullable Target target, boolean isPermanent) {

        /** Creates a transient fault with any target. */
        public Step(FaultVariant variant) {
            this(variant, null, false);
        }
    }

    /** A dimension of a short run other than its cluster and its faults. */
    public enum Setting {
        LOAD,
        READ_FRACTION,
        KEYS,
        VALUE_BYTES,
        ENDING,
        ADMINISTRATION,
        LIVE_OPTIONS
    }

    /** Returns a run with these faults and no other disturbance. */
    public static ShortRun only(List<Step> steps) {
        return new ShortRun(steps, Map.of(Setting.ADMINISTRATION, false, Setting.LIVE_OPTIONS, false));
    }
}
