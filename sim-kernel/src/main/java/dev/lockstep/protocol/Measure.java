package dev.lockstep.protocol;

import dev.lockstep.host.Observer;

/** Something that a run measures by observing it. */
public interface Measure extends Observer {

    /**
     * Reports what was measured when the run is over. A metric without a value in this run, such as the mean duration of
     * elections when there were none, is omitted, never reported as 0. {@link Protocol#metrics} declares such names.
     *
     * @param endNanos true time at which the run ended
     */
    void report(long endNanos, Report report);

    /** Takes figures under names that say their unit, such as {@code leaderlessSeconds} or {@code elections}. */
    @FunctionalInterface
    interface Report {

        /** Reports one value. NaN makes the metric absent, even if other groups have a value. */
        void put(String name, Number value);

        /** Reports the value if it is defined, and leaves the metric absent otherwise. */
        default void putIf(boolean isDefined, String name, Number value) {
            if (isDefined) {
                put(name, value);
            }
        }

        /** Reports a mean or a ratio, which is absent if the count is 0. */
        default void putRatio(String name, double sum, long count) {
            putIf(count != 0, name, sum / count);
        }
    }
}
