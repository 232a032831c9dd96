package dev.lockstep.cli.run;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.report.ResourceLines;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Path;
import java.util.Map;

/** Writes the files of {@code real --out} and {@code predict --out}. */
final class RealFiles {
    private RealFiles() {}

    /** Saves the measurements. Called before the simulation starts, so that they survive if it fails. */
    static void writeMeasurements(Path out, RealRun run, RealResult result) {
        AtomicFiles.write(out.resolve("resources.csv"), String.join("\n", ResourceLines.of(result.samples())) + "\n");
        AtomicFiles.write(
                out.resolve("pauses.yaml"),
                run.pauses()
                        .map(pauses -> pausesText(Map.of("pauses", pauses)))
                        .orElseGet(
                                () -> pausesText(Map.of()).stripTrailing() + "\npauses: null # none was recorded\n"));
    }

    static void writeResult(Path out, Object json) {
        AtomicFiles.write(
                out.resolve("run.json"),
                LockstepMapper.json().write(FormatHeader.REAL.prependTo(json, LockstepVersion.current())));
    }

    private static String pausesText(Map<String, ?> fields) {
        return LockstepMapper.yaml().write(FormatHeader.PAUSES.prependTo(fields, LockstepVersion.current()));
    }
}
