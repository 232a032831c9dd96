package dev.lockstep.cli.study;

import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.tuning.Goal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mutually exclusive options {@code --maximize} and {@code --minimize}. */
final class GoalOption {

    @Option(
            names = "--maximize",
            paramLabel = "METRIC",
            description = "The metric to maximize, such as throughput, or 'saturation': the highest open-loop rate"
                    + " that meets the thresholds.")
    private @Nullable String maximized;

    @Option(names = "--minimize", paramLabel = "METRIC", description = "The metric to minimize, such as latency.p99.")
    private @Nullable String minimized;

    /** Parses the goal against the scenario's metrics. */
    Goal of(Scenario scenario) {
        return Goal.parse(selection(scenario).names().get(0), maximized != null, MetricRegistry.of(scenario));
    }

    /** Returns a scenario that also measures the goal, if that is a constant. */
    Scenario measuredIn(Scenario scenario) {
        List<Metric> added = selection(scenario).added();
        return added.isEmpty()
                ? scenario
                : MetricRegistry.measuring(
                        scenario, MetricSelection.of(scenario).with(added.get(0)));
    }

    private MetricSelection selection(Scenario scenario) {
        return MetricConstants.select(
                List.of(maximized != null ? maximized : String.valueOf(minimized)), () -> MetricRegistry.of(scenario));
    }
}
