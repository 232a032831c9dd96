package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.ReportFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.linearizability.HistoryRecorder;
import dev.lockstep.recorded.HistoryFiles;
import dev.lockstep.recording.Recorder;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.store.RunFile;
import dev.lockstep.sweep.Redaction;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Saves the outputs of an experiment: the files of the main run, capsules for failures, and a run database entry for
 * every run.
 */
final class RunArtifacts {

    /** The files of the main run. */
    static final List<String> FILES = List.of(RunFile.NAME, HistoryFiles.JSON_LINES, HistoryFiles.EDN);

    private final @Nullable Path folder;
    private final Recorder recorder;
    private final Map<String, String> parameters;
    private final List<Path> capsules = new ArrayList<>();
    private boolean isPropertyViolated;
    private boolean mayOverwrite;
    private final PrintStream notes;
    private final ReportFiles files;
    private @Nullable HistoryRecorder operations;
    private @Nullable Shown shown;

    /**
     * The run to show in a diagram.
     *
     * @param violation its first violation, or null if no check failed
     */
    record Shown(Scenario scenario, long seed, @Nullable Violation violation) {}

    /**
     * Creates a store for one experiment.
     *
     * @param folder the output directory; if null, only capsules are written, to the working directory
     * @param assignments the command-line overrides, each of the form {@code path=value}
     * @param notes the stream for warnings about output that could not be saved
     * @param files reports a file that cannot be written, which must not take the verdict from the user
     */
    RunArtifacts(
            @Nullable Path folder, Recorder recorder, List<String> assignments, PrintStream notes, ReportFiles files) {
        this.files = files;
        this.folder = folder;
        this.recorder = recorder;
        this.parameters = parameters(assignments);
        this.notes = notes;
    }

    /** Parses {@code path=value} overrides into a map keyed by path. */
    static Map<String, String> parameters(List<String> assignments) {
        Map<String, String> parameters = new LinkedHashMap<>();
        for (String assignment : assignments) {
            int equals = assignment.indexOf('=');
            parameters.put(assignment.substring(0, equals), assignment.substring(equals + 1));
        }
        return Redaction.ofParameters(parameters);
    }

    @Nullable
    Path folder() {
        return folder;
    }

    /** Declares that the files of the main run, if they exist, are this command's own. */
    void mayOverwrite(boolean areOwn) {
        mayOverwrite = areOwn;
    }

    /** Returns the capsules written so far. */
    List<Path> capsules() {
        return capsules;
    }

    /** Creates the observers to attach to the experiment's main run. */
    List<Observer> observers() {
        operations = folder == null ? null : new HistoryRecorder();
        return operations == null ? List.of() : List.of(operations);
    }

    /** Saves the main run, including its operation history if the {@link #observers} were attached. */
    void saveMain(Run run, RunResult result) {
        savePartial(run, result);
        save(run, result);
    }

    /** Writes only the files of {@code --out}: an interrupted run cannot be replayed to its end, and would distort trends. */
    void savePartial(Run run, RunResult result) {
        Path directory = folder;
        if (directory != null) {
            files.attempt(List.of(directory.resolve(RunFile.NAME)), () -> write(directory, run, result));
        }
    }

    private void write(Path directory, Run run, RunResult result) {
        RunFile file = RunFile.of(run, result);
        if (!mayOverwrite && !file.isIn(directory)) {
            EarlierResults.copy(directory, FILES, notes::println);
            if (operations == null || !HistoryFiles.areWritten(operations.history())) {
                // it would be taken for the history of this run
                directory.resolve(HistoryFiles.JSON_LINES).toFile().delete();
                directory.resolve(HistoryFiles.EDN).toFile().delete();
            }
        }
        mayOverwrite = true;
        file.write(directory);
        String problem = operations == null
                ? null
                : HistoryFiles.write(
                        directory, operations.history(), run.scenario().initialRecords());
        if (problem != null) {
            notes.println("lockstep: " + problem);
        }
    }

    /** Returns whether any run so far violated a property, as opposed to merely throwing an exception. */
    boolean isPropertyViolated() {
        return isPropertyViolated;
    }

    /** Records a trial. Writes a capsule if it is the first failure or the first property violation. */
    void saveTrial(Run run, RunResult result) {
        if (capsules.isEmpty() || RunLog.violatesProperty(result)) {
            save(run, result);
        } else {
            recorder.add(run.scenario(), parameters, result);
        }
    }

    /** Records the thresholds of the run that was saved last. */
    void saveThresholds(Thresholds thresholds) {
        recorder.thresholds(thresholds.latest());
    }

    /** Returns the first run that failed a check, or else the latest run, or null before the first run. */
    @Nullable
    Shown shown() {
        return shown;
    }

    private void save(Run run, RunResult result) {
        if (shown == null || shown.violation() == null) {
            Violation violation = result.held() ? null : result.violations().get(0);
            shown = new Shown(run.scenario(), run.seed(), violation);
        }
        if (!result.held()) {
            Capsule capsule = Capsule.of(run, result);
            try {
                capsules.add(capsule.write(folder == null ? Path.of("") : folder));
            } catch (InvalidInputException unwritable) {
                notes.println("lockstep: no capsule: " + unwritable.getMessage());
            }
        }
        isPropertyViolated |= RunLog.violatesProperty(result);
        recorder.add(run.scenario(), parameters, result);
    }
}
