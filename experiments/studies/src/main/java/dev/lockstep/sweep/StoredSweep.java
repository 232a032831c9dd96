package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ScenarioIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What {@code sweep.json} in the folder of a sweep says, and the runs beside it.
 *
 * @param format {@code lockstep-sweep}
 * @param formatVersion version of the format, counted from 1
 * @param lockstepVersion version that ran the sweep; of a sweep that was resumed or merged, the one that ran its first run
 * @param complete whether all runs have ended
 * @param cells number of cells
 * @param runs number of runs that were planned
 * @param seeds the seeds of each cell, as {@link Seeds#parse} reads them
 * @param axes the parameters
 * @param scenario the scenario that the cells are made of
 * @param choice how the cells came about; null if they are all combinations of the values of the parameters, with all seeds
 * @param shard which part of the runs this is, such as {@code 2/4}; null if it is all of them
 */
public record StoredSweep(
        String format,
        int formatVersion,
        String lockstepVersion,
        boolean complete,
        int cells,
        int runs,
        String seeds,
        List<Axis> axes,
        JsonNode scenario,
        @Internal @Nullable CellChoice choice,
        @Nullable String shard) {

    /** The format of the file. */
    static final FileFormat FORMAT = new FileFormat("lockstep-sweep", 2);

    private static final int WITHOUT_CHOICE_AND_SHARD = 1;

    /** A whole sweep over a grid. */
    public StoredSweep(
            String format,
            int formatVersion,
            String lockstepVersion,
            boolean complete,
            int cells,
            int runs,
            String seeds,
            List<Axis> axes,
            JsonNode scenario) {
        this(format, formatVersion, lockstepVersion, complete, cells, runs, seeds, axes, scenario, null, null);
    }

    /** What is to be said of a plan. */
    static StoredSweep of(SweepPlan plan) {
        CellChoice choice = plan.choice().isPlain() ? null : plan.choice();
        String shard = plan.shard().equals(Shard.WHOLE) ? null : plan.shard().text();
        return new StoredSweep(
                FORMAT.name(),
                choice == null && shard == null ? WITHOUT_CHOICE_AND_SHARD : FORMAT.version(),
                LockstepVersion.current(),
                false,
                plan.cells().size(),
                plan.runs(),
                plan.seeds().text(),
                plan.axes(),
                plan.base().toJson(),
                choice,
                shard);
    }

    StoredSweep with(String version, boolean isComplete) {
        return new StoredSweep(
                format, formatVersion, version, isComplete, cells, runs, seeds, axes, scenario, choice, shard);
    }

    /** The fields that decide which runs the sweep has, for a comparison with another sweep. */
    ObjectNode identityAgainst(StoredSweep other) {
        ObjectNode fields = (ObjectNode)
                LockstepMapper.json().readTree(LockstepMapper.json().write(this));
        fields.remove(List.of("formatVersion", "lockstepVersion", "complete"));
        return fields.set(
                "scenario", ScenarioIdentity.of(fields.path("scenario"), lockstepVersion, other.lockstepVersion));
    }

    /** Copies the axes. */
    @Internal
    public StoredSweep {
        axes = List.copyOf(axes);
    }

    /**
     * Reads what a folder says of its sweep.
     *
     * @throws InvalidInputException naming the file, if the folder has no sweep, or one that is damaged or of a newer version
     */
    public static StoredSweep read(Path folder) {
        Path file = folder.resolve(SweepFolder.SWEEP_JSON);
        if (!Files.isRegularFile(file)) {
            throw new InvalidInputException("directory=" + folder
                    + " must be the output of 'lockstep sweep --out' or 'lockstep compare --out', but has no "
                    + SweepFolder.SWEEP_JSON);
        }
        return FORMAT.read(file, StoredSweep.class);
    }

    /**
     * What was to be run, all shards together.
     *
     * @throws InvalidInputException if this version cannot make the same of it: it may know other protocols
     */
    SweepPlan wholePlan() {
        Sweep sweep = Sweep.of(ScenarioTree.ofStored(scenario)).seeds(Seeds.parse(seeds));
        if (choice == null || choice.parameters().isEmpty()) {
            axes.forEach(sweep::axis);
        }
        if (choice != null) {
            choice.parameters().forEach(sweep::parameter);
            choice.constraints().forEach(sweep::constraint);
            sweep.design(choice.design());
            Optional.ofNullable(choice.experiment()).flatMap(Catalog::named).ifPresent(sweep::experiment);
        }
        return sweep.plan();
    }

    /**
     * Reads the runs of a folder.
     *
     * @throws InvalidInputException naming file and line of what cannot be read
     */
    public List<StoredRun> readRuns(Path folder) {
        return RunTable.read(folder.resolve(SweepFolder.RUNS_CSV), axes);
    }
}
