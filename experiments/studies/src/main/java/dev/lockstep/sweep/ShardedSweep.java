package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The shards of a sweep, each in its folder, put together: their runs in the order that they have in one piece. */
@Internal
public final class ShardedSweep implements KeptRuns {

    private final SweepPlan plan;
    private final List<KeptRows> shards = new ArrayList<>();

    private int lastShard;

    private ShardedSweep(SweepPlan plan, Map<Shard, Path> folders) {
        this.plan = plan;
        folders.forEach((shard, folder) -> {
            SweepPlan part = plan.part(shard);
            shards.add(new KeptRows(folder, part, part.runs()));
        });
    }

    /**
     * Begins to read the shards of a sweep.
     *
     * @param folders in any order
     * @throws InvalidSweepException naming the shards that are missing, there twice, not complete or of another sweep
     */
    public static ShardedSweep open(List<Path> folders) {
        List<String> problems = new ArrayList<>();
        Map<Path, StoredSweep> sweeps = new LinkedHashMap<>();
        for (Path folder : folders) {
            try {
                sweeps.put(folder, StoredSweep.read(folder));
            } catch (InvalidInputException e) {
                problems.add(String.valueOf(e.getMessage()));
            }
        }
        if (!problems.isEmpty()) {
            throw new InvalidSweepException(problems);
        }
        Map<Shard, Path> byNumber = new ShardCheck(problems).sorted(sweeps);
        if (!problems.isEmpty()) {
            throw new InvalidSweepException(problems);
        }
        return new ShardedSweep(sweeps.values().iterator().next().wholePlan(), byNumber);
    }

    /** The sweep in one piece, of which all runs have ended. */
    public SweepExecution execution() {
        return new SweepExecution(plan, 1, SingleRun.SIMULATED).goingOnFrom(this);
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
    public List<SweepRun> ahead() {
        return List.of();
    }

    @Override
    public void close() {
        shards.forEach(KeptRows::close);
    }
}
