package dev.lockstep.cli.study;

import dev.lockstep.bench.GateChoice;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.sweep.SweepPlan;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that select the metrics on which a baseline gates. */
final class GateOptions {

    static final String MEASURE = "--measure";

    @Option(
            names = MEASURE,
            paramLabel = "NAME",
            description = "A metric to gate on; other changes are only listed. Repeatable. Default: the headline"
                    + " metrics for save, the baseline's choice for compare.")
    private List<String> measures = new ArrayList<>();

    @Option(names = "--all-metrics", description = "Gate on every metric.")
    private boolean isAll;

    MetricSelection selection(SweepPlan plan) {
        return MetricConstants.select(measures, plan::metrics).withSampledAmong(name -> isAll);
    }

    GateChoice choice(SweepPlan plan) {
        if (isAll && !measures.isEmpty()) {
            throw new InvalidInputException("--all-metrics cannot be combined with " + MEASURE);
        }
        return isAll ? GateChoice.ALL : GateChoice.of(MEASURE, selection(plan).names(), plan.metrics());
    }
}
