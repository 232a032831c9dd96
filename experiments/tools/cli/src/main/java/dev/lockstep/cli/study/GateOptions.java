package dev.lockstep.cli.study;

import dev.lockstep.bench.GateChoice;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepPlan;
import java.util.List;
import picocli.CommandLine.Option;

/** Selects the metrics on which a baseline gates: all, or those of {@code --measure}. */
final class GateOptions {

    static final String MEASURE = "--measure";
    static final String MEASURE_HELP =
            "A metric to gate on; other changes are only listed. Repeatable. Default: the headline"
                    + " metrics for save, the baseline's choice for compare.";

    @Option(names = "--all-metrics", description = "Gate on every metric.")
    private boolean isAll;

    MetricSelection selection(List<String> measures, SweepPlan plan) {
        return MetricConstants.select(measures, plan::metrics).withSampledAmong(name -> isAll);
    }

    GateChoice choice(List<String> measures, SweepExecution cases) {
        if (isAll && !measures.isEmpty()) {
            throw new InvalidInputException("--all-metrics cannot be combined with " + MEASURE);
        }
        return isAll
                ? GateChoice.ALL
                : GateChoice.of(MEASURE, selection(measures, cases.plan()).names(), cases.metrics());
    }
}
