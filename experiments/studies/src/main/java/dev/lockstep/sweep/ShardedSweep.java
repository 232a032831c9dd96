package dev.lockstep.sweep;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Merges the shard directories of a sweep, yielding their runs in the order of the unsharded sweep. */
@Internal
public final class ShardedSweep implements KeptRuns {

    /** The plan fields that legitimately differ between shards. */
    private static final List<String> PER_SHARD_FIELDS = List.of("shard", "runs");

    private final SweepPlan plan;
    private final List<StoredRowReader> shards = new ArrayList<>();

    private int lastShard;

    private ShardedSweep(SweepPlan plan, Map<Shard, Path> directories, KnownHashes known) {
        this.plan = plan;
        directories.forEach((shard, directory) -> {
            SweepPlan part = plan.part(shard);
            shards.add(new StoredRowReader(directory, part, part.runs(), known));
        });
    }

    /**
     * Opens the shards of a sweep.
     *
     * @param directories the shard directories, in any order
     * @throws InvalidSweepException listing the shards that are missing, duplicated, incomplete or from another sweep
     */
    public static ShardedSweep open(List<Path> directories) {
        List<String> problems = new ArrayList<>();
        Map<Path, StoredSweep> sweeps = new LinkedHashMap<>();
        for (Path directory : directories) {
            try {
                sweeps.put(directory, StoredSweep.read(directory, directories.get(0)));
            } catch (InvalidInputException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSweepException(problems);
        }
        Map<Shard, Path> byNumber = sorted(sweeps);
        // the merged directory must show that its rows have no window
        StoredSweep first = Collections.max(sweeps.values(), Comparator.comparing(StoredSweep::predatesWindow));
        SweepPlan plan = first.wholePlan(directories.get(0));
        String version = first.lockstepVersion();
        if (sweeps.values().stream().allMatch(sweep -> sweep.lockstepVersion().equals(version))) {
            return new ShardedSweep(
                    plan, byNumber, new KnownHashes(version.equals(LockstepVersion.current()) ? null : version));
        }
        return new ShardedSweep(plan, byNumber, verifyMixed(plan, byNumber));
    }

    /**
     * Verifies that shards from different releases agree with this release. They are read once in advance, so that a
     * mismatch is detected before anything is written.
     */
    private static KnownHashes verifyMixed(SweepPlan plan, Map<Shard, Path> directories) {
        KnownHashes known = new KnownHashes(null);
        try (ShardedSweep trial = new ShardedSweep(plan, directories, known)) {
            for (int index = 0; index < trial.count(); index++) {
                trial.next(index);
            }
        }
        return known;
    }

    /** Returns an execution of the whole sweep that reports the stored runs without executing any. */
    public SweepExecution execution() {
        return new SweepExecution(plan, 1, RunExecutor.SIMULATED).goingOnFrom(this);
    }

    @Override
    public int count() {
        return plan.runs();
    }

    @Override
    public SweepRun next(int index) {
        lastShard = index % shards.size();
        SweepRun run = shards.get(lastShard).next(index / shards.size());
        return new SweepRun(index, plan.cellOf(index), run.result(), run.faults(), run.capsule(), run.worker());
    }

    @Override
    public String version() {
        return shards.get(lastShard).version();
    }

    @Override
    public boolean predatesWindow() {
        return shards.stream().anyMatch(StoredRowReader::predatesWindow);
    }

    @Override
    public List<SweepRun> ahead() {
        return List.of();
    }

    @Override
    public void close() {
        shards.forEach(StoredRowReader::close);
    }

    /** Validates the shards and returns their directories in shard order. */
    private static Map<Shard, Path> sorted(Map<Path, StoredSweep> sweeps) {
        StoredSweep first = sweeps.values().iterator().next();
        ShardSet set = new ShardSet(
                "sweep", sweeps.keySet().iterator().next(), shard(first).count());
        sweeps.forEach((directory, sweep) -> {
            List<String> changes = PlanChanges.between(common(first, sweep), common(sweep, first));
            String difference = changes.isEmpty() ? "" : String.join("; ", changes) + releases(sweep, first);
            set.add(directory, shard(sweep), difference, sweep.complete() ? null : howToFinish(sweep));
        });
        return set.requireAll();
    }

    private static String howToFinish(StoredSweep sweep) {
        return "finish it with --resume"
                + (sweep.lockstepVersion().equals(LockstepVersion.current())
                        ? ""
                        : ", using lockstep " + sweep.lockstepVersion() + ", which started it");
    }

    private static String releases(StoredSweep sweep, StoredSweep first) {
        return sweep.lockstepVersion().equals(first.lockstepVersion())
                ? ""
                : " (written by lockstep " + sweep.lockstepVersion() + " and " + first.lockstepVersion()
                        + ": use one release for all shards)";
    }

    private static Shard shard(StoredSweep sweep) {
        return sweep.shard() == null ? Shard.WHOLE : Shard.parse(sweep.shard());
    }

    private static ObjectNode common(StoredSweep sweep, StoredSweep other) {
        return sweep.identityAgainst(other).remove(PER_SHARD_FIELDS);
    }
}
