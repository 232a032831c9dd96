package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.store.LockstepVersion;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** Merges the shard directories of a sweep, yielding their runs in the order of the unsharded sweep. */
@Internal
public final class ShardedSweep implements KeptRuns {

    /** The plan fields that legitimately differ between shards. */
    private static final List<String> PER_SHARD_FIELDS = List.of("shard", "runs");

    private SweepPlan plan;
    private final Map<Shard, Path> directories;
    private final Map<Path, StoredSweep> sweeps;
    private final List<RepeatedRuns> repeated = new ArrayList<>();
    private final List<StoredRowReader> shards = new ArrayList<>();

    private int lastShard;
    private List<String> gated = List.of();

    private ShardedSweep(SweepPlan plan, Map<Path, StoredSweep> sweeps, Map<Shard, Path> directories) {
        this.plan = plan;
        this.sweeps = sweeps;
        this.directories = directories;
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
        StoredSweep oldest = Collections.min(sweeps.values(), Comparator.comparing(StoredSweep::runtimeRevision));
        return new ShardedSweep(oldest.wholePlan(directories.get(0)), sweeps, byNumber);
    }

    /** Adds the metrics that a selection adds, and those of the shards. Call this before {@link #execution}. */
    public void measure(MetricSelection selection) {
        plan = plan.measuring(StoredMetric.load(
                sweeps.values().stream()
                        .flatMap(shard -> shard.added().stream())
                        .toList(),
                selection));
    }

    /**
     * Like {@link SweepExecution#gating}. Call this before {@link #execution}.
     *
     * @param ofShards the metrics of the thresholds with which the shards ran. The shards of another revision need not repeat, so
     *     these apply to their stored values, whose definitions they were written for
     */
    public ShardedSweep gating(List<String> metrics, List<String> ofShards) {
        boolean isOfOtherRevision = sweeps.values().stream().allMatch(StoredSweep::isOfOtherRevision);
        gated = metrics.stream()
                .filter(metric -> !(isOfOtherRevision && ofShards.contains(metric)))
                .toList();
        return this;
    }

    /** Returns the plan of the whole sweep. */
    public SweepPlan plan() {
        return plan;
    }

    /**
     * Returns an execution of the whole sweep that only reports stored runs. Unless one release ran all of them, the shards with
     * outdated metrics are repeated first, and all are read once, so that a mismatch is detected before anything is written.
     *
     * @param out the locked output directory, which has the repeated runs until {@link #close}
     * @throws InvalidInputException if a run does not repeat
     */
    public SweepExecution execution(Path out, Consumer<String> status) {
        StoredSweep first = sweeps.values().iterator().next();
        boolean isOneRelease = revisions(sweeps).size() <= 1
                && sweeps.keySet().stream().allMatch(directory -> isRunBy(first, directory));
        KnownHashes known = new KnownHashes(isOneRelease
                && (first.isOfOtherRevision() || !first.lockstepVersion().equals(LockstepVersion.current())));
        directories.forEach((shard, directory) -> {
            if (!Objects.requireNonNull(sweeps.get(directory)).isOutdated(plan)) {
                CodeEdits.requireSameMetrics(directory, SweepExecution.onAllCores(plan.part(shard)), 1);
            }
        });
        if (!isOneRelease || sweeps.keySet().stream().anyMatch(this::lacksMetric)) {
            directories.replaceAll((shard, directory) -> withCurrentMetrics(shard, directory, out, status));
            openShards(known);
            for (int index = 0; index < count(); index++) {
                next(index);
            }
        }
        openShards(known);
        return new SweepExecution(plan, 1, RunExecutor.SIMULATED).goingOnFrom(this);
    }

    private boolean lacksMetric(Path directory) {
        StoredSweep shard = Objects.requireNonNull(sweeps.get(directory));
        return shard.lacksMetricOf(plan) || shard.lacksAnyOf(gated, plan, directory);
    }

    /** A later release may have finished an older shard without recording its definitions, which only the versions show. */
    private boolean isRunBy(StoredSweep release, Path directory) {
        StoredSweep shard = Objects.requireNonNull(sweeps.get(directory));
        String version = release.lockstepVersion();
        return shard.hasReleaseOf(release)
                && (shard.metricRevisions() != null
                        || (LockstepVersion.namesCommit(version)
                                && shard.readRuns(directory).stream()
                                        .allMatch(run -> run.lockstepVersion().equals(version))));
    }

    private Path withCurrentMetrics(Shard shard, Path directory, Path out, Consumer<String> status) {
        StoredSweep stored = Objects.requireNonNull(sweeps.get(directory));
        if (!stored.isOutdated(plan) && !lacksMetric(directory)) {
            return directory;
        }
        RepeatedRuns runs = new RepeatedRuns(directory, out, shard);

        repeated.add(runs);
        if (revisions(sweeps).size() > 1) {
            runs.explainMismatchWith(mixedRevisions(sweeps));
        }
        return runs.run(SweepExecution.onAllCores(plan.part(shard)), status);
    }

    /** Returns the first directory with each runtime revision. */
    private static SortedMap<Integer, Path> revisions(Map<Path, StoredSweep> sweeps) {
        SortedMap<Integer, Path> revisions = new TreeMap<>();
        sweeps.forEach((directory, sweep) -> revisions.putIfAbsent(sweep.revisionOfRows(), directory));
        return revisions;
    }

    private static String revisionsText(Map<Path, StoredSweep> sweeps) {
        return revisions(sweeps).entrySet().stream()
                .map(one -> RuntimeRevision.text(List.of(one.getKey())) + " in " + one.getValue())
                .collect(Collectors.joining(" and "));
    }

    private static String mixedRevisions(Map<Path, StoredSweep> sweeps) {
        return "the shards must have one runtime revision, but have " + revisionsText(sweeps)
                + ": run all shards with one release";
    }

    private void openShards(KnownHashes known) {
        shards.forEach(StoredRowReader::close);
        shards.clear();
        directories.forEach((shard, directory) -> {
            SweepPlan part = plan.part(shard);
            shards.add(new StoredRowReader(directory, part, part.runs(), known));
        });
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
    public StoredSweep sweep() {
        return shards.get(0).sweep();
    }

    @Override
    public List<SweepRun> ahead() {
        return List.of();
    }

    @Override
    public void close() {
        shards.forEach(StoredRowReader::close);
        repeated.forEach(RepeatedRuns::close);
    }

    /** Validates the shards and returns their directories in shard order. */
    private static Map<Shard, Path> sorted(Map<Path, StoredSweep> sweeps) {
        StoredSweep first = sweeps.values().iterator().next();
        ShardSet set = new ShardSet(
                "sweep", sweeps.keySet().iterator().next(), shard(first).count());
        sweeps.forEach((directory, sweep) -> {
            List<String> changes = PlanChanges.between(common(first, sweep), common(sweep, first));
            if (!changes.isEmpty() && revisions(sweeps).size() > 1) {
                throw new InvalidSweepException(List.of(
                        mixedRevisions(sweeps),
                        "directory=" + directory + " differs: " + String.join("; ", changes) + releases(sweep, first)));
            }
            String difference = changes.isEmpty() ? "" : String.join("; ", changes) + releases(sweep, first);
            set.add(directory, shard(sweep), difference, sweep.complete() ? null : "finish it with --resume");
        });
        return set.requireAll();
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
