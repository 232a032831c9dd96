package dev.lockstep.bench;

import dev.lockstep.cost.Costs;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.FileFormat;
import dev.lockstep.store.Jdk;
import dev.lockstep.store.migration.Migrations;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The stored results of a benchmark suite, against which later runs are compared.
 *
 * @param format always {@code lockstep-baseline}
 * @param formatVersion the version of the file format, starting at 1
 * @param lockstepVersion the version that wrote the file, followed by the JDK if a case depends on it
 * @param seeds the seeds of each case, in the syntax of {@link Seeds#parse}
 * @param cases the cases and their results
 * @param costs the CPU cost of simulating the cases; null if it was not measured
 * @param runtimeRevision internal: the revision of the cases that set none
 * @param addedMetrics internal: the metrics that the user has added; null for none
 */
public record Baseline(
        String format,
        int formatVersion,
        String lockstepVersion,
        String seeds,
        List<BaselineCase> cases,
        @Nullable Costs costs,
        @Internal int runtimeRevision,
        @Internal @Nullable List<StoredMetric> addedMetrics) {

    /** Version 2 added costs, version 3 metric revisions, version 4 written scenarios and lower bounds, version 5 gates, and version 6 the suite file or scenario. */
    static final FileFormat FORMAT = new FileFormat("lockstep-baseline", 6, Migrations.BASELINE);

    /**
     * Validates the cases.
     *
     * @throws InvalidInputException if a case does not have one run per seed
     */
    @Internal
    public Baseline {
        cases = List.copyOf(cases);
        addedMetrics = addedMetrics == null || addedMetrics.isEmpty() ? null : List.copyOf(addedMetrics);
        int count = Seeds.ofListing(seeds).count();
        for (BaselineCase one : cases) {
            if (one.runs().size() != count) {
                throw new InvalidInputException("case " + one.name() + " must have a run for each of the seeds " + seeds
                        + ", but has " + one.runs().size());
            }
        }
    }

    /** Returns the runtime revisions with which the cases ran, in ascending order. */
    @Internal
    public List<Integer> runtimeRevisions() {

        return cases.stream().map(this::revisionOf).distinct().sorted().toList();
    }

    boolean isOfOtherRevision(BaselineCase one) {
        return revisionOf(one) != RuntimeRevision.LATEST;
    }

    private int revisionOf(BaselineCase one) {
        return one.scenario().path(ScenarioTree.REVISION).asInt(runtimeRevision);
    }

    /** Creates a baseline labelled with the current version. */
    static Baseline of(Seeds seeds, List<BaselineCase> cases, @Nullable Costs costs, boolean dependsOnJdk) {
        return new Baseline(
                FORMAT.name(),
                FORMAT.version(),
                Jdk.lockstepVersion(dependsOnJdk),
                seeds.listing(),
                cases,
                costs,
                RuntimeRevision.LATEST,
                null);
    }

    /**
     * Reads a baseline from a file.
     *
     * @throws InvalidInputException if the file is unreadable, not a baseline, corrupted or in a newer format
     */
    public static Baseline read(Path file) {
        return SavedBaseline.read(file).baseline();
    }

    /**
     * Reads a baseline from parsed JSON.
     *
     * @param place the origin of the JSON as {@code name=value}, for error messages
     * @throws InvalidInputException if the JSON is not a baseline, is corrupted or is in a newer format
     */
    public static Baseline read(String place, JsonNode tree) {
        return SavedBaseline.read(place, tree).baseline();
    }

    /**
     * Writes the baseline to a file atomically.
     *
     * @throws InvalidInputException if the file has other content than a baseline
     */
    public void write(Path file) {
        new SavedBaseline(this, null, null).write(file);
    }

    /** Returns the names of the cases that ran on real threads or processes. */
    @Internal
    public List<String> realCases() {
        return cases.stream()
                .filter(BaselineCase::ranInRealTime)
                .map(BaselineCase::name)
                .toList();
    }

    /** Returns the gated metrics of which a run has only a lower bound, so that a change of that run cannot be compared. */
    @Internal
    public List<String> gatedLowerBounds(MetricRegistry metrics) {
        return cases.stream()
                .flatMap(one -> one.runs().stream()
                        .flatMap(run -> run.lowerBounds().stream())
                        .filter(one::gatesOn))
                .distinct()
                .filter(name -> metrics.find(name).map(GateChoice::isCompared).orElse(true))
                .toList();
    }

    /** Returns the scenarios of the baseline with the protocols' current defaults, ready to be run again. */
    public Arms arms() {
        return arms(List.of());
    }

    /** Like {@link #arms()}, with assignments applied to every case. */
    Arms arms(List<String> assignments) {
        Arms arms = new Arms();
        for (BaselineCase one : cases) {
            try {
                one.addRerun(arms, scenarioOf(one, assignments));
            } catch (InvalidInputException e) {
                throw new InvalidInputException("case " + one.name() + ": " + e.getMessage(), e);
            }
        }
        return arms;
    }

    /** Returns the scenario with which a case is rerun. */
    Scenario scenarioOf(BaselineCase one, List<String> assignments) {
        JsonNode written = one.written();
        if (written == null) {
            ScenarioTree stored = ScenarioTree.ofStored(one.scenario());
            return assignments.isEmpty() ? stored.bind() : changed(stored, assignments);
        }
        return ScenarioTree.of(written).with(assignments).bind().toBuilder()
                .name(one.name())
                .build();
    }

    /** A resolved scenario lists each fault, so a repeated one would miss the added time, and that of a region the added nodes. */
    private static Scenario changed(ScenarioTree resolved, List<String> assignments) {
        Scenario before = resolved.bind();
        Scenario now = resolved.with(assignments).bind();
        if (before.hasFaults()
                && (now.nodes() != before.nodes() || !now.duration().equals(before.duration()))) {
            throw new InvalidInputException(
                    "the stored copy must keep its nodes and duration, because its faults would not follow them: name the scenario");
        }
        return now;
    }

    Baseline withCases(List<BaselineCase> kept) {
        return new Baseline(format, formatVersion, lockstepVersion, seeds, kept, costs, runtimeRevision, addedMetrics);
    }

    Baseline withAdded(List<StoredMetric> metrics) {
        return new Baseline(format, formatVersion, lockstepVersion, seeds, cases, costs, runtimeRevision, metrics);
    }

    /**
     * Returns the metrics that a comparison measures: the given ones, and those that this baseline names by a constant.
     *
     * @throws InvalidInputException if none are given, and the baseline has one that cannot be loaded
     */
    @Internal
    public MetricSelection metricsToCompare(MetricSelection given) {
        List<StoredMetric> stored = addedMetrics == null ? List.of() : addedMetrics;
        for (StoredMetric metric : stored) {
            if (metric.constant() == null && given.names().isEmpty()) {
                throw metric.missing("the baseline");
            }
        }
        return StoredMetric.load(stored, given)
                .withSampledAmong(name -> cases.stream().anyMatch(one -> one.gatesOn(name)));
    }
}
