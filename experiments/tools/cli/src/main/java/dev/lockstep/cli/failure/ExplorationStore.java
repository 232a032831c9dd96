package dev.lockstep.cli.failure;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.corpus.ProgressWrites;
import dev.lockstep.explore.hunt.ExploredCode;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.HuntFile.Found;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.explore.store.CoverageFile;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CapsuleFiles;
import dev.lockstep.store.EarlierResults;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.sweep.SweepFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Saves the capsules of an exploration and, if there is an output directory, the progress needed to resume it. */
final class ExplorationStore {

    private static final long SAVE_INTERVAL_NANOS = 2_000_000_000L;

    private final HuntPlan plan;
    private final int revision;
    private final Path folder;
    private final @Nullable Path file;
    /**
     * Capsule files, keyed by the run count at which the failure was found. The key is unique because a run yields one
     * finding.
     */
    private final Map<Long, Path> capsules = new HashMap<>();
    /** The names that those files have unless another failure was there first, with the same keys. */
    private final Map<Long, Path> usualFiles = new HashMap<>();
    /** The files of an earlier start that have been copied, and may be replaced once. */
    private final Set<Path> archived = new HashSet<>();
    /** The step counts of the shrunk failures, with the same keys. */
    private final Map<Long, Integer> steps = new HashMap<>();
    /** The original seeds of the failures whose shrunk run has another, with the same keys. */
    private final Map<Long, Long> seeds = new HashMap<>();

    private final ProgressWrites writes = new ProgressWrites();
    private final @Nullable ExploredCode code;
    private @Nullable String note;
    private final Trail before;
    private long savedNanos = System.nanoTime();

    /**
     * Loads any saved progress of the same exploration.
     *
     * @param folder the output directory; if null, capsules go to the working directory and progress is not saved
     * @param explored identifies the user's code; called only if progress is saved
     * @param revision the runtime revision of the runs to save
     */
    ExplorationStore(HuntPlan plan, @Nullable Path folder, Supplier<@Nullable ExploredCode> explored, int revision) {
        this.plan = plan;
        this.revision = revision;
        this.folder = folder == null ? Path.of("") : folder;
        boolean isResumable = folder != null && plan.strategy() != StrategyName.EXHAUSTIVE;
        this.file = isResumable ? HuntFile.in(this.folder, plan) : null;
        if (plan.shard() != null) {
            requireNoOther(this.folder, file);
        }
        HuntFile saved = file == null || !Files.exists(file) ? null : HuntFile.read(file, plan);
        this.code = file == null ? null : explored.get();
        this.before = saved != null && applies(saved) ? read(saved) : Trail.NONE;
    }

    /**
     * Returns whether the saved runs give the verdict of the present code. Those of other code do so only while one of their failures
     * remains: their passes would hide a new bug, and their other failures have been fixed.
     */
    private boolean applies(HuntFile saved) {
        boolean isSameRevision = saved.revision() == RuntimeRevision.LATEST;
        if (saved.runs() == 0 || (isSameRevision && Objects.equals(saved.code(), code))) {
            if (saved.runs() > 0 && !saved.lockstepVersion().equals(LockstepVersion.current())) {
                note = "includes runs of lockstep " + saved.lockstepVersion();
            }
            return true;
        }
        boolean stillFails = saved.trail(folder).hunt().findings().stream().anyMatch(ExplorationStore::recurs);
        note = (isSameRevision
                        ? "the code under test " + (saved.code() == null ? "may have" : "has")
                                + " changed since the saved runs"
                        : "the saved runs are of " + RuntimeRevision.text(saved.revision()))
                + (stillFails
                        ? ", but one of their failures remains"
                        : ", so the exploration starts again; their results are kept in " + archive(saved));
        return stillFails;
    }

    /** Copies the files that a new start may overwrite to a new subdirectory, and returns that. */
    private Path archive(HuntFile saved) {
        Path hunt = Objects.requireNonNull(file);
        List<String> names = Stream.concat(
                        Stream.of(hunt, CoverageFile.nextTo(hunt)).map(own -> String.valueOf(own.getFileName())),
                        saved.findings().stream().map(Found::capsule))
                .toList();
        names.stream().map(folder::resolve).filter(Files::exists).forEach(archived::add);
        return EarlierResults.copy(folder, names).orElseThrow();
    }

    private static boolean recurs(Finding finding) {
        try {
            return LastingReplay.of(finding.capsule(), ProgressListener.NONE)
                    .outcome()
                    .isFailure();
        } catch (InvalidInputException cannotRun) {
            return false; // as on another JDK, where only a new search can find it
        }
    }

    /** Returns how the system differs from that of the saved runs, if it does. */
    Optional<String> note() {
        return Optional.ofNullable(note);
    }

    /** Rejects a directory with a sweep or another exploration: {@code merge} handles one per directory. */
    static void requireNoOther(Path folder, @Nullable Path own) {
        Stream.concat(HuntFile.list(folder).stream(), Stream.of(folder.resolve(SweepFolder.SWEEP_JSON)))
                .filter(other -> Files.exists(other) && !other.equals(own))
                .findFirst()
                .ifPresent(other -> {
                    throw new InvalidInputException("--out " + folder
                            + " must not contain another exploration or sweep, but has " + other.getFileName());
                });
    }

    private Trail read(HuntFile saved) {
        for (Found found : saved.findings()) {
            Path capsule = folder.resolve(found.capsule());
            if (Files.exists(capsule)) {
                capsules.put(found.runs(), capsule);
                restore(found.runs(), found);
            }
        }
        return CoverageFile.addTo(saved.trail(folder), Objects.requireNonNull(file));
    }

    /**
     * Opens the corpus in the output directory. Returns {@code CorpusStore.NONE} if there is no directory or the
     * strategy uses no corpus.
     */
    CorpusStore openCorpus() {
        boolean hasCorpus = plan.strategy() == StrategyName.GUIDED || plan.strategy() == StrategyName.MIXED;
        return file != null && hasCorpus ? CorpusStore.open(folder, plan.scenario(), plan.pins()) : CorpusStore.NONE;
    }

    /** Returns the progress saved by earlier invocations. */
    Trail before() {
        return before;
    }

    /** Restores the outcome of shrinking the failure that was found after the given number of runs. */
    void restore(long runs, Found found) {
        if (found.steps() != null) {
            steps.put(runs, found.steps());
        }
        if (found.seed() != null) {
            seeds.put(runs, found.seed());
        }
    }

    /** Returns the seed of the run that found a failure. */
    long seed(Finding finding) {
        return seeds.getOrDefault(finding.runs(), finding.capsule().seed());
    }

    /** Writes the capsule for a finding, replacing any previous one. */
    Path write(Finding finding, Capsule capsule) {
        long seed = seed(finding);
        if (capsule.seed() != seed) {
            seeds.put(finding.runs(), seed);
        }
        Path unshrunk = capsules.get(finding.runs());
        if (unshrunk != null && file != null) {
            // the saved progress names this file
            capsule.writeTo(unshrunk);
            return unshrunk;
        }
        // runs share a seed if they are interleavings of one scenario or branches of one run
        Path bySeed = Capsule.file(folder, plan.scenario().name(), "", seed);
        String which = plan.strategy() == StrategyName.EXHAUSTIVE
                ? "order-" + finding.runs()
                : usualFiles.containsValue(bySeed) || capsules.containsValue(bySeed) ? "run-" + finding.runs() : "";
        Path usual = usualFiles.computeIfAbsent(
                finding.runs(), first -> Capsule.file(folder, plan.scenario().name(), which, seed));
        Path written = CapsuleFiles.write(capsule, usual, other -> other.equals(unshrunk) || archived.remove(other));
        capsules.put(finding.runs(), written);
        if (unshrunk != null && !capsules.containsValue(unshrunk)) {
            unshrunk.toFile().delete();
        }
        return written;
    }

    /** Returns the number of steps in the shrunk failure, or null if it has not been shrunk yet. */
    @Nullable
    Integer steps(Finding finding) {
        return steps.get(finding.runs());
    }

    /** Records that a finding has been shrunk to the given number of steps. */
    void shrunk(Finding finding, int left) {
        steps.put(finding.runs(), left);
    }

    /** Returns the capsule file of a finding, writing it first if necessary. */
    Path file(Finding finding) {
        Path written = capsules.get(finding.runs());
        return written == null ? write(finding, finding.capsule()) : written;
    }

    /** Returns whether it is time to save progress again. */
    boolean isDue() {
        return file != null && System.nanoTime() - savedNanos > SAVE_INTERVAL_NANOS;
    }

    void save(Trail trail, boolean isComplete) {
        if (file != null) {
            List<Found> findings = trail.hunt().findings().stream()
                    .map(finding -> new Found(
                            String.valueOf(file(finding).getFileName()),
                            finding.runs(),
                            finding.cpuSeconds(),
                            finding.times(),
                            steps(finding),
                            seeds.get(finding.runs())))
                    .toList();
            Path target = file;
            writes.attempt(() -> {
                HuntFile.of(plan, trail, findings, isComplete, code, revision).write(target);
                CoverageFile.write(trail.hunt().coverage(), target);
            });
            savedNanos = System.nanoTime();
        }
    }

    /** Returns why the progress could not be saved, if it could not. */
    Optional<String> whyUnsaved() {
        return writes.failure();
    }
}
