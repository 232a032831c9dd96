package dev.lockstep.study.sweep;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.report.ShownResult;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepMetrics;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Trials that an experiment has executed by its own procedure, as a sweep of one cell. Its own means replace the default ones. */
@Internal
public final class ExperimentTrials implements ShownResult {

    private final SweepResult result;
    private final SeedTables seeds = new SeedTables(Integer.MAX_VALUE);
    private final List<String> shown;
    private final Map<String, ?> fields;

    /**
     * Summarizes one or more trials.
     *
     * @param own metrics by name, with a value for some or all of the trials
     * @param fields further fields of the JSON
     */
    public ExperimentTrials(
            Scenario scenario,
            Seeds planned,
            List<RunResult> results,
            Map<String, double[]> own,
            Map<String, ?> fields) {
        Cell cell = Cell.of(0, Map.of(), scenario);
        List<SweepRun> runs = new ArrayList<>();
        results.forEach(one -> runs.add(new SweepRun(runs.size(), cell, one, FaultPlan.NONE, null, 0)));
        runs.forEach(seeds::add);
        Map<String, List<Measured>> values = new LinkedHashMap<>();
        own.forEach((name, all) ->
                values.put(name, DoubleStream.of(all).mapToObj(Measured::of).toList()));
        values.forEach(seeds::addOwn);
        this.result = SweepResult.ofTrials(
                new SweepPlan(ScenarioTree.of(scenario), List.of(), planned, List.of(cell)), runs, values);
        List<String> requested = Stream.concat(own.keySet().stream(), MetricSelection.of(scenario).names().stream())
                .toList();
        boolean hasOwnMean =
                own.keySet().stream().anyMatch(result.cells().get(0).measures()::containsKey);
        this.shown = hasOwnMean
                ? requested
                : Stream.concat(
                                own.keySet().stream(),
                                SweepMetrics.shown(MetricSelection.of(scenario).names(), result).stream())
                        .toList();
        this.fields = fields;
    }

    @Override
    public CheckSummary checks() {
        return result.checks();
    }

    @Override
    public Outcome content() {
        Outcome outcome = new Outcome(result.plan().name())
                .fingerprint(result.fingerprint())
                .fields(fields);
        MetricRegistry known = result.metrics()
                .withReported(shown.stream()
                        .filter(name -> result.metrics().find(name).isEmpty())
                        .toList());
        seeds.addTrials(outcome, new CellTable(result, Frames.metrics(known, shown), RunLog.of(result)), result);
        return outcome;
    }

    @Override
    public Outcome withVerdict(Outcome content, RunLog log) {
        return content.with(log);
    }

    @Override
    public Outcome alone(Thresholds thresholds) {
        return content().with(RunLog.of(result).evaluating(thresholds));
    }
}
