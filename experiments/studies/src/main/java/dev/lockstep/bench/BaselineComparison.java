package dev.lockstep.bench;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.store.Jdk;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares runs with those of a baseline that have the same case name and seed. Unchanged code gives equal fingerprints and
 * values. A metric is worse if its mean is so by more than the threshold and the seeds agree, or if fewer seeds have it than
 * before. A case with missing runs is worse too.
 */
public final class BaselineComparison implements SweepSink {

    private final Baseline baseline;
    private final double threshold;
    private final List<Map<Long, BaselineRun>> runs = new ArrayList<>();
    private final Map<Integer, MetricRegistry> metrics = new TreeMap<>();

    /**
     * A comparison.
     *
     * @param threshold part by which a figure may become worse, from 0 to below 1
     */
    public BaselineComparison(Baseline baseline, double threshold) {
        if (!(threshold >= 0 && threshold < 1)) {
            throw new InvalidInputException("threshold=" + threshold + " must be at least 0% and below 100%");
        }
        Jdk.in(baseline.lockstepVersion())
                .ifPresent(jdk -> jdk.requireSameFeature("the baseline", "save a baseline on this one"));
        this.baseline = baseline;
        this.threshold = threshold;
        baseline.cases().forEach(one -> runs.add(new TreeMap<>()));
    }

    @Override
    public void completed(SweepRun run) {
        int index = caseOf(run.cell());
        if (index < runs.size()) {
            runs.get(index).put(run.result().seed(), BaselineRecorder.of(run));
            metrics.computeIfAbsent(index, first -> MetricRegistry.of(run.cell().scenario()));
        }
    }

    /** The case with the name of a cell's scenario, or the one at its position if the name does not identify one. */
    private int caseOf(Cell cell) {
        List<String> names = baseline.cases().stream().map(BaselineCase::name).toList();
        String name = cell.scenario().name();
        return Collections.frequency(names, name) == 1 ? names.indexOf(name) : cell.index();
    }

    /** Each case of the baseline beside the runs so far. */
    public List<CaseComparison> cases() {
        List<CaseComparison> cases = new ArrayList<>();
        for (int index = 0; index < runs.size(); index++) {
            cases.add(compare(
                    baseline.cases().get(index),
                    runs.get(index),
                    metrics.getOrDefault(index, MetricRegistry.common())));
        }
        return cases;
    }

    private CaseComparison compare(BaselineCase before, Map<Long, BaselineRun> bySeed, MetricRegistry registry) {
        List<MetricChanges.Pair> pairs = new ArrayList<>();
        int same = 0;
        int newlyFailed = 0;
        for (BaselineRun then : before.runs()) {
            BaselineRun now = bySeed.get(then.seed());
            if (now != null) {
                pairs.add(new MetricChanges.Pair(then, now));
                same += now.fingerprint().equals(then.fingerprint()) ? 1 : 0;
                newlyFailed += then.held() && !now.held() ? 1 : 0;
            }
        }
        MetricChanges compared = new MetricChanges(before, pairs, registry, threshold);
        return new CaseComparison(
                before.name(),
                pairs.size(),
                same,
                newlyFailed,
                compared.changes(),
                compared.notes(),
                before.runs().size() - pairs.size());
    }
}
