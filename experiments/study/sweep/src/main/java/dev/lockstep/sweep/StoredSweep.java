package dev.lockstep.sweep;

import com.google.common.collect.Maps;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.preset.AssignedSettings;
import dev.lockstep.preset.Presets;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.ChangedDefaults;
import dev.lockstep.store.ClassHashes;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ProjectPaths;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.store.migration.Migration;
import dev.lockstep.store.migration.Migrations;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The contents of {@code sweep.json}, which defines the sweep stored in a directory.
 *
 * @param format always {@code lockstep-sweep}
 * @param formatVersion the version of the file format, starting at 1
 * @param lockstepVersion the version that ran the sweep; for a resumed or merged sweep, the version that executed its
 *     first run
 * @param complete whether all runs have completed
 * @param cells the number of cells
 * @param runs the number of planned runs
 * @param seeds the seeds of each cell, in the syntax of {@link Seeds#parse}
 * @param axes the parameters
 * @param scenario the base scenario
 * @param choice how the cells were selected; null for a full grid that runs all seeds
 * @param shard the shard, such as {@code 2/4}; null for an unsharded sweep
 * @param classes internal: the hashes of the classes under test; null for built-in protocols and in older files
 * @param runtimeRevision internal: the revision of the rows, unless others are selected
 * @param selectedRevisions internal: the revisions that the scenario or a parameter selected for the rows, in ascending order; null
 *     for none
 * @param metricRevisions internal: the nonzero {@link dev.lockstep.protocol.Metric#revision} of each metric in the rows; null
 *     in older files
 * @param addedMetrics internal: the metrics that the user has added; null for none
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
        @Nullable String shard,
        @Internal @Nullable Map<String, String> classes,
        @Internal int runtimeRevision,
        @Internal @Nullable List<Integer> selectedRevisions,
        @Internal @Nullable Map<String, Integer> metricRevisions,
        @Internal @Nullable List<StoredMetric> addedMetrics) {

    static final FileFormat FORMAT = new FileFormat("lockstep-sweep", 3, List.of());

    private static final int FIRST_RELEASE_WITH_WINDOW = 6;
    private static final String WORKLOAD = "workload";
    private static final String SCENARIO = "scenario";

    /**
     * Returns the description of a plan, marked as incomplete.
     *
     * @throws InvalidInputException if the plan is a shard that could not be merged
     */
    static StoredSweep of(SweepPlan plan) {
        JsonNode base = plan.base().toSelfContainedJson();
        JsonNode redacted = Presets.redacted(base, presetName(base, plan.axes()));
        if (!plan.shard().equals(Shard.WHOLE)) {
            plan.cells().forEach(cell -> requireSameFields(cell, plan.base(), base, redacted));
        }
        return of(plan, redacted);
    }

    /** A merge rebuilds the cells from the stored base, which lacks the parts of its settings that cannot be read alone. */
    private static void requireSameFields(Cell cell, ScenarioTree tree, JsonNode base, JsonNode redacted) {
        if ((!redacted.equals(base) && !fieldsOf(cell, base).equals(fieldsOf(cell, redacted)))
                || !followsFromLabels(cell, tree)) {
            throw new InvalidInputException(
                    "with --shard, settings must be valid on their own and varied by name, as in"
                            + " settings.heartbeat-interval; otherwise merge cannot rebuild " + cell.text());
        }
    }

    private static boolean followsFromLabels(Cell cell, ScenarioTree base) {
        try {
            return !AssignedSettings.isRedacted(cell.text())
                    || Cell.of(
                                    0,
                                    Map.of(),
                                    base.with(cell.standaloneAssignments()).bind())
                            .scenarioHash()
                            .equals(cell.scenarioHash());
        } catch (InvalidInputException e) {
            return false;
        }
    }

    private static Optional<JsonNode> fieldsOf(Cell cell, JsonNode base) {
        try {
            return Optional.of(
                    ScenarioTree.of(base).with(cell.assignments()).expanded().toJson());
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the preset of some cell, or the empty string. */
    private static String presetName(JsonNode base, List<Axis> axes) {
        return axes.stream()
                .filter(axis -> axis.path().equals(Presets.PRESET))
                .flatMap(axis -> axis.values().stream())
                .findFirst()
                .orElse(JsonNodes.text(base.path(Presets.PRESET)));
    }

    private static StoredSweep of(SweepPlan plan, JsonNode base) {
        CellChoice choice = plan.choice().isPlain() ? null : plan.choice();
        String shard = plan.shard().equals(Shard.WHOLE) ? null : plan.shard().text();
        return new StoredSweep(
                FORMAT.name(),
                FORMAT.version(),
                LockstepVersion.current(),
                false,
                plan.cells().size(),
                plan.runs(),
                plan.seeds().listing(),
                plan.axes(),
                baseOf(plan, (ObjectNode) base),
                choice,
                shard,
                ClassHashes.of(plan.cells().stream().map(Cell::scenario).toList()),
                RuntimeRevision.LATEST,
                null,
                plan.metrics().revisions(),
                plan.addedMetrics());
    }

    /** Returns the base scenario, with {@code auto} as its workload if a cell has adapted the default. */
    private static JsonNode baseOf(SweepPlan plan, ObjectNode base) {
        if (base.hasNonNull(WORKLOAD)) {
            return base;
        } else if (plan.axes().stream().anyMatch(axis -> axis.path().startsWith(WORKLOAD + "."))) {
            return base.put(WORKLOAD, UnsetFields.AUTO);
        }
        boolean isUnset = plan.axes().stream().noneMatch(axis -> axis.path().startsWith(WORKLOAD));
        Workload usual = Workloads.withFixedStart(OpenLoop.defaults());
        List<Workload> defaults = plan.cells().stream()
                .map(Cell::scenario)
                .filter(scenario -> DefaultWorkload.isUsedBy(scenario)
                        || (isUnset
                                && !Workloads.withFixedStart(scenario.workload())
                                        .equals(usual)))
                .map(Scenario::workload)
                .distinct()
                .toList();
        JsonNode fixed = LockstepMapper.json().toTree(OpenLoop.defaults());
        return sharedRate(plan).isEmpty()
                        && defaults.stream().map(LockstepMapper.json()::toTree).allMatch(fixed::equals)
                ? base
                : base.put(WORKLOAD, UnsetFields.AUTO);
    }

    private static Optional<DefaultRate> sharedRate(SweepPlan plan) {
        return plan.cells().stream()
                .flatMap(cell -> DefaultRate.sharedIn(cell.scenario()).stream())
                .findFirst();
    }

    /** Returns the default rate that the cells share, or empty if there is none or the plan cannot be reconstructed. */
    @Internal
    public Optional<DefaultRate> sharedRate(Path directory) {
        try {
            boolean omitsRate = adaptsWorkload()
                    || scenario.path(WORKLOAD).findValues("openLoop").stream().anyMatch(loop -> !loop.has("rate"));
            return omitsRate ? sharedRate(wholePlan(directory)) : Optional.empty();
        } catch (InvalidInputException notReconstructed) {
            return Optional.empty();
        }
    }

    private boolean adaptsWorkload() {
        return JsonNodes.text(scenario.path(WORKLOAD)).equals(UnsetFields.AUTO);
    }

    /** Returns the base scenario with which to resume the sweep in a directory. */
    @Internal
    public static ScenarioTree resumedBase(Path directory, ScenarioTree requested) {
        return finishedInOtherRevision(directory)
                .map(stored -> stored.namesBuiltIn(requested) ? stored.base() : stored.describingRows(requested))
                .orElse(requested);
    }

    /** Returns the sweep in a directory if it has all its rows, and they are of another runtime revision. */
    @Internal
    public static Optional<StoredSweep> finishedInOtherRevision(Path directory) {
        return Optional.of(directory)
                .filter(SweepFolder::isFinished)
                .map(StoredSweep::read)
                .filter(StoredSweep::isOfOtherRevision);
    }

    /** Only a release changes a built-in scenario, so its differences from the stored one are no edits. */
    private boolean namesBuiltIn(ScenarioTree requested) {
        return Catalog.named(JsonNodes.text(scenario.path("name")))
                .filter(Catalog::isBuiltIn)
                .filter(entry ->
                        ScenarioTree.asWritten(entry.scenario()).toJson().equals(requested.toJson()))
                .isPresent();
    }

    /** Returns the stored base scenario. */
    @Internal
    public ScenarioTree base() {
        return describingRows(ScenarioTree.ofStored(scenario));
    }

    /** A scenario that names its origin notes that it runs in the current revision, which is untrue of the rows of another. */
    private ScenarioTree describingRows(ScenarioTree base) {
        return isOfOtherRevision() && base.toJson().has(ScenarioTree.REVISION)
                ? base.with(List.of(ScenarioTree.REVISION + "=null"))
                : base;
    }

    /** Returns whether a release without the measurement window began the sweep, so that all rows describe whole runs. */
    @Internal
    public boolean predatesWindow() {
        return metricRevisions == null && runtimeRevision < FIRST_RELEASE_WITH_WINDOW;
    }

    /** Returns whether the rows may define a metric of the plan differently than new rows would. */
    boolean isOutdated(SweepPlan plan) {
        return isOfOtherRevision() || !plan.metrics().revisions().equals(metricRevisions) || lacksMetricOf(plan);
    }

    /** Returns whether an earlier behaviour may have given the rows. */
    boolean isOfOtherRevision() {
        return !revisions().equals(List.of(RuntimeRevision.LATEST));
    }

    /** Returns whether the plan adds a metric, or a revision of one, that the rows do not have. */
    boolean lacksMetricOf(SweepPlan plan) {
        return !plan.addedMetrics().stream().allMatch(metric -> metric.isIn(added()));
    }

    /** Returns whether the rows in a directory lack one of these metrics of the plan, or may define it differently than new rows would. */
    boolean lacksAnyOf(List<String> metrics, SweepPlan plan, Path directory) {
        if (metrics.isEmpty()) {
            return false;
        }
        Map<String, Integer> before = Objects.requireNonNullElse(metricRevisions, Map.of());
        Map<String, Integer> now = plan.metrics().revisions();
        List<String> missing = new ArrayList<>(RunsCsvRow.columns(plan));
        missing.removeAll(CsvFile.header(SweepFolder.runs(directory)));
        return metrics.stream()
                .anyMatch(name -> missing.contains(name)
                        || MetricRegistry.revisionIn(before, name) != MetricRegistry.revisionIn(now, name));
    }

    /** Returns the {@link #addedMetrics}, or an empty list. */
    @Internal
    public List<StoredMetric> added() {
        return addedMetrics == null ? List.of() : addedMetrics;
    }

    /** Returns whether one release wrote both sweeps, as far as they show. All builds without Git have the same version. */
    @Internal
    public boolean hasReleaseOf(StoredSweep other) {
        if (!lockstepVersion.equals(other.lockstepVersion)) {
            return false;
        } else if (metricRevisions == null || other.metricRevisions == null) {
            return Objects.equals(metricRevisions, other.metricRevisions) && runtimeRevision == other.runtimeRevision;
        }
        return Maps.difference(metricRevisions, other.metricRevisions)
                .entriesDiffering()
                .isEmpty();
    }

    /** Returns whether the sweep has ended, and this number of rows is all that it has written. */
    @Internal
    public boolean isFinished(int rows) {
        return complete && (rows >= runs || (choice != null && choice.until() != null));
    }

    /** Returns the runtime revisions of the rows, in ascending order. There are several if the revision was a parameter. */
    @Internal
    public List<Integer> revisions() {
        return selectedRevisions == null ? List.of(runtimeRevision) : selectedRevisions;
    }

    /** Returns the latest of the {@link #revisions}. */
    int revisionOfRows() {
        return Collections.max(revisions());
    }

    StoredSweep with(String version, boolean isComplete) {
        return with(version, isComplete, runtimeRevision, this);
    }

    /** Returns this description for rows that are copied from another sweep. */
    StoredSweep measuredAs(StoredSweep other) {
        return with(other.lockstepVersion, complete, other.revisionOfRows(), other);
    }

    private StoredSweep with(String version, boolean isComplete, int revision, StoredSweep measured) {
        return new StoredSweep(
                format,
                formatVersion,
                version,
                isComplete,
                cells,
                runs,
                seeds,
                axes,
                scenario,
                choice,
                shard,
                classes,
                revision,
                measured.selectedRevisions,
                measured.metricRevisions,
                addedMetrics);
    }

    void write(Path directory) {
        AtomicFiles.write(directory.resolve(SweepFolder.SWEEP_JSON), ProjectPaths.json(this, directory));
    }

    /** Describes how a plan that resumes this sweep differs from it, apart from the defaults of another revision. */
    List<String> changesTo(SweepPlan plan, boolean isFinished) {
        List<String> changes = changesTo(of(plan), plan, isFinished);
        // the first releases stored the names of a scenario's files instead of their content
        boolean namesSameFiles = !changes.isEmpty()
                && isOfOtherRevision()
                && changesTo(of(plan, plan.base().toJson()), plan, isFinished).isEmpty();
        return namesSameFiles ? List.of() : changes;
    }

    private List<String> changesTo(StoredSweep requested, SweepPlan plan, boolean isFinished) {
        ObjectNode before = identityAgainst(requested);
        ObjectNode now = requested.identityAgainst(this);
        if (isOfOtherRevision() && !isFinished) {
            // all rows are repeated and replaced, so their fingerprints decide
            before.remove(SCENARIO);
            now.remove(SCENARIO);
        } else if (isOfOtherRevision() && before.get(SCENARIO) instanceof ObjectNode fields) {
            // what a sweep has stored of a file is not a default, but what the user wrote
            ChangedDefaults.applyTo(fields, now.path(SCENARIO)).properties().stream()
                    .filter(field -> plan.base().isOfScenario() || !scenario.has(field.getKey()))
                    .forEach(field -> fields.set(field.getKey(), field.getValue()));
        }
        return PlanChanges.between(before, now);
    }

    /** Returns the fields that determine the sweep's runs, normalized for comparison with another sweep. */
    ObjectNode identityAgainst(StoredSweep other) {
        ObjectNode fields = (ObjectNode)
                LockstepMapper.json().readTree(LockstepMapper.json().write(this));
        fields.remove(List.of(
                "formatVersion",
                "lockstepVersion",
                "complete",
                "selectedRevisions",
                "metricRevisions",
                "addedMetrics",
                ScenarioTree.REVISION));
        if (classes == null || other.classes == null) {
            fields.remove("classes");
        } else if (!hasReleaseOf(other)) {
            // earlier releases did not hash controllers and resources
            List<String> unhashed = new ArrayList<>(scenario.path("controllers").findValuesAsString("type"));
            unhashed.add(ClassHashes.RESOURCES);
            unhashed.removeAll(other.classes.keySet());
            fields.withObjectProperty("classes").remove(unhashed);
        }
        if (hasReleaseOf(other)) {
            fields.put("the workload", adaptsWorkload() ? UnsetFields.AUTO : "fixed");
        }
        // earlier releases stored the values of ignored settings
        fields.set("axes", LockstepMapper.json().toTree(Redaction.ofAxes(axes)));
        if (choice != null) {
            fields.set("choice", LockstepMapper.json().toTree(Redaction.ofChoice(choice)));
        }
        JsonNode base = Presets.redacted(fields.path(SCENARIO), presetName(scenario, axes));
        if (base instanceof ObjectNode written) {
            // the rows decide whether they are of one behaviour
            written.remove(ScenarioTree.REVISION);
        }
        return fields.set(SCENARIO, ScenarioIdentity.of(base, hasReleaseOf(other)));
    }

    @Internal
    public StoredSweep {
        axes = List.copyOf(axes);
        selectedRevisions =
                selectedRevisions == null || selectedRevisions.isEmpty() ? null : List.copyOf(selectedRevisions);
        addedMetrics = addedMetrics == null || addedMetrics.isEmpty() ? null : List.copyOf(addedMetrics);
    }

    /**
     * Reads {@code sweep.json} from a directory.
     *
     * @throws InvalidInputException if the file is missing, corrupted or in a newer format
     */
    public static StoredSweep read(Path directory) {
        return read(directory, directory);
    }

    /** Reads a shard, and looks for its classes in the project of the first one. */
    static StoredSweep read(Path directory, Path firstShard) {
        Path file = directory.resolve(SweepFolder.SWEEP_JSON);
        if (!Files.isRegularFile(file)) {
            throw new InvalidInputException("directory=" + directory
                    + " must be the output of 'lockstep sweep --out' or 'lockstep compare --out', but has no "
                    + SweepFolder.SWEEP_JSON);
        }
        List<Migration> steps = Migrations.ofSweep(() -> CsvFile.header(SweepFolder.runs(directory)));
        return new FileFormat(FORMAT.name(), FORMAT.version(), steps)
                .read(file, firstShard.resolve(SweepFolder.SWEEP_JSON), StoredSweep.class);
    }

    /**
     * Reconstructs the plan of the whole sweep, across all shards. Files that it names are also searched next to its
     * directory.
     *
     * @throws InvalidInputException if this version cannot reconstruct the plan, for example because a protocol is
     *     unavailable
     */
    SweepPlan wholePlan(Path directory) {
        Sweep sweep = Sweep.of(base().readFrom(directory)).seeds(Seeds.ofListing(seeds));
        if (isOfOtherRevision()) {
            sweep.labelling(ScenarioTree.REVISION);
        }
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
     * Reads the runs stored in a directory.
     *
     * @throws InvalidInputException with the file name and line number, if a row cannot be read
     */
    public List<StoredRun> readRuns(Path directory) {
        return RunTable.read(directory.resolve(SweepFolder.RUNS_CSV), axes);
    }
}
