package dev.lockstep.bench;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.store.Jdk;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Compares new runs with the baseline runs that have the same case name and seed. Unchanged code produces identical
 * fingerprints and values.
 *
 * <p>A metric has regressed if its mean is worse by more than the threshold and the change is consistent across seeds,
 * or if fewer seeds report it than before. A case also fails if runs are missing, or if a metric of a changed run
 * cannot be compared. If the baseline is of another runtime revision, no metric of a changed run can. Only the metrics on which the baseline gates are reported.
 */
public final class BaselineComparison implements SweepSink {

    @Internal
    public static final double DEFAULT_TOLERANCE = 0.05;

    private final Baseline baseline;
    private final double threshold;
    private final ToIntFunction<Cell> caseIndex;
    private final List<Map<Long, BaselineRun>> runs = new ArrayList<>();
    private final Map<Integer, MetricRegistry> metrics = new TreeMap<>();

    /**
     * Creates a comparison.
     *
     * @param threshold the tolerated relative regression of a metric, in [0, 1)
     */
    public BaselineComparison(Baseline baseline, double threshold) {
        this(baseline, threshold, cell -> caseOf(baseline, cell));
    }

    /** Skips the cells whose case index is negative. */
    BaselineComparison(Baseline baseline, double threshold, ToIntFunction<Cell> caseIndex) {
        if (!(threshold >= 0 && threshold < 1)) {
            throw new InvalidInputException("threshold=" + threshold + " must be at least 0% and below 100%");
        }
        Optional<Jdk> otherJdk = Jdk.in(baseline.lockstepVersion()).filter(Jdk::isOfOtherFeature);
        // across revisions, only identical runs are compared anyway
        if (otherJdk.isPresent() && !baseline.cases().stream().allMatch(baseline::isOfOtherRevision)) {
            throw new InvalidInputException(
                    otherJdk.get().difference("the baseline")
                            + ". A library with its own threads runs differently on each feature version, and the classes of the JDK allocate differently: save the baseline again");
        }
        this.baseline = baseline;
        this.threshold = threshold;
        this.caseIndex = caseIndex;
        baseline.cases().forEach(one -> runs.add(new TreeMap<>()));
    }

    @Override
    public void completed(SweepRun run) {
        int index = caseIndex.applyAsInt(run.cell());
        if (index < 0 || index >= runs.size()) {
            return;
        }
        // a case that was added to the suite must not replace the one whose position it has
        if (baseline.cases().get(index).name().equals(run.cell().scenario().name())) {
            runs.get(index).put(run.result().seed(), BaselineRecorder.of(run));
            metrics.put(index, MetricRegistry.of(run.cell().scenario()));
        } else {
            runs.get(index).putIfAbsent(run.result().seed(), BaselineRecorder.of(run));
            metrics.computeIfAbsent(index, first -> MetricRegistry.of(run.cell().scenario()));
        }
    }

    /**
     * Returns the index of the case named like a cell's scenario, or the cell's index if the name is unknown or
     * ambiguous.
     */
    private static int caseOf(Baseline baseline, Cell cell) {
        List<String> names = baseline.cases().stream().map(BaselineCase::name).toList();
        String name = cell.scenario().name();
        return Collections.frequency(names, name) == 1 ? names.indexOf(name) : cell.index();
    }

    /** Compares each case of the baseline with the runs received so far. */
    public List<CaseComparison> cases() {
        return gatedCases().stream().map(GatedCase::gated).toList();
    }

    /** Like {@link #cases}, together with the metrics that cannot fail a case. */
    @Internal
    public List<GatedCase> gatedCases() {
        List<GatedCase> cases = new ArrayList<>();
        for (int index = 0; index < runs.size(); index++) {
            cases.add(compare(
                    baseline.cases().get(index),
                    runs.get(index),
                    metrics.getOrDefault(index, MetricRegistry.common())));
        }
        return cases;
    }

    private GatedCase compare(BaselineCase before, Map<Long, BaselineRun> bySeed, MetricRegistry registry) {
        List<MetricChanges.Pair> pairs = new ArrayList<>();
        int same = 0;
        int newlyFailed = 0;
        for (BaselineRun then : before.runs()) {
            BaselineRun now = bySeed.get(then.seed());
            if (now != null) {
                pairs.add(new MetricChanges.Pair(then, now));
                same += !before.ranInRealTime() && now.fingerprint().equals(then.fingerprint()) ? 1 : 0;
                newlyFailed += then.held() && !now.held() ? 1 : 0;
            }
        }
        boolean isAcrossRevisions = baseline.isOfOtherRevision(before) && same < pairs.size();
        MetricChanges compared = new MetricChanges(before, isAcrossRevisions ? List.of() : pairs, registry, threshold);
        CaseComparison all = new CaseComparison(
                before.name(),
                pairs.size(),
                same,
                newlyFailed,
                compared.changes(),
                Stream.concat(compared.notes().stream(), compared.uncompared().stream())
                        .toList(),
                before.runs().size() - pairs.size(),
                isAcrossRevisions);
        return new GatedCase(
                before.gate(),
                all.only(before::gatesOn),
                all.only(metric -> !before.gatesOn(metric)),
                compared.unchanged(Objects.requireNonNullElse(before.gate(), registry.headlines())),
                registry,
                compared.isGateEmpty());
    }
}
