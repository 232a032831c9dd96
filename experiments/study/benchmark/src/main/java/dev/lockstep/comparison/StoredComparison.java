package dev.lockstep.comparison;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.JsonNodes;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.metric.StoredMetric;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.store.ScenarioIdentity;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.sweep.SweepVerdicts;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A paired comparison of two stored sweeps. Runs are paired by seed and by the parameters that vary. A parameter that
 * is fixed within each sweep may differ between them, and is then part of what is being compared.
 */
public final class StoredComparison {

    private final StoredSide first;
    private final StoredSide other;
    private final PairedRuns paired;
    private final Redefinitions redefinitions;
    private final Set<Long> seeds = new TreeSet<>();
    private final List<String> notes = new ArrayList<>();
    private final Set<Map<String, String>> cells = new LinkedHashSet<>();
    private final Map<String, MetricRegistry> byProtocol = new TreeMap<>();
    private int pairs;
    private int same;
    private int runs;
    private int undecided;
    private long unchecked;
    private long openRuns;
    private boolean isComplete = true;
    private final List<StoredRun> failedRuns = new ArrayList<>();

    /**
     * Reads two sweep directories and pairs their runs.
     *
     * @throws InvalidInputException if a file cannot be read or no runs can be paired
     */
    public StoredComparison(Path firstFolder, Path otherFolder) {
        first = StoredSide.read(firstFolder);
        other = StoredSide.read(otherFolder);
        redefinitions = new Redefinitions(first, other);
        List<Axis> axes = pairingAxes();
        paired = new PairedRuns(axes, List.of(firstFolder.toString(), otherFolder.toString()));
        Map<StoredSide.Key, StoredRun> inFirst = first.runs(axes);
        Map<StoredSide.Key, StoredRun> inOther = other.runs(axes);
        inFirst.forEach((key, run) -> pair(key, run, inOther.get(key)));
        if (pairs == 0) {
            throw unpaired("no runs have matching parameters and seeds: seeds "
                    + first.sweep().seeds() + " and " + other.sweep().seeds());
        }
        notes.add((same == pairs ? "all " + pairs : same + " of " + pairs) + " pairs have identical fingerprints");
        notes.addAll(StoredDifferences.of(first, other, axes));
        noteExcluded(first, inFirst.size());
        noteExcluded(other, inOther.size());
        count(firstFolder, inFirst.values(), SweepVerdicts.read(firstFolder, first.stored(), first::scenario));
        count(otherFolder, inOther.values(), SweepVerdicts.read(otherFolder, other.stored(), other::scenario));
        noteFailed(firstFolder, inFirst.values());
        noteFailed(otherFolder, inOther.values());
        FitSweep.storedIn(firstFolder).ifPresent(this::noteFits);
        FitSweep.storedIn(otherFolder).ifPresent(this::noteFits);
    }

    /**
     * Compares the second sweep with the first.
     *
     * @param measures metric names or aliases; a metric that is missing from runs is noted in
     *     {@link ArmComparison#caveats}
     * @throws dev.lockstep.data.InvalidInputException if a name is unknown; the message suggests similar names
     */
    public ArmComparison compare(Collection<String> measures) {
        MetricRegistry metrics = metrics();
        List<Metric> requested =
                metrics.resolve(measures).stream().map(metrics::require).toList();
        List<String> names = requested.stream()
                .filter(redefinitions::isComparable)
                .map(Metric::name)
                .toList();
        return paired.compare(names, seedsText()).with(redefinitions.caveats(requested));
    }

    /** Returns the metrics that {@link #compare} accepts. */
    public MetricRegistry metrics() {
        return byProtocol.values().stream()
                .reduce(MetricRegistry.common(), MetricRegistry::and)
                .with(Stream.of(other, first)
                        .flatMap(side -> side.sweep().added().stream())
                        .map(StoredMetric::description)
                        .toList())
                .withReported(measures());
    }

    /** Returns the metrics of each protocol. */
    @Internal
    public List<MetricRegistry> protocols() {
        return List.copyOf(byProtocol.values());
    }

    /** Returns the names of the metrics reported by any run, with the protocol-independent metrics first. */
    public Set<String> measures() {
        return paired.measures();
    }

    /** Returns the number of paired runs. */
    public int pairs() {
        return pairs;
    }

    /** Returns the runtime revisions of the first sweep, and then the further ones of the other. */
    @Internal
    public List<Integer> revisions() {
        return Stream.of(first, other)
                .flatMap(side -> side.sweep().revisions().stream())
                .distinct()
                .toList();
    }

    /** Returns whether the sweeps are of different runtime revisions. */
    @Internal
    public boolean isAcrossRevisions() {
        return !first.sweep().revisions().equals(other.sweep().revisions());
    }

    /** Returns whether the runs of every pair have the same fingerprint. */
    @Internal
    public boolean hasSameRuns() {
        return same == pairs;
    }

    /** Returns the verdict of the runs of both sweeps. */
    @Internal
    public Verdict verdict() {
        return !failedRuns.isEmpty() && failedRuns.stream().allMatch(StoredRun::isErrorOfCheck)
                ? Judge.weigh(List.of(new Cause.CheckThrew()), true)
                : Judge.ofRuns(checks(), openRuns);
    }

    /** Returns the number of runs in both sweeps that have an undecided check and no failed check. */
    public int undecided() {
        return undecided;
    }

    /** Returns the number of runs in both sweeps by status. It omits the outcomes of single checks. */
    @Internal
    public CheckSummary checks() {
        long passed = runs - failedRuns.size() - undecided - unchecked;
        return new CheckSummary(new CheckSummary.Counts(passed, failedRuns.size(), undecided, unchecked), List.of());
    }

    /** Returns whether both sweeps have all their runs. */
    @Internal
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns whether no check failed in either sweep. */
    @Internal
    public boolean held() {
        return failedRuns.isEmpty();
    }

    /** Returns the runs of both sweeps in which a check failed. */
    @Internal
    public List<StoredRun> failedRuns() {
        return List.copyOf(failedRuns);
    }

    /** Returns notes on how the sweeps differ apart from their metrics, and on the runs that were excluded. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    private void pair(StoredSide.Key key, StoredRun run, @Nullable StoredRun counterpart) {
        if (counterpart == null) {
            return;
        }
        pairs++;
        if (cells.add(key.parameters())) {
            expect(key, first.scenario(run), other.scenario(counterpart));
        }
        if (run.fingerprint().equals(counterpart.fingerprint())) {
            same++;
            redefinitions.addIdentical(
                    redefinitions.comparable(first, run.figures()),
                    redefinitions.comparable(other, counterpart.figures()));
        }
        seeds.add(key.seed());
        paired.add(key.parameters(), 0, key.seed(), redefinitions.comparable(first, values(run)));
        paired.add(key.parameters(), 1, key.seed(), redefinitions.comparable(other, values(counterpart)));
    }

    private void expect(StoredSide.Key key, JsonNode inFirst, JsonNode inOther) {
        paired.expect(key.parameters(), 1, inFirst, inOther);
        redefinitions.addMeanings(metricsOf(first, inFirst), metricsOf(other, inOther));
    }

    private MetricRegistry metricsOf(StoredSide side, JsonNode scenario) {
        return byProtocol
                .computeIfAbsent(JsonNodes.text(scenario.path("protocol")), name -> MetricRegistry.ofStored(scenario))
                .with(side.sweep().added().stream()
                        .map(StoredMetric::description)
                        .toList());
    }

    /** Returns the metrics of a run, deriving the outcome fractions that older sweeps did not store. */
    private static Map<String, Measured> values(StoredRun run) {
        if (!run.held()) {
            return Map.of();
        }
        Map<String, Measured> values = new LinkedHashMap<>(run.observations());
        MetricValues.outcomeShares(run.figures())
                .forEach((name, share) -> values.putIfAbsent(name, Measured.of(share)));
        return values;
    }

    /** Only the best fit is compared, but the checks must pass with every fit. */
    private void noteFits(Path folder) {
        StoredSweep sweep = StoredSweep.read(folder);
        List<StoredRun> runs = sweep.readRuns(folder);
        noteIncomplete(folder, sweep, runs.size());
        count(folder, runs, SweepVerdicts.read(folder, runs, _ -> sweep.scenario()));
        noteFailed(folder, runs);
    }

    private void noteFailed(Path folder, Collection<StoredRun> runs) {
        this.runs += runs.size();
        List<StoredRun> failures = runs.stream().filter(run -> !run.held()).toList();
        if (!failures.isEmpty()) {
            failedRuns.addAll(failures);
            notes.add("A CHECK FAILED in " + NumberFormats.countedOf(failures.size(), runs.size(), "run") + " of "
                    + folder);
        }
    }

    private void count(Path folder, Collection<StoredRun> runs, Function<StoredRun, Verdict> verdictOf) {
        List<Verdict> verdicts = runs.stream().map(verdictOf).toList();
        List<Verdict> open =
                verdicts.stream().filter(Verdict::countsAsUndecided).toList();
        if (!open.isEmpty()) {
            String checks = open.stream()
                    .flatMap(verdict -> SweepVerdicts.names(verdict).stream())
                    .distinct()
                    .collect(Collectors.joining(", "));
            notes.add("UNDECIDED: " + checks + " in " + NumberFormats.countedOf(open.size(), runs.size(), "run")
                    + " of " + folder);
        }
        undecided += open.size();
        openRuns += open.stream().filter(Verdict::isOpen).count();
        unchecked += verdicts.stream()
                .filter(verdict -> verdict.status() == CheckStatus.NOT_RUN && !verdict.isOpen())
                .count();
    }

    /** Returns the axes that vary in either sweep, restricted to the values that both sweeps have. */
    private List<Axis> pairingAxes() {
        Set<String> paths = new LinkedHashSet<>();
        first.sweep().axes().forEach(axis -> paths.add(axis.path()));
        other.sweep().axes().forEach(axis -> paths.add(axis.path()));
        List<Axis> pairing = new ArrayList<>();
        for (String path : paths) {
            Axis inFirst = first.axis(path);
            Axis inOther = other.axis(path);
            if (inFirst == null || inOther == null) {
                requireFixed(path, inFirst == null ? inOther : inFirst);
            } else if (inFirst.values().size() > 1 || inOther.values().size() > 1) {
                pairing.add(common(inFirst, inOther));
            }
        }
        return pairing;
    }

    private Axis common(Axis inFirst, Axis inOther) {
        List<String> common =
                inFirst.values().stream().filter(inOther.values()::contains).toList();
        if (common.isEmpty()) {
            throw unpaired(inFirst.path() + " has no value in common: " + String.join(",", inFirst.values()) + " and "
                    + String.join(",", inOther.values()));
        }
        return new Axis(inFirst.path(), common);
    }

    private void requireFixed(String path, @Nullable Axis axis) {
        if (axis != null && axis.values().size() > 1) {
            throw unpaired(path + " varies in one sweep and is not set in the other");
        }
    }

    private void noteExcluded(StoredSide side, int runs) {
        if (runs > pairs) {
            notes.add("excluded: " + NumberFormats.counted(runs - pairs, "run") + " of " + side.folder()
                    + " with no counterpart that has the same parameters and seed");
        }
        // a sampled design may repeat a cell, whose runs are paired only once
        noteIncomplete(side.folder(), side.sweep(), side.stored().size());
    }

    private void noteIncomplete(Path folder, StoredSweep sweep, int rows) {
        if (!sweep.isFinished(rows)) {
            isComplete = false;
            notes.add(folder + " is not complete: it has " + NumberFormats.countedOf(rows, sweep.runs(), "run"));
        }
    }

    /** Returns the seeds of all pairs in {@code --seeds} syntax. */
    private String seedsText() {
        StringBuilder text = new StringBuilder();
        for (long seed : seeds) {
            if (!seeds.contains(seed - 1)) {
                text.append(text.isEmpty() ? "" : ",").append(seed);
            } else if (!seeds.contains(seed + 1)) {
                text.append("..").append(seed);
            }
        }
        return text.toString();
    }

    private InvalidInputException unpaired(String why) {
        return new InvalidInputException(
                "--stored " + first.folder() + " " + other.folder() + " must have runs that can be paired, but " + why);
    }

    /** Describes how the definitions of two stored sweeps differ, with one sentence per difference. */
    private static final class StoredDifferences {

        /** The maximum number of scenario fields to list individually. */
        private static final int MAX_NAMED = 5;

        private final StoredSide first;
        private final StoredSide other;
        private final List<String> notes = new ArrayList<>();

        private StoredDifferences(StoredSide first, StoredSide other) {
            this.first = first;
            this.other = other;
        }

        /**
         * Returns the differences.
         *
         * @param pairing the parameters by which runs are paired, which are not reported
         */
        static List<String> of(StoredSide first, StoredSide other, List<Axis> pairing) {
            StoredDifferences differences = new StoredDifferences(first, other);
            differences.note(
                    "lockstep", first.sweep().lockstepVersion(), other.sweep().lockstepVersion());
            differences.note("seeds", first.sweep().seeds(), other.sweep().seeds());
            differences.noteParameters(pairing);
            differences.noteScenarios();
            return differences.notes;
        }

        private void note(String what, String inFirst, String inOther) {
            if (!inFirst.equals(inOther)) {
                notes.add("the sweeps differ in " + what + ": " + inFirst + " and " + inOther);
            }
        }

        /** Notes differences in the parameters that are fixed within each sweep. */
        private void noteParameters(List<Axis> pairing) {
            Set<String> paths = new LinkedHashSet<>();
            first.sweep().axes().forEach(axis -> paths.add(axis.path()));
            other.sweep().axes().forEach(axis -> paths.add(axis.path()));
            pairing.forEach(axis -> paths.remove(axis.path()));
            for (String path : paths) {
                note(path, value(first, path), value(other, path));
            }
        }

        private static String value(StoredSide side, String path) {
            Axis axis = side.axis(path);
            return axis == null ? "not set" : axis.values().get(0);
        }

        private static String sharedLoad(StoredSide side) {
            DefaultRate rate = side.sharedRate();
            return rate == null ? "none" : String.join(" ", rate.assignments());
        }

        private void noteScenarios() {
            note("the default load that their cells share", sharedLoad(first), sharedLoad(other));
            JsonNode inFirst = first.sweep().scenario();
            JsonNode inOther = other.sweep().scenario();
            boolean isSameVersion = first.sweep().hasReleaseOf(other.sweep());
            // The defaults of two different protocols would drown out the differences that the user chose.
            List<FieldDifference> differing = inFirst.path("protocol").equals(inOther.path("protocol"))
                    ? FieldDifference.between(
                            ScenarioIdentity.of(inFirst, isSameVersion), ScenarioIdentity.of(inOther, isSameVersion))
                    : FieldDifference.between(inFirst, inOther);
            differing.stream().limit(MAX_NAMED).forEach(field -> note(field.path(), field.first(), field.other()));
            if (differing.size() > MAX_NAMED) {
                notes.add("the sweeps differ in " + NumberFormats.counted(differing.size() - MAX_NAMED, "more field")
                        + " of their scenarios");
            }
        }
    }
}
