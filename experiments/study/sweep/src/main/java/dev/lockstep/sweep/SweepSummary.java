package dev.lockstep.sweep;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.ContentHash;
import dev.lockstep.scenario.CheckSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Aggregates the runs of a sweep incrementally. */
final class SweepSummary {

    static final int MAX_LISTED = 20;

    private final SweepPlan plan;
    private final List<CellStatistics> cells = new ArrayList<>();
    private final List<FailedRun> failures = new ArrayList<>();
    private final ContentHash fingerprint = ContentHash.of("sweep");
    private int runs;
    private int skipped;
    private final List<UndecidedRun> undecidedRuns = new ArrayList<>();
    private CheckSummary checks = CheckSummary.EMPTY;
    private double cpuSeconds;

    SweepSummary(SweepPlan plan) {
        this.plan = plan;
        MetricRegistry metrics = plan.metrics();
        plan.cells().forEach(cell -> cells.add(new CellStatistics(cell, metrics)));
    }

    void add(SweepRun run) {
        add(run, CellSample.valuesOf(run));
    }

    void add(SweepRun run, Map<String, Measured> values) {
        runs++;
        checks = checks.plus(run.result().verdict(), run.result().checks());
        cells.get(run.cell().index()).add(run, values);
        fingerprint.add(run.result().fingerprint());
        cpuSeconds += run.result().cpuSeconds();
        if (!run.result().held()) {

            if (failures.size() < MAX_LISTED) {
                failures.add(new FailedRun(
                        run.cell(),
                        run.result().seed(),
                        run.result().violations().get(0)));
            }
        } else if (!run.result().isDecided()) {

            if (undecidedRuns.size() < MAX_LISTED) {
                undecidedRuns.add(new UndecidedRun(
                        run.cell(), run.result().seed(), run.result().undecided()));
            }
        }
    }

    /** Records that the stopping rule skipped {@code count} runs. */
    void skip(int count) {
        skipped += count;
    }

    SweepResult result(int runtimeRevision) {
        return new SweepResult(
                plan,
                runs,
                cells.stream().map(CellStatistics::result).toList(),
                Math.toIntExact(checks.runs().failed()),
                failures,
                String.format(Locale.ROOT, "%016x", fingerprint.value()),
                cpuSeconds,
                Math.toIntExact(checks.runs().undecided()),
                undecidedRuns,
                skipped,
                checks,
                runtimeRevision);
    }

    /** Aggregates the runs of one cell incrementally. */
    private static final class CellStatistics {

        private final Cell cell;
        private final MetricRegistry metrics;
        private final CellSample sample = new CellSample();
        private long violations;
        private long undecided;

        CellStatistics(Cell cell, MetricRegistry metrics) {
            this.metrics = metrics;
            this.cell = cell;
        }

        void add(SweepRun run, Map<String, Measured> values) {
            sample.add(values);
            violations += run.result().held() ? 0 : 1;
            undecided += run.result().verdict().countsAsUndecided() ? 1 : 0;
        }

        CellResult result() {
            return new CellResult(cell, sample.runs(), violations, sample.means(metrics), undecided, sample.coverage());
        }
    }
}
