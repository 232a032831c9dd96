package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The load on a system: which operations its clients invoke, and when. */
public sealed interface Workload permits OpenLoop, ClosedLoop, Trace, Phases, Script, Renewals {

    /**
     * Returns the time of the run at which clients start invoking operations. A load that sets none starts at 1 s, but
     * invokes one operation at a time until the cluster has served one.
     */
    Duration start();

    /** Returns whether the load sets no start, and therefore waits for the cluster's first success. */
    @Internal
    default boolean awaitsCluster() {
        return false;
    }

    /**
     * Returns the time of the run at which clients stop invoking operations, or null to continue until the run ends.
     */
    @Nullable
    Duration stop();

    /** Returns whether this is an open-loop workload, whose invocation times do not depend on earlier completions. */
    boolean isOpen();

    /** Returns whether the offered load is constant over time. */
    default boolean isSteady() {
        return false;
    }

    /**
     * Checks that every client that the workload refers to exists.
     *
     * @throws IllegalArgumentException if a client is missing
     */
    default void requireClients(int clients) {}

    /**
     * Checks that the keys can be divided among {@code groups} groups with {@link Routing#CLIENT}.
     *
     * @throws IllegalArgumentException if they cannot
     */
    default void requireGroups(int groups) {}

    /**
     * Checks that the workload invokes an operation before the run ends.
     *
     * @param runTime the duration of the run
     * @throws IllegalArgumentException if it does not
     */
    default void requireWithin(Duration runTime) {}

    /**
     * Returns one-line warnings about parts of the workload that will not run as specified.
     *
     * @param runTime the duration of the run
     */
    default List<String> notes(Duration runTime) {
        return List.of();
    }

    /** Checks that {@code start} is not negative and that {@code stop}, if set, is after it. */
    static void requireWindow(Duration start, @Nullable Duration stop) {
        if (start.isNegative()) {
            throw new IllegalArgumentException("start=" + DurationText.format(start) + " must not be negative");
        }
        if (stop != null && stop.compareTo(start) <= 0) {
            throw new IllegalArgumentException(
                    "stop=" + DurationText.format(stop) + " must be after start=" + DurationText.format(start));
        }
    }
}
