package dev.lockstep.sweep;

import dev.lockstep.data.Comparators;
import dev.lockstep.measure.HeldThroughput;
import dev.lockstep.metric.WindowMetrics;
import dev.lockstep.node.RecordClass;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Removes the measurement window from new runs, so that they can be averaged with those of a release that had none. */
final class WholeRuns {
    static final String NOTE =
            "note: an earlier release began this sweep, so latency, throughput, success and costs cover whole runs,"
                    + " with the start-up and without unanswered requests; start a new sweep to measure the window";

    private WholeRuns() {}

    static SweepRun of(SweepRun run) {
        RunResult result = run.result();
        if (result.window() == null) {
            return run;
        }
        RecordClass type = RecordClass.of(RunResult.class);
        List<String> names =
                type.components().stream().map(RecordComponent::getName).toList();
        @Nullable Object[] values = type.values(result);
        values[names.indexOf("window")] = null;
        values[names.indexOf("lowerBounds")] = result.lowerBounds().stream()
                .filter(name -> !WindowMetrics.dependsOnWindow(name))
                .toList();
        values[names.indexOf("heldThroughput")] = heldThroughput(run.cell().scenario(), result);
        // these are measured only in the window
        values[names.indexOf("phases")] = List.of();
        try {
            return new SweepRun(
                    run.index(),
                    run.cell(),
                    (RunResult) type.create(values),
                    run.faults(),
                    run.capsule(),
                    run.worker(),
                    run.heap());
        } catch (InvocationTargetException e) {
            throw new IllegalStateException("a result must be valid without its window", e);
        }
    }

    private static @Nullable HeldThroughput heldThroughput(Scenario scenario, RunResult result) {
        Duration end = Comparators.min(
                scenario.duration(),
                Objects.requireNonNullElse(scenario.workload().stop(), scenario.duration()));
        return HeldThroughput.of(
                result.succeededPerSecond(),
                scenario.workload().start().toNanos(),
                Math.min(end.toNanos(), Math.round(result.virtualSeconds() * 1e9)));
    }
}
