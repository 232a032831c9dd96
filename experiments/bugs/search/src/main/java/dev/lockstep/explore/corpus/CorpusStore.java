package dev.lockstep.explore.corpus;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Sets;
import com.google.common.hash.Hashing;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.FileNames;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ProjectPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Persists a corpus as one file per run. Files are named after a hash of their content, so directories can be merged by
 * copying.
 */
public final class CorpusStore {

    /** A store that keeps nothing. */
    public static final CorpusStore NONE = new CorpusStore(null);

    private static final FileFormat FORMAT = new FileFormat("lockstep-corpus", 1, List.of());
    private static final String SUFFIX = ".json";

    /**
     * A correct protocol may fail a run that violates one of these assumptions. The other assumptions only determine
     * which checks apply.
     */
    private static final Set<FaultModel.Assumption> SAFETY_ASSUMPTIONS = Sets.immutableEnumSet(
            FaultModel.Assumption.CLOCK_DRIFT,
            FaultModel.Assumption.BYZANTINE_REPLICAS,
            FaultModel.Assumption.DURABLE_DISKS);

    private final @Nullable Path directory;
    private final Map<PlannedRun, Path> files = new LinkedHashMap<>();
    private final Set<PlannedRun> active = new HashSet<>();
    private final List<String> skipped = new ArrayList<>();
    private final ProgressWrites writes = new ProgressWrites();

    /** The content of one file. */
    public record RunFile(String format, int formatVersion, String lockstepVersion, long seed, JsonNode scenario) {}

    private CorpusStore(@Nullable Path directory) {
        this.directory = directory;
    }

    /** Returns the corpus directory within an exploration's output directory. */
    public static Path in(Path out, String scenarioName) {
        return FileNames.in(out, "corpus-", scenarioName, "");
    }

    /** Loads the stored runs that apply to a scenario and its pins. Other files are left untouched and listed by {@link #skipped}. */
    public static CorpusStore open(Path out, Scenario base, Pins pins) {
        Path directory = in(out, base.name());
        CorpusStore store = new CorpusStore(directory);
        for (Path file : list(directory)) {
            try {
                RunFile stored = FORMAT.read(file, RunFile.class);
                Scenario scenario = ScenarioTree.ofStored(stored.scenario).bind();
                // the user's own checks and known failures are those of today
                Checks checks = scenario.checks().withApplicationChecksOf(base.checks());
                PlannedRun run = new PlannedRun(scenario.edit().checks(checks).build(), stored.seed);
                requireApplies(run, base, pins);
                store.files.put(run, file);
            } catch (IllegalArgumentException e) {
                String reason = String.valueOf(e.getMessage());
                store.skipped.add(reason.contains(file.toString()) ? reason : file + ": " + reason);
            }
        }
        return store;
    }

    /** Returns the JSON files of a directory in sorted order, or an empty list if it does not exist. */
    public static List<Path> list(Path directory) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new InvalidInputException("cannot read the directory " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Copies the corpus of one output directory into that of another. */
    public static void copy(Path from, Path to, String scenarioName) {
        Path directory = in(to, scenarioName);
        for (Path file : list(in(from, scenarioName))) {
            try {
                Files.createDirectories(directory);
                Files.copy(file, directory.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            } catch (IOException e) {
                throw new InvalidInputException("cannot copy " + file + " to " + directory + ": " + e.getMessage(), e);
            }
        }
    }

    private static void requireApplies(PlannedRun run, Scenario base, Pins pins) {
        Scenario scenario = run.scenario();
        checkArgument(scenario.protocol().equals(base.protocol()), "it is a run of %s", scenario.protocol());
        checkArgument(pins.applyTo(scenario, base).equals(scenario), "it differs in a pinned field");
        Set<FaultModel.Assumption> violated =
                Sets.difference(new FaultModel(scenario).violated(), new FaultModel(base).violated());
        checkArgument(
                Collections.disjoint(violated, SAFETY_ASSUMPTIONS), "its faults exceed the protocol's fault model");
        checkArgument(Objects.equals(scenario.faultModel(), base.faultModel()), "it has another faultModel");
        checkArgument(
                pins.has("faults") || new AllowedFaults(scenario).exceeding().isEmpty(),
                "its faults exceed faultModel");
        Runner.prepare(scenario, run.seed());
    }

    /** Returns the runs that are saved in files. */
    public List<PlannedRun> stored() {
        return List.copyOf(files.keySet());
    }

    /** Returns the name of each file that does not apply to the plan, with the reason. */
    public List<String> skipped() {
        return List.copyOf(skipped);
    }

    /** Returns why a run could not be saved, if one could not. */
    public Optional<String> whyUnsaved() {
        return writes.failure();
    }

    /** Saves a run that has entered the corpus. */
    public void add(PlannedRun run) {
        if (directory != null && active.add(run) && !files.containsKey(run)) {
            String text = ProjectPaths.json(
                            new RunFile(
                                    FORMAT.name(),
                                    FORMAT.version(),
                                    LockstepVersion.current(),
                                    run.seed(),
                                    ScenarioTree.of(run.scenario()).toJson()),
                            directory)
                    .strip();
            Path file = directory.resolve(Hashing.farmHashFingerprint64().hashUnencodedChars(text) + SUFFIX);
            writes.attempt(() -> AtomicFiles.write(file, text + "\n"));
            files.put(run, file);
        }
    }

    /** Deletes the file that an earlier exploration saved for a run that no longer reaches anything new. */
    public void redundant(PlannedRun run) {
        if (directory != null && !active.contains(run)) {
            remove(run);
        }
    }

    /** Deletes the file of a run that has left the corpus. */
    public void remove(PlannedRun run) {
        if (directory == null) {
            return;
        }
        active.remove(run);
        Path file = files.remove(run);
        try {
            if (file != null) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new InvalidInputException("cannot delete " + file + " from the corpus: " + e.getMessage(), e);
        }
    }
}
