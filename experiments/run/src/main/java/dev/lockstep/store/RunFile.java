package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.CheckpointText;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.migration.Migrations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The contents of {@code run.json}, the file that stores a finished run.
 *
 * @param format always {@code lockstep-run}
 * @param formatVersion the version of the file format, starting at 1
 * @param lockstepVersion the version that wrote the file, followed by the JDK if the run depends on it
 * @param scenario the scenario as a JSON tree
 * @param seed the seed of the run
 * @param faults the faults of the run, including those generated from the seed
 * @param administration the administrative actions of the run in scenario syntax, including those generated from the
 *     seed; null to use the scenario's own
 * @param checkpoints intermediate fingerprints
 * @param result the {@link RunResult} as a JSON tree
 */
public record RunFile(
        String format,
        int formatVersion,
        String lockstepVersion,
        JsonNode scenario,
        long seed,
        FaultPlan faults,
        @Nullable JsonNode administration,
        List<CheckpointText> checkpoints,
        JsonNode result)
        implements RecordedRun {

    private static final FileFormat FORMAT = new FileFormat("lockstep-run", 1, Migrations.RUN);

    /** The name of the file. */
    @Internal
    public static final String NAME = "run.json";

    /** Returns the run file for a finished run. */
    public static RunFile of(Run run, RunResult result) {
        return new RunFile(
                FORMAT.name(),
                FORMAT.version(),
                Jdk.lockstepVersion(run.dependsOnJdk()),
                StoredScenario.of(run.recordedScenario()),
                run.seed(),
                run.resolvedFaults(),
                LockstepMapper.json().toTree(run.administration()),
                run.checkpoints(),
                LockstepMapper.json().toTree(result));
    }

    /**
     * Reads a run file.
     *
     * @param path the file, or the directory that contains it
     * @throws InvalidInputException if the file is missing or is not a valid run file
     */
    public static RunFile read(Path path) {
        return FORMAT.read(Files.isDirectory(path) ? path.resolve(NAME) : path, RunFile.class);
    }

    /**
     * Writes {@code run.json} to a directory, which is created if necessary, and returns its path.
     *
     * @throws InvalidInputException if the file cannot be written
     */
    public Path write(Path directory) {
        Path file = directory.resolve(NAME);
        AtomicFiles.write(file, ProjectPaths.json(this, file.resolveSibling("")));
        return file;
    }

    /** Returns whether a directory has this run already, with the same result except for the time that it took. */
    @Internal
    public boolean isIn(Path directory) {
        try {
            return withoutTimes(AtomicFiles.read(directory.resolve(NAME)))
                    .equals(withoutTimes(ProjectPaths.json(this, directory)));
        } catch (InvalidInputException unreadable) {
            return false;
        }
    }

    private static JsonNode withoutTimes(String json) {
        JsonNode tree = LockstepMapper.json().readTree(json);
        if (tree.path("result") instanceof ObjectNode fields) {
            fields.remove(List.of("wallSeconds", "cpuSeconds"));
        }
        return tree;
    }

    @Override
    public Scenario resolvedScenario() {
        return StoredScenario.resolve(scenario, faults, administration);
    }

    @Override
    public String fingerprint() {
        return JsonNodes.text(result.path("fingerprint"));
    }
}
