package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.CheckpointText;
import dev.lockstep.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;

/**
 * A run stored in a file, with enough information to repeat it. The interface is not sealed because its implementations
 * are independent file formats, not variants of one serialized type.
 */
public interface RecordedRun {

    /** Returns the scenario with the exact faults of the run in place of randomly generated ones. */
    Scenario resolvedScenario();

    /** Returns the seed of the run. */
    long seed();

    /** Returns the intermediate fingerprints, in order. */
    List<CheckpointText> checkpoints();

    /** Returns the final fingerprint. */
    String fingerprint();

    /**
     * Reads a run file, a directory that contains one, or a capsule.
     *
     * @throws InvalidInputException if the path is none of these
     */
    static RecordedRun read(Path path) {
        return Capsule.isCapsule(path) ? Capsule.read(path) : RunFile.read(path);
    }
}
