package dev.lockstep.study;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.StoredThresholds;
import dev.lockstep.sweep.SweepVerdicts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads the runs in the directory of a sweep as a table. */
@Internal
public final class StoredFrames {

    private StoredFrames() {}

    /** Returns a row for each run. As in the table of a result, a run that failed a check has no values. */
    public static Frame read(Path directory, List<Metric> metrics) {
        StoredSweep sweep = StoredSweep.read(directory);
        List<StoredRun> runs = sweep.readRuns(directory);
        if (!sweep.isFinished(runs.size()) || sweep.shard() != null) {
            throw new InvalidInputException("directory=" + directory
                    + " must have all runs of its sweep: finish it with --resume, or merge its shards");
        }
        for (Metric metric : metrics) {
            if (runs.stream().anyMatch(StoredRun::held)
                    && runs.stream().noneMatch(run -> run.figures().containsKey(metric.name()))) {
                throw new InvalidInputException(
                        "metric=" + metric + " must be one that a run in " + directory + " has");
            }
        }
        List<String> labels = sweep.axes().stream()
                .filter(axis -> axis.values().size() > 1)
                .map(Axis::path)
                .toList();
        Map<String, String> shared =
                new LinkedHashMap<>(runs.isEmpty() ? Map.of() : runs.get(0).parameters());
        shared.keySet().removeAll(labels);
        Function<StoredRun, Verdict> verdicts = SweepVerdicts.read(directory, runs, _ -> sweep.scenario());
        long open = runs.stream()
                .map(verdicts)
                .map(RunValues::verdict)
                .filter(mark -> !mark.isEmpty())
                .count();
        long unchecked = runs.stream()
                .map(verdicts)
                .filter(verdict -> verdict.status() == CheckStatus.NOT_RUN)
                .count();
        List<String> problems = new ArrayList<>();
        if (open > 0) {
            problems.add(open + " of " + runs.size() + " runs failed a check or are undecided");
        } else if (unchecked > 0) {
            problems.add("nothing was checked in " + unchecked + " of " + runs.size() + " runs");
        }
        StoredThresholds.unmetIn(directory)
                .forEach(text -> problems.add("threshold " + text + " was crossed or is undecided"));
        return new Frame(
                directory.toString(),
                Frame.plus(labels, Frame.SEED),
                metrics,
                runs.stream()
                        .map(run -> row(run, verdicts.apply(run), labels, metrics))
                        .toList(),
                problems,
                sweep.runtimeRevision() == RuntimeRevision.LATEST
                        ? List.of()
                        : List.of("The runs are of runtime revision " + sweep.runtimeRevision()
                                + ", with its defaults and definitions."),
                List.of(),
                shared);
    }

    private static Frame.Row row(StoredRun run, Verdict verdict, List<String> labels, List<Metric> metrics) {
        Map<String, Measured> values = run.held() ? run.observations() : Map.of();
        List<@Nullable Record> columns = new ArrayList<>();
        metrics.forEach(metric -> columns.add(values.get(metric.name())));
        List<String> parameters = labels.stream()
                .map(label -> run.parameters().getOrDefault(label, ""))
                .toList();
        return new Frame.Row(
                Frame.plus(parameters, String.valueOf(run.seed())), columns, RunValues.verdict(verdict), values::get);
    }
}
