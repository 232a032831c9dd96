package dev.lockstep.cli.run;

import dev.lockstep.check.FailedCode;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.HistoryRecorder;
import dev.lockstep.recorded.HistoryFiles;
import dev.lockstep.recording.Recorder;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps what the runs of an experiment leave: the file of the main run, a capsule of each that failed, the history of all. */
final class RunKeeper {

    private final @Nullable Path folder;
    private final Recorder recorder;
    private final Map<String, String> parameters;
    private final List<Path> capsules = new ArrayList<>();
    private boolean isPropertyBroken;
    private final PrintStream notes;
    private @Nullable HistoryRecorder operations;
    private @Nullable Shown shown;

    /**
     * The run that is worth a look.
     *
     * @param violation null if no check failed in it
     */
    record Shown(Scenario scenario, long seed, @Nullable Violation violation) {}

    /**
     * A keeper.
     *
     * @param folder where files go; if null, only capsules are written, into the working folder
     * @param assignments what was set on the command line, each {@code path=value}
     * @param notes where is said what could not be kept
     */
    RunKeeper(@Nullable Path folder, Recorder recorder, List<String> assignments, PrintStream notes) {
        this.folder = folder;
        this.recorder = recorder;
        this.parameters = parameters(assignments);
        this.notes = notes;
    }

    /** Assignments, each {@code path=value}, by path. */
    static Map<String, String> parameters(List<String> assignments) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String assignment : assignments) {
            int equals = assignment.indexOf('=');
            parameters.put(assignment.substring(0, equals), assignment.substring(equals + 1));
        }
        return parameters;
    }

    @Nullable
    Path folder() {
        return folder;
    }

    /** Capsules of the runs so far. */
    List<Path> capsules() {
        return capsules;
    }

    /** Who is to be told of the main run of an experiment. */
    List<Observer> observers() {
        operations = folder == null ? null : new HistoryRecorder();
        return operations == null ? List.of() : List.of(operations);
    }

    /** Keeps the main run of an experiment, with its history if {@link #observers} were told of it. */
    void keepMain(Run run, RunResult result) {
        keepPartial(run, result);
        keep(run, result);
    }

    /** Writes only the files of {@code --out}: an interrupted run cannot be replayed to its end, and would distort trends. */
    void keepPartial(Run run, RunResult result) {
        if (folder != null) {
            RunFile.of(run, result).write(folder);
            String refusal = operations == null
                    ? null
                    : HistoryFiles.write(
                            folder, operations.history(), run.scenario().initialRecords());
            if (refusal != null) {
                notes.println("lockstep: " + refusal);
            }
        }
    }

    /** Whether a property was broken in a run so far, and not only code that threw. */
    boolean isPropertyBroken() {
        return isPropertyBroken;
    }

    /** Keeps one of many runs: a capsule if it is the first in which anything failed, or the first that broke a property. */
    void keepTrial(Run run, RunResult result) {
        if (capsules.isEmpty() || breaksProperty(result)) {
            keep(run, result);
        } else {
            recorder.add(run.scenario(), parameters, result);
        }
    }

    /** The first run in which a check failed, or else the last one; null before the first. */
    @Nullable
    Shown shown() {
        return shown;
    }

    private void keep(Run run, RunResult result) {
        if (shown == null || shown.violation() == null) {
            Violation violation = result.held() ? null : result.violations().get(0);
            shown = new Shown(run.scenario(), run.seed(), violation);
        }
        if (!result.held()) {
            capsules.add(Capsule.of(run, result).write(folder == null ? Path.of("") : folder));
        }
        isPropertyBroken |= breaksProperty(result);
        recorder.add(run.scenario(), parameters, result);
    }

    private static boolean breaksProperty(RunResult result) {
        return result.violations().stream().anyMatch(violation -> !FailedCode.isNamed(violation.invariant()));
    }
}
