package dev.lockstep.bottleneck;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Tunable;
import dev.lockstep.saturation.OfferedLoad;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.MetricSample;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import tools.jackson.databind.JsonNode;

/**
 * The runs of a scenario, as input for the rules.
 *
 * @param runs runs with different seeds
 */
record ObservedRuns(Scenario scenario, List<RunResult> runs) {

    /** The success ratio below which a system counts as overloaded. */
    private static final double MIN_SUCCESS_RATIO = 0.95;

    ObservedRuns {
        runs = List.copyOf(runs);
    }

    /** Returns the mean of a value over the runs, or 0 if there are none. */
    double mean(ToDoubleFunction<RunResult> metric) {
        return runs.stream().mapToDouble(metric).average().orElse(0);
    }

    /** Returns the mean of a metric over the runs, or empty unless all have it. */
    OptionalDouble measure(String name) {
        List<Number> values = values(name);
        return values.size() < runs.size()
                ? OptionalDouble.empty()
                : values.stream().mapToDouble(Number::doubleValue).average();
    }

    private List<Number> values(String name) {
        return runs.stream()
                .map(run -> MetricValues.of(run).get(name))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Returns the protocol options that have a value and impose the given kind of limit. */
    List<Tunable> tunables(Tunable.Limit limit) {
        return Protocols.named(scenario.protocol()).tunables().stream()
                .filter(tunable -> tunable.limits() == limit)
                .filter(tunable -> !ScenarioTree.of(scenario)
                        .valueOf("options." + tunable.option())
                        .isEmpty())
                .toList();
    }

    /** Returns a part of the scenario in file syntax, or a missing node if it is absent. */
    JsonNode part(String... path) {
        JsonNode node = ScenarioTree.of(scenario).toJson();
        for (String field : path) {
            node = node.path(field);
        }
        return node;
    }

    /** Returns whether an injected fault took effect in any run. */
    boolean hasFaults() {
        boolean arePlanned = scenario.hasFaults();
        return arePlanned && runs.stream().flatMap(run -> run.faults().stream()).anyMatch(FaultWindow::hadEffect);
    }

    /** Formats the mean of a metric that the runs have, as "above X" if it is a lower bound in any of them. */
    String text(String name) {
        return MetricSample.mean(Metric.Unit.NUMBER, values(name))
                .meanText(mean -> NumberFormats.fixedOrSmall(mean, 2));
    }

    /** Returns whether the offered load of an open-loop workload exceeds the throughput. */
    boolean isOverloaded() {
        return scenario.workload().isOpen()
                && (measure("succeededShare").orElse(1) < MIN_SUCCESS_RATIO
                        || 2
                                        * runs.stream()
                                                .filter(run -> OfferedLoad.exceedsThroughput(scenario, run))
                                                .count()
                                > runs.size());
    }
}
