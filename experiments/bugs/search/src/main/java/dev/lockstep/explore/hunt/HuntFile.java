package dev.lockstep.explore.hunt;

import com.google.common.base.Enums;
import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ProjectPaths;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.store.StoredScenario;
import dev.lockstep.store.migration.FormerFileNames;
import dev.lockstep.store.migration.Migrations;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Shard;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The saved progress of an exploration. Its capsules are in the same directory.
 *
 * @param format always {@code lockstep-hunt}
 * @param formatVersion the version of the format, starting at 1
 * @param lockstepVersion the version of Lockstep that wrote the file
 * @param seeds the seeds of the whole exploration; {@link SeedSchedule} determines which of them have been run
 * @param runs the number of completed runs
 * @param events the total number of events in those runs
 * @param wallSeconds the wall-clock time
 * @param cpuSeconds the CPU time of the process while it explored
 * @param states the hashes of the abstract states reached
 * @param findings the distinct failures, in the order in which they were found
 * @param checks the outcomes of each check over all runs; null if an older version wrote the file
 * @param shard the shard as {@code i/N}; null if the exploration is not sharded
 * @param complete whether the shard has exhausted its seeds or its budget; null if the exploration is not sharded
 * @param mergedRuns the number of runs from each shard that was merged into this exploration; null if there was no
 *     merge
 * @param subject identifies the exploration; null in format 1
 * @param code identifies the user's code; null for built-in protocols and in older files
 */
public record HuntFile(
        String format,
        int formatVersion,
        String lockstepVersion,
        String seeds,
        long runs,
        long events,
        double wallSeconds,
        double cpuSeconds,
        List<Long> states,
        List<Found> findings,
        @Nullable CheckSummary checks,
        @Nullable String shard,
        @Nullable Boolean complete,
        @Nullable List<Integer> mergedRuns,
        @Nullable Subject subject,
        @Nullable ExploredCode code) {

    private static final FileFormat FORMAT = new FileFormat("lockstep-hunt", 5, Migrations.EXPLORATION);

    private static final int MAX_LISTED_CHANGES = 5;

    /**
     * The identity of an exploration. It is stored by value, so that a later version can fill in the defaults of new
     * fields.
     *
     * @param scenario the starting scenario, with all fields and its runtime revision
     * @param pins the paths of the fields that keep their values in every run
     * @param strategy the name of the strategy
     */
    public record Subject(JsonNode scenario, List<String> pins, String strategy) {
        static Subject of(HuntPlan plan, int revision) {
            return new Subject(
                    StoredScenario.of(plan.scenario()).put(ScenarioTree.REVISION, revision),
                    plan.pins().assignments().stream()
                            .map(pin -> pin.split("=", 2)[0])
                            .filter(path -> !path.equals("description") && !path.equals(ScenarioTree.REVISION))
                            .distinct()
                            .sorted()
                            .toList(),
                    plan.strategy().name().toLowerCase(Locale.ROOT));
        }

        /** Describes how a later subject differs from this one, or returns empty if they are the same. */
        @Internal
        public Optional<String> changes(String version, Subject now, String versionNow) {
            // builds without Git share their version, so only the latest revision shows that it is this one
            boolean isSameVersion = version.equals(versionNow)
                    && (LockstepVersion.namesCommit(version)
                            || StoredScenario.revisionOf(scenario) == RuntimeRevision.LATEST);
            List<FieldDifference> fields =
                    new ArrayList<>(FieldDifference.between(identity(isSameVersion), now.identity(isSameVersion)));
            // overrides pin every option, including options that only one of the two versions has
            List<String> before = isSameVersion ? pins : pinsKnownTo(now);
            List<String> after = isSameVersion ? now.pins : now.pinsKnownTo(this);
            Stream.of(
                            new FieldDifference("the pinned fields", before.toString(), after.toString()),
                            new FieldDifference("--strategy", strategy, now.strategy))
                    .filter(field -> !field.first().equals(field.other()))
                    .forEach(fields::add);
            return text(fields.stream());
        }

        /**
         * Like {@link #changes}, for an exploration of another runtime revision. Its defaults and presets may have had any value,
         * and its passes do not count anyway, so only what says which system is explored must be the same.
         */
        Optional<String> changesOfSystem(Subject now) {
            Stream<FieldDifference> fields = Stream.of("protocol", "nodes", "clients")
                    .filter(field -> field.equals("protocol") || (pins.contains(field) && now.pins.contains(field)))
                    .map(field -> new FieldDifference(
                            field, JsonNodes.text(scenario.path(field)), JsonNodes.text(now.scenario.path(field))));
            return text(Stream.concat(fields, Stream.of(new FieldDifference("--strategy", strategy, now.strategy)))
                    .filter(field -> !field.first().equals(field.other())));
        }

        private static Optional<String> text(Stream<FieldDifference> fields) {
            List<String> changes = fields.map(
                            field -> field.path() + " changed from " + field.first() + " to " + field.other())
                    .toList();
            return Optional.of(abbreviated(changes)).filter(text -> !text.isEmpty());
        }

        /** Omits the revision across versions, because older files do not state it. */
        private JsonNode identity(boolean isSameVersion) {
            JsonNode identity = ScenarioIdentity.of(scenario, isSameVersion);
            return !isSameVersion && identity instanceof ObjectNode fields
                    ? fields.without(ScenarioTree.REVISION)
                    : identity;
        }

        private List<String> pinsKnownTo(Subject other) {
            return pins.stream()
                    .filter(pin -> !pin.equals(ScenarioTree.REVISION))
                    .filter(pin -> !hasOption(pin) || other.hasOption(pin))
                    .toList();
        }

        private boolean hasOption(String path) {
            return path.startsWith("options.")
                    && !scenario.at("/" + path.replace('.', '/')).isMissingNode();
        }

        private static String abbreviated(List<String> changes) {
            int more = changes.size() - MAX_LISTED_CHANGES;
            return more > 0
                    ? String.join("; ", changes.subList(0, MAX_LISTED_CHANGES)) + "; and " + more + " more"
                    : String.join("; ", changes);
        }
    }

    /**
     * The stored form of a {@link Finding}.
     *
     * @param capsule the name of the file that replays the failure
     * @param runs the number of runs up to its first occurrence
     * @param cpuSeconds the CPU time until then
     * @param times the number of runs that failed in this way
     * @param steps the number of steps in the shrunk failure; null if shrinking has not finished
     * @param seed the seed of the run that found the failure; null if the capsule still has that seed
     */
    public record Found(
            String capsule,
            long runs,
            double cpuSeconds,
            long times,
            @Nullable Integer steps,
            @Nullable Long seed) {}

    /** Returns the path of an exploration's file in an output directory. */
    public static Path in(Path directory, HuntPlan plan) {
        String name = plan.scenario().name();
        Path file = FileNames.in(directory, "hunt-", name, ".json");
        Path legacy = directory.resolve(FileNames.of("hunt-", FormerFileNames.stemOf(name), ".json"));
        return !Files.exists(file) && Files.exists(legacy) && belongsTo(legacy, plan) ? legacy : file;
    }

    /** Returns the files of all explorations in a directory, or an empty list if it does not exist. */
    public static List<Path> list(Path directory) {
        return CorpusStore.list(directory).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith("hunt-"))
                .toList();
    }

    /** Returns the runtime revision of the runs. */
    @Internal
    public int revision() {
        return subject == null ? RuntimeRevision.FIRST : StoredScenario.revisionOf(subject.scenario);
    }

    /**
     * Returns the strategy of a scenario's stored exploration, so that it can resume even if the default strategy has
     * changed.
     */
    public static Optional<StrategyName> storedStrategy(@Nullable Path directory, String scenario) {
        return find(directory, scenario)
                // format 1 has no strategy; its default was "mixed"
                .map(stored -> stored.subject == null ? "mixed" : stored.subject.strategy)
                .flatMap(HuntFile::strategyNamed);
    }

    private static Optional<HuntFile> find(@Nullable Path directory, String scenario) {
        if (directory == null) {
            return Optional.empty();
        }
        return Stream.of(
                        FileNames.in(directory, "hunt-", scenario, ".json"),
                        directory.resolve(FileNames.of("hunt-", FormerFileNames.stemOf(scenario), ".json")))
                .filter(Files::exists)
                .findFirst()
                .map(HuntFile::read);
    }

    @Internal
    public static Optional<StrategyName> strategyNamed(String name) {
        return Enums.getIfPresent(StrategyName.class, name.toUpperCase(Locale.ROOT))
                .toJavaUtil();
    }

    private static boolean belongsTo(Path file, HuntPlan plan) {
        try {
            read(file, plan);
            return true;
        } catch (InvalidInputException otherExploration) {
            return false;
        }
    }

    /**
     * Returns the file for an exploration.
     *
     * @param isComplete whether it has exhausted its seeds or its budget; stored only for a shard
     * @param revision the runtime revision of the runs
     */
    public static HuntFile of(
            HuntPlan plan,
            Trail trail,
            List<Found> findings,
            boolean isComplete,
            @Nullable ExploredCode code,
            int revision) {
        Hunt hunt = trail.hunt();
        Shard shard = plan.shard();
        boolean isMerged = !trail.mergedRuns().isEmpty();
        return new HuntFile(
                FORMAT.name(),
                FORMAT.version(),
                LockstepVersion.current(),
                plan.seeds().listing(),
                hunt.runs(),
                hunt.events(),
                hunt.wallSeconds(),
                hunt.cpuSeconds(),
                List.copyOf(new TreeSet<>(trail.states())),
                findings,
                hunt.checks(),
                shard == null ? null : shard.text(),
                shard == null ? null : isComplete,
                isMerged ? trail.mergedRuns() : null,
                Subject.of(plan, revision),
                code);
    }

    /** Reads a file without checking which exploration it belongs to. */
    @Internal
    public static HuntFile read(Path file) {
        return FORMAT.read(file, HuntFile.class);
    }

    /** Reads the file of a shard, and looks for its classes in the project of the first shard's directory. */
    @Internal
    public static HuntFile readShard(Path file, Path firstShard) {
        return FORMAT.read(file, firstShard.resolve(file.getFileName()), HuntFile.class);
    }

    /**
     * Reads the file of the given exploration.
     *
     * @throws InvalidInputException if the file cannot be read or belongs to another exploration
     */
    public static HuntFile read(Path file, HuntPlan plan) {
        HuntFile found = read(file);
        String shard = plan.shard() == null ? null : plan.shard().text();
        if (!Objects.equals(found.shard, shard)) {
            throw new InvalidInputException("--out " + file.toAbsolutePath().getParent()
                    + " must be a different directory: " + file.getFileName() + " belongs to " + part(found.shard)
                    + ", not to " + part(shard));
        }
        Optional<String> difference = found.differenceFrom(plan);
        if (difference.isPresent()) {
            throw new InvalidInputException("--out " + file.toAbsolutePath().getParent()
                    + " must be a different directory: " + file.getFileName() + " belongs to an exploration with "
                    + difference.get());
        }
        return found;
    }

    private Optional<String> differenceFrom(HuntPlan plan) {
        if (!hasSameCompletedSeeds(plan)) {
            return Optional.of("other seeds (--seeds changed from " + seeds + " to "
                    + plan.seeds().listing() + ", after " + NumberFormats.counted(runs, "run") + ")");
        }
        Subject now = Subject.of(plan, RuntimeRevision.LATEST);
        // format 1 has no subject, and is of an earlier revision
        return Optional.ofNullable(subject)
                .flatMap(stored -> revision() == RuntimeRevision.LATEST
                        ? stored.changes(lockstepVersion, now, LockstepVersion.current())
                        : stored.changesOfSystem(now))
                .map(changes -> "another scenario, --set or --strategy (" + changes + ")");
    }

    private static String part(@Nullable String shard) {
        return shard == null ? "an exploration without --shard" : "shard " + shard;
    }

    /** Writes the file atomically. */
    public void write(Path file) {
        AtomicFiles.write(file, ProjectPaths.json(this, file.resolveSibling("")));
    }

    /**
     * Returns the progress from which to resume. A failure whose capsule was deleted is no longer listed, but its runs
     * still count as failed.
     */
    public Trail trail(Path directory) {
        List<Finding> known = new ArrayList<>();
        for (Found found : findings) {
            Path capsule = directory.resolve(found.capsule);
            if (Files.exists(capsule)) {
                known.add(new Finding(Capsule.read(capsule), found.runs, found.cpuSeconds, found.times));
            }
        }
        CheckSummary outcomes = checks != null
                ? checks
                : Hunt.unrecorded(
                        runs, findings.stream().mapToLong(Found::times).sum());
        return new Trail(
                new Hunt(
                        runs,
                        events,
                        states.size(),
                        wallSeconds,
                        cpuSeconds,
                        false,
                        known,
                        null,
                        outcomes,
                        CoverageSummary.EMPTY),
                new HashSet<>(states),
                merged());
    }

    private List<Integer> merged() {
        return mergedRuns == null ? List.of() : mergedRuns;
    }

    /** Returns whether a plan has the completed seeds at the same positions. */
    private boolean hasSameCompletedSeeds(HuntPlan plan) {
        Seeds before = Seeds.ofListing(seeds);
        Seeds requested = plan.seeds();
        return runs <= plan.runs()
                && plan.schedule(merged())
                        .indexes((int) runs)
                        .allMatch(i -> i < requested.count() && before.at(i) == requested.at(i));
    }
}
