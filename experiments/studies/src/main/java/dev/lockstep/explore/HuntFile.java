package dev.lockstep.explore;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Enums;
import dev.lockstep.comparison.FieldDifference;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The saved progress of an exploration. Its capsules are in the same directory.
 *
 * @param format {@code lockstep-hunt}
 * @param formatVersion version of the format, counted from 1
 * @param lockstepVersion version that wrote the file
 * @param hunted a hash of scenario, pins and strategy; it identifies the exploration in format 1 only
 * @param seeds of the hunt; as many of them are done as there were runs
 * @param runs number of runs
 * @param events of all of them
 * @param wallSeconds time on the wall
 * @param cpuSeconds CPU time of all runs
 * @param states abstract states of the protocol that were seen
 * @param findings in the order in which they were found
 * @param checks the outcome of each check over all runs; null in files of versions that did not store it
 * @param subject identifies the exploration; null in format 1
 */
public record HuntFile(
        String format,
        int formatVersion,
        String lockstepVersion,
        String hunted,
        String seeds,
        long runs,
        long events,
        double wallSeconds,
        double cpuSeconds,
        List<Long> states,
        List<Found> findings,
        @Nullable CheckSummary checks,
        @Nullable Subject subject) {

    private static final FileFormat FORMAT = new FileFormat("lockstep-hunt", 2);

    /** A file without check outcomes. */
    public HuntFile(
            String format,
            int formatVersion,
            String lockstepVersion,
            String hunted,
            String seeds,
            long runs,
            long events,
            double wallSeconds,
            double cpuSeconds,
            List<Long> states,
            List<Found> findings) {
        this(
                format,
                formatVersion,
                lockstepVersion,
                hunted,
                seeds,
                runs,
                events,
                wallSeconds,
                cpuSeconds,
                states,
                findings,
                null,
                null);
    }

    /**
     * What is explored. It is stored by value, so that a later version can fill in the defaults of new fields.
     *
     * @param scenario the starting scenario, with all fields
     * @param pins the paths of the fields that keep their values in every run
     * @param strategy the name of the strategy
     */
    public record Subject(JsonNode scenario, List<String> pins, String strategy) {
        static Subject of(HuntPlan plan) {
            return new Subject(
                    LockstepMapper.json().toTree(plan.scenario()),
                    plan.pins().assignments().stream()
                            .map(pin -> pin.split("=", 2)[0])
                            .filter(path -> !path.equals("description"))
                            .distinct()
                            .sorted()
                            .toList(),
                    plan.strategy().name().toLowerCase(Locale.ROOT));
        }

        Optional<String> firstChange(Subject now) {
            return Stream.concat(
                            FieldDifference.between(ScenarioIdentity.of(scenario), ScenarioIdentity.of(now.scenario))
                                    .stream(),
                            Stream.of(
                                            new FieldDifference(
                                                    "the pinned fields", pins.toString(), now.pins.toString()),
                                            new FieldDifference("--strategy", strategy, now.strategy))
                                    .filter(field -> !field.first().equals(field.other())))
                    .findFirst()
                    .map(field -> field.path() + " changed from " + field.first() + " to " + field.other());
        }
    }

    /**
     * A kind of failure.
     *
     * @param capsule name of the file that replays it
     * @param runs how many runs it took to find it
     * @param cpuSeconds CPU time that they took
     * @param times in how many runs it showed
     * @param steps of the simplest run that fails like this; null if nobody has looked for it to the end
     */
    public record Found(
            String capsule,
            long runs,
            double cpuSeconds,
            long times,
            @Nullable Integer steps) {}

    /** Where a hunt is kept in a folder. */
    public static Path in(Path folder, HuntPlan plan) {
        String name = plan.scenario().name();
        Path file = FileNames.in(folder, "hunt-", name, ".json");
        Path legacy = folder.resolve(FileNames.of("hunt-", FileNames.legacy(name), ".json"));
        return !Files.exists(file) && Files.exists(legacy) && belongsTo(legacy, plan) ? legacy : file;
    }

    /** The strategy of the exploration that a directory holds for a scenario, so that it resumes whatever the default has become. */
    public static Optional<StrategyName> storedStrategy(@Nullable Path folder, String scenario) {
        if (folder == null) {
            return Optional.empty();
        }
        return Stream.of(
                        FileNames.in(folder, "hunt-", scenario, ".json"),
                        folder.resolve(FileNames.of("hunt-", FileNames.legacy(scenario), ".json")))
                .filter(Files::exists)
                .findFirst()
                .map(file -> FORMAT.read(file, HuntFile.class))
                // format 1 does not name its strategy, and this was the default then
                .map(stored -> stored.subject == null ? "mixed" : stored.subject.strategy)
                .flatMap(name -> Enums.getIfPresent(StrategyName.class, name.toUpperCase(Locale.ROOT))
                        .toJavaUtil());
    }

    private static boolean belongsTo(Path file, HuntPlan plan) {
        try {
            read(file, plan);
            return true;
        } catch (InvalidInputException otherExploration) {
            return false;
        }
    }

    /** The file of a hunt that has come so far. */
    public static HuntFile of(HuntPlan plan, Trail trail, List<Found> findings) {
        Hunt hunt = trail.hunt();
        return new HuntFile(
                FORMAT.name(),
                FORMAT.version(),
                LockstepVersion.current(),
                Format1Hash.of(plan, plan.scenario()),
                plan.seeds().text(),
                hunt.runs(),
                hunt.events(),
                hunt.wallSeconds(),
                hunt.cpuSeconds(),
                List.copyOf(new TreeSet<>(trail.states())),
                findings,
                hunt.checks(),
                Subject.of(plan));
    }

    /**
     * Reads the file of this hunt.
     *
     * @throws InvalidInputException if it cannot be read, or has another hunt
     */
    public static HuntFile read(Path file, HuntPlan plan) {
        HuntFile found = FORMAT.read(file, HuntFile.class);
        Optional<String> change =
                Optional.ofNullable(found.subject).flatMap(stored -> stored.firstChange(Subject.of(plan)));
        boolean isSame = found.subject != null
                ? change.isEmpty()
                : new Format1Hash(found.hunted, plan).matches(found.descriptions(file, plan));
        if (!isSame || !found.beginsLike(plan.seeds())) {
            throw new InvalidInputException("--out " + file.toAbsolutePath().getParent()
                    + " must be a different directory: " + file.getFileName()
                    + " belongs to an exploration with another scenario, --set, --strategy or --seeds"
                    + change.map(text -> " (" + text + ")").orElse(""));
        }
        return found;
    }

    /** The descriptions that the scenario may have had: the current one, none, or the one in a capsule. */
    private Set<String> descriptions(Path file, HuntPlan plan) {
        Set<String> descriptions = new LinkedHashSet<>(List.of(plan.scenario().description(), ""));
        findings.stream()
                .map(found -> file.resolveSibling(found.capsule))
                .filter(Files::exists)
                .findFirst()
                .ifPresent(capsule -> descriptions.add(
                        Capsule.read(capsule).resolvedScenario().description()));
        return descriptions;
    }

    /** Writes it whole, or not at all. */
    public void write(Path file) {
        AtomicFiles.write(file, LockstepMapper.json().write(this) + "\n");
    }

    /** Where the hunt goes on. A failure whose capsule was deleted is no longer listed, but its runs still count as failed. */
    public Trail trail(Path folder) {
        List<Finding> known = new ArrayList<>();
        for (Found found : findings) {
            Path capsule = folder.resolve(found.capsule);
            if (Files.exists(capsule)) {
                known.add(new Finding(Capsule.read(capsule), found.runs, found.cpuSeconds, found.times));
            }
        }
        CheckSummary outcomes = checks != null
                ? checks
                : Hunt.unrecorded(
                        runs, findings.stream().mapToLong(Found::times).sum());
        return new Trail(
                new Hunt(runs, events, states.size(), wallSeconds, cpuSeconds, false, known, null, outcomes),
                new HashSet<>(states));
    }

    /** Whether the seeds that are done are the first ones of these. */
    private boolean beginsLike(Seeds asked) {
        Seeds before = Seeds.parse(seeds);
        if (runs > asked.count()) {
            return false;
        }
        for (int i = 0; i < runs; i++) {
            if (before.at(i) != asked.at(i)) {
                return false;
            }
        }
        return true;
    }
}
