package dev.lockstep.scenario.results;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.measure.cluster.ChurnMeasure;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds whether the user has taken the name of a built-in metric in a scenario. Its runs then neither report nor interpret that metric. */
@Internal
public final class TakenNames {

    /** The names that only other protocols of a study have taken. */
    private record Withheld(List<String> names) {}

    private TakenNames() {}

    /** Returns whether a metric is the built-in one. Groups may change its revision. */
    public static boolean isSame(Metric metric, Metric builtIn) {
        return metric.name().equals(builtIn.name()) && metric.definition().equals(builtIn.definition());
    }

    /** Returns whether a metric has this name or alias. */
    public static boolean hasName(Metric metric, String name) {
        return metric.name().equals(name) || metric.aliases().contains(name);
    }

    /** Returns whether another registered or selected metric has the name of a built-in one. */
    public static boolean isTaken(Scenario scenario, Metric builtIn) {
        return declared(scenario).anyMatch(metric -> hasName(metric, builtIn.name()) && !isSame(metric, builtIn));
    }

    /** Like {@link #isTaken}, but also creates the protocol's measures to find a name that they report without registering it. */
    public static boolean isTakenOrReported(Scenario scenario, Metric builtIn) {
        return isTaken(scenario, builtIn)
                || (registered(scenario).noneMatch(metric -> metric.name().equals(builtIn.name()))
                        && scenario.measureNames().contains(builtIn.name()));
    }

    /** The metrics of churn are reported together, so both yield if either name is the user's. */
    public static boolean measuresChurn(Scenario scenario) {
        return !isTakenOrReported(scenario, ChurnMeasure.CRASHES_METRIC)
                && !isTakenOrReported(scenario, ChurnMeasure.DOWN_SHARE_METRIC);
    }

    /** Removes the built-in values whose names signals have taken, so that none stands in for an absent one. */
    public static SortedMap<String, Number> withoutSignals(Scenario scenario, SortedMap<String, Number> values) {
        SortedMap<String, Number> rest = new TreeMap<>(values);
        declared(scenario)
                .filter(metric -> metric.recipe() != null)
                .forEach(signal -> rest.keySet().removeIf(name -> hasName(signal, name)));
        return rest;
    }

    /** Returns the scenario as part of a study in which other protocols have taken these names. */
    public static Scenario withholding(Scenario scenario, List<String> names) {
        return scenario.attaching(new Withheld(names));
    }

    /** Removes the built-in values that a {@link #withholding} scenario would put in a column of the user's. */
    public static RunResult withoutWithheld(Scenario scenario, RunResult result) {
        List<String> names =
                scenario.unset().attached(Withheld.class).map(Withheld::names).orElse(List.of());
        if (names.isEmpty()) {
            return result;
        }
        SortedMap<String, Number> rest = new TreeMap<>(result.measures());
        names.forEach(rest::remove);
        return RecordCopy.with(result, "measures", rest);
    }

    private static Stream<Metric> declared(Scenario scenario) {
        return Stream.concat(registered(scenario), MetricSelection.of(scenario).added().stream());
    }

    private static Stream<Metric> registered(Scenario scenario) {
        return Protocols.named(scenario.protocol()).metrics().stream();
    }
}
