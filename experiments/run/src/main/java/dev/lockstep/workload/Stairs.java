package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Computes the step boundaries of a {@link Rate.Stairs} workload. */
@Internal
public final class Stairs {

    private Stairs() {}

    /**
     * Returns the start of each step and the end of the last one, in nanoseconds. The list is empty if the workload has
     * no steps or has several phases.
     *
     * @param runTime the duration of the run, used if the workload has no stop time
     */
    public static List<Long> bounds(Workload workload, Duration runTime) {
        if (!(Renewals.mainLoad(workload) instanceof OpenLoop open) || !(open.rate() instanceof Rate.Stairs stairs)) {
            return List.of();
        }
        long stop = Math.min(
                runTime.toNanos(),
                open.stop() == null ? Long.MAX_VALUE : open.stop().toNanos());
        List<Long> bounds = new ArrayList<>();
        for (int step = 0; step <= stairs.steps(); step++) {
            long from = open.start().toNanos() + step * stairs.every().toNanos();
            if (from < stop) {
                bounds.add(from);
            }
        }
        if (!bounds.isEmpty()) {
            bounds.add(stop);
        }
        return bounds;
    }
}
