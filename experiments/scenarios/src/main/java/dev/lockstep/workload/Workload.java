package dev.lockstep.workload;

import dev.lockstep.data.DurationText;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The load on a system: which operations its clients invoke, and when. */
public sealed interface Workload permits OpenLoop, ClosedLoop, Trace, Phases, Script {

    /** Time of the run at which clients begin to invoke operations. */
    Duration start();

    /** Time of the run from which on clients invoke no more; null for the end of the run. */
    @Nullable
    Duration stop();

    /** Whether clients invoke operations at times of their own, whatever becomes of earlier ones. */
    boolean isOpen();

    /** Whether clients ask for as much at last as at first. */
    default boolean isSteady() {
        return false;
    }

    /**
     * Checks that there are the clients that the workload names.
     *
     * @throws IllegalArgumentException if one is missing
     */
    default void requireClients(int clients) {}

    /**
     * Checks that its keys can be divided among groups.
     *
     * @throws IllegalArgumentException if not
     */
    default void requireGroups(int groups) {}

    /**
     * Checks that clients have something to do before a run ends.
     *
     * @param runTime length of the run
     * @throws IllegalArgumentException if not
     */
    default void requireWithin(Duration runTime) {}

    /**
     * What users should know of what they asked for, each in a line: what of it is not done.
     *
     * @param runTime length of the run
     */
    default List<String> notes(Duration runTime) {
        return List.of();
    }

    /** Checks a window: from {@code start}, at least 0, to a later {@code stop}. */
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
