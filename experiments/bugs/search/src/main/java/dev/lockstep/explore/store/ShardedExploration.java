package dev.lockstep.explore.store;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.hunt.ExploredCode;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntFile;
import dev.lockstep.explore.hunt.HuntFile.Found;
import dev.lockstep.explore.hunt.HuntFile.Subject;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.SeedSchedule;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.explore.hunt.Variants;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.InvalidSweepException;
import dev.lockstep.sweep.Mistakes;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import dev.lockstep.sweep.ShardSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An exploration merged from all of its shards. Its runs are numbered in seed order. */
public final class ShardedExploration {

    private final List<Part> parts;
    private final HuntPlan plan;
    private final SeedSchedule schedule;

    /** The stored form of each failure, by {@link Finding#runs}. */
    private final Map<Long, Found> stored = new HashMap<>();

    private final Trail trail;

    private record Part(Path directory, Shard shard, Subject subject, HuntFile file, Trail trail) {

        static Part read(Path directory, Path firstShard) {
            List<Path> files = HuntFile.list(directory);
            if (files.size() != 1) {
                throw new InvalidInputException(
                        "directory=" + directory + " must contain one shard of an exploration, but "
                                + (Files.isDirectory(directory)
                                        ? "has " + files.size() + " files hunt-*.json"
                                        : "is no directory"));
            }
            HuntFile file = HuntFile.readShard(files.get(0), firstShard);
            if (file.shard() == null || file.subject() == null) {
                throw new InvalidInputException(
                        "directory=" + directory + " must contain a shard, but has an exploration without --shard");
            }
            Trail trail = CoverageFile.addTo(file.trail(directory), files.get(0));
            return new Part(directory, Shard.parse(file.shard()), file.subject(), file, trail);
        }

        Optional<String> codeHash() {
            return Optional.ofNullable(trail.hunt().coverage().branches()).map(CoverageSummary.Branches::codeHash);
        }

        /**
         * Describes how another shard differs, or returns an empty string if it belongs to the same exploration of the
         * same code.
         */
        String differenceOf(Part other, Optional<String> codeHash, @Nullable ExploredCode code) {
            if (file.revision() != other.file.revision()) {
                // the passes of one behaviour say nothing about the other
                return "they are of " + RuntimeRevision.text(List.of(file.revision(), other.file.revision()))
                        + ": run all shards with one release";
            }
            Optional<String> change =
                    subject.changes(file.lockstepVersion(), other.subject, other.file.lockstepVersion());
            if (change.isPresent()) {
                return change.get();
            }
            if (!file.seeds().equals(other.file.seeds())) {
                return "--seeds changed from " + file.seeds() + " to " + other.file.seeds();
            }
            ExploredCode own = other.file.code();
            if (code != null && own != null && !own.classes().equals(code.classes())) {
                return "the classes under test changed";
            }
            boolean isSameCode = other.codeHash().isEmpty() || other.codeHash().equals(codeHash);
            return isSameCode ? "" : "the code of the protocol or --cover changed";
        }
    }

    private ShardedExploration(List<Part> parts) {
        this.parts = parts;
        this.plan = plan(parts.get(0));
        this.schedule = plan.schedule(
                parts.stream().map(part -> Math.toIntExact(part.file.runs())).toList());
        CoverageSummary coverage = parts.stream()
                .map(part -> part.trail.hunt().coverage())
                .reduce(CoverageSummary.EMPTY, CoverageSummary::plus);
        this.trail = sum(findings(coverage), coverage);
    }

    /**
     * Reads the shards of an exploration.
     *
     * @param directories the output directories of the shards, in any order
     * @throws InvalidSweepException if shards are missing, duplicated, incomplete or from another exploration
     */
    public static ShardedExploration open(List<Path> directories) {
        Mistakes problems = new Mistakes();
        List<Part> parts = new ArrayList<>();
        directories.forEach(directory ->
                problems.attempt(() -> Part.read(directory, directories.get(0))).ifPresent(parts::add));
        if (!problems.isEmpty()) {
            throw problems.exception();
        }
        Part first = parts.get(0);
        Optional<String> codeHash =
                parts.stream().flatMap(part -> part.codeHash().stream()).findFirst();
        ExploredCode code = parts.stream()
                .flatMap(part -> Stream.ofNullable(part.file.code()))
                .findFirst()
                .orElse(null);
        ShardSet set = new ShardSet("exploration", first.directory, first.shard.count());
        for (Part part : parts) {
            boolean isComplete = Boolean.TRUE.equals(part.file.complete());
            set.add(
                    part.directory,
                    part.shard,
                    first.differenceOf(part, codeHash, code),
                    isComplete ? null : "finish it by repeating its explore command");
        }
        set.requireAll();
        parts.sort(Comparator.comparingInt(part -> part.shard.number()));
        return new ShardedExploration(parts);
    }

    /**
     * Returns a plan that identifies the whole exploration. It cannot generate runs, because the files store only the
     * paths of pins.
     */
    public HuntPlan plan() {
        return plan;
    }

    /** Returns the user's code in all shards, or null if there is none, or they do not all record the same. */
    public @Nullable ExploredCode code() {
        ExploredCode first = parts.get(0).file.code();
        return parts.stream().allMatch(part -> Objects.equals(part.file.code(), first)) ? first : null;
    }

    /** Returns the runtime revision of the runs. */
    public int revision() {
        return parts.get(0).file.revision();
    }

    /** Returns the progress of the whole exploration. */
    public Trail trail() {
        return trail;
    }

    /** Returns a finding as its shard stored it. */
    public Found stored(Finding finding) {
        return Objects.requireNonNull(stored.get(finding.runs()));
    }

    /** Returns the distinct versions of Lockstep that wrote the shards. */
    public List<String> versions() {
        return parts.stream()
                .map(part -> part.file.lockstepVersion())
                .distinct()
                .toList();
    }

    /** Writes the union of the corpora to an output directory. */
    public void copyCorpora(Path out) {
        parts.forEach(
                part -> CorpusStore.copy(part.directory, out, plan.scenario().name()));
    }

    private static HuntPlan plan(Part part) {
        StrategyName strategy = HuntFile.strategyNamed(part.subject.strategy())
                .orElseThrow(() -> new InvalidInputException("directory=" + part.directory
                        + " must have a strategy of this release, but has " + part.subject.strategy()));
        return new HuntPlan(
                ScenarioTree.ofStored(part.subject.scenario()).bind(),
                new Pins(part.subject.pins()),
                strategy,
                Seeds.ofListing(part.file.seeds()),
                null,
                HuntPlan.USUAL_DEPTH,
                0,
                Runtime.getRuntime().availableProcessors());
    }

    /** Returns the earliest failure of each variant, with its occurrences summed over all shards. */
    private List<Finding> findings(CoverageSummary coverage) {
        List<Finding> all = new ArrayList<>();
        for (Part part : parts) {
            for (Finding finding : part.trail.hunt().findings()) {
                long runs = runsInWhole(part, finding.runs());
                double cpuSeconds = finding.cpuSeconds() * runs / finding.runs();
                all.add(new Finding(finding.capsule(), runs, cpuSeconds, finding.times()));
            }
            for (Found found : part.file.findings()) {
                stored.put(runsInWhole(part, found.runs()), found);
            }
        }
        all.sort(Comparator.comparingLong(Finding::runs));
        Variants variants = new Variants();
        all.forEach(finding -> variants.merge(finding, coverage));
        return variants.findings();
    }

    /** Converts the number of a run within a shard to its number in the whole exploration. Both start at 1. */
    private long runsInWhole(Part part, long runs) {
        return schedule.mergedAmongFirst(part.shard.unshardedIndex(Math.toIntExact(runs - 1)) + 1);
    }

    private Trail sum(List<Finding> findings, CoverageSummary coverage) {
        List<Hunt> hunts = parts.stream().map(part -> part.trail.hunt()).toList();
        Set<Long> states = new HashSet<>();
        parts.forEach(part -> states.addAll(part.trail.states()));
        Hunt whole = new Hunt(
                hunts.stream().mapToLong(Hunt::runs).sum(),
                hunts.stream().mapToLong(Hunt::events).sum(),
                states.size(),
                hunts.stream().mapToDouble(Hunt::wallSeconds).max().orElseThrow(),
                hunts.stream().mapToDouble(Hunt::cpuSeconds).sum(),
                false,
                findings,
                null,
                hunts.stream().map(Hunt::checks).reduce(CheckSummary.EMPTY, CheckSummary::merge),
                coverage);
        return new Trail(whole, states, schedule.mergedRuns());
    }
}
