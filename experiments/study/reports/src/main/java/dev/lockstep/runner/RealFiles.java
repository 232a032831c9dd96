package dev.lockstep.runner;

import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.Metrics;
import dev.lockstep.realtime.HeapUse;
import dev.lockstep.scenario.Pauses;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.real.ResourceValues;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.study.real.LatencyCorrelation;
import dev.lockstep.study.real.ResourceLines;
import dev.lockstep.study.real.StoredRealRuns;
import dev.lockstep.sweep.Cell;
import dev.lockstep.threshold.RunThreshold;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes the files of runs in real time, for {@code --out} and {@code saveTo}. */
public final class RealFiles {
    /** The files of one run. */
    public static final List<String> NAMES = List.of("run.json", "resources.csv", "pauses.yaml");

    private RealFiles() {}

    /** The {@code run.json} of a run that has not been simulated yet. */
    private record Unsimulated(RealResult real) {}

    /** Saves a run as soon as it has ended, because it cannot be repeated. {@link #writeResult} adds its simulation. */
    public static void writeMeasurements(Path out, @Nullable Pauses pauses, RealResult result) {
        writeResult(out, json(new Unsimulated(result), result), List.of());
        AtomicFiles.write(out.resolve("resources.csv"), String.join("\n", ResourceLines.of(result.samples())) + "\n");
        AtomicFiles.write(
                out.resolve("pauses.yaml"),
                pauses == null
                        ? pausesText(Map.of()).stripTrailing() + "\npauses: null # none was recorded\n"
                        : pausesText(Map.of("pauses", pauses)));
    }

    /** Returns the JSON of a run: the fields of {@code result}, those that are derived from its measurements, and the collector of this JVM. */
    public static ExtendedObject json(Record result, RealResult real) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("latencyCorrelation", LatencyCorrelation.of(real));
        fields.put("resourceMetrics", ResourceValues.of(real));
        fields.put("leaks", Metrics.leaks(real));
        if (!real.ranOnProcesses()) {
            HeapUse.collector().ifPresent(name -> fields.put("collector", name));
        }
        return new ExtendedObject(result, fields);
    }

    /** Returns the directory of a cell in that of its grid. */
    static Path ofCell(Path out, Cell cell) {
        return out.resolve("cell-" + cell.index());
    }

    /** Saves the scenario of a cell, after a comment with its parameters. */
    static void writeScenario(Path out, Cell cell) {
        AtomicFiles.write(
                ofCell(out, cell).resolve("scenario.yaml"),
                "# " + cell.text().replaceAll("\\R", " ") + "\n"
                        + cell.scenario().toYaml());
    }

    /** Saves the JSON of a run, with what its thresholds came to. */
    public static void writeResult(Path out, Object result, List<RunThreshold> thresholds) {
        Object json = new ExtendedObject(result, StoredRealRuns.THRESHOLDS, thresholds);
        AtomicFiles.write(
                out.resolve("run.json"),
                LockstepMapper.json().write(FormatHeader.REAL.prependTo(json, LockstepVersion.current())));
    }

    private static String pausesText(Map<String, ?> fields) {
        return LockstepMapper.yaml().write(FormatHeader.PAUSES.prependTo(fields, LockstepVersion.current()));
    }
}
