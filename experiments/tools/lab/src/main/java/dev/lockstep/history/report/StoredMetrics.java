package dev.lockstep.history.report;

import dev.lockstep.history.RunRow;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.recording.RunLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The metrics of a stored run, with their marks. */
final class StoredMetrics {

    private static final List<String> MARKS =
            List.of(RunLine.METRICS_REVISION, RunLine.UNCHECKED, RunLine.UNDECIDED_CHECKS);

    private StoredMetrics() {}

    /** Returns the names of the metrics of a run, without the database's own marks. */
    static List<String> names(RunRow run) {
        return run.figures().keySet().stream()
                .filter(name -> !name.startsWith(RunLine.LOWER_BOUND) && !MARKS.contains(name))
                .toList();
    }

    /** Returns a stored value with its mark. */
    static @Nullable Number marked(@Nullable Double value, boolean isLowerBound) {
        return value == null ? null : LowerBound.when(isLowerBound, value);
    }

    /** Returns a metric of a run with its mark. */
    static @Nullable Number of(RunRow run, String name) {
        return marked(run.figures().get(name), run.figures().containsKey(RunLine.LOWER_BOUND + name));
    }
}
