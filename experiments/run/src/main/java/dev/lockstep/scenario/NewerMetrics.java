package dev.lockstep.scenario;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.measure.ChurnMeasure;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The built-in metrics that are newer than signals. Users' code may already have their names, so each yields its name to a metric of the
 * user's, and is then absent.
 */
@Internal
public final class NewerMetrics {
    public static final Metric DISK_BYTES = Metric.of(
                    "diskBytes", Metric.Unit.BYTES, "Bytes that all replicas synced to their disks in the whole run.")
            .lowerIsBetter()
            .absentWhen("the run was on real threads")
            .revised(1);
    public static final Metric CHURN_CRASHES = Metric.count(
                    ChurnMeasure.CRASHES, "Crashes of the nodes with churn, of any cause, while it lasts.")
            .neutral()
            .absentWhen("the scenario has no churn");
    public static final Metric CHURN_DOWN_SHARE = Metric.fraction(
                    ChurnMeasure.DOWN_SHARE, "Mean fraction of the nodes with churn that are down while it lasts.")
            .neutral()
            .absentWhen("no node had churn");

    private static final List<Metric> COMMON = List.of(DISK_BYTES, CHURN_CRASHES, CHURN_DOWN_SHARE);

    /** The built-in protocol that defines each of the others. */
    private static final SortedMap<String, String> PROTOCOLS =
            new TreeMap<>(Map.of("offlineWrites", "anti-entropy", "overlayParts", "broadcast"));

    public static final List<String> NAMES = Stream.concat(
                    COMMON.stream().map(Metric::name), PROTOCOLS.keySet().stream())
            .toList();

    /** The names that only other protocols of a study have taken. */
    private record Withheld(List<String> names) {}

    private NewerMetrics() {}

    /** Returns whether a metric is one of these, and not a user's of the same name. */
    public static boolean yields(Metric metric) {
        if (!NAMES.contains(metric.name())) {
            return false;
        }
        String protocol = PROTOCOLS.get(metric.name());
        List<Metric> builtIn =
                protocol == null ? COMMON : Protocols.named(protocol).metrics();
        return builtIn.stream().anyMatch(one -> one.definition().equals(metric.definition()));
    }

    /** Returns whether a metric is the user's, and has this one of the {@link #NAMES} as its name or as an alias. */
    public static boolean takes(Metric metric, String name) {
        return NAMES.contains(name)
                && (metric.name().equals(name) || metric.aliases().contains(name))
                && !yields(metric);
    }

    /** Returns whether a registered or selected metric of the user's has one of the {@link #NAMES}. */
    public static boolean isTaken(Scenario scenario, String name) {
        return Stream.concat(registered(scenario), MetricSelection.of(scenario).added().stream())
                .anyMatch(metric -> takes(metric, name));
    }

    /** Like {@link #isTaken}, but also creates the protocol's measures to find a name that they report without registering it. */
    public static boolean isTakenOrReported(Scenario scenario, String name) {
        return isTaken(scenario, name)
                || (registered(scenario).noneMatch(metric -> metric.name().equals(name))
                        && scenario.measureNames().contains(name));
    }

    /** The metrics of churn are reported together, so both yield if either name is the user's. */
    public static boolean measuresChurn(Scenario scenario) {
        return !isTakenOrReported(scenario, ChurnMeasure.CRASHES)
                && !isTakenOrReported(scenario, ChurnMeasure.DOWN_SHARE);
    }

    private static Stream<Metric> registered(Scenario scenario) {
        return Protocols.named(scenario.protocol()).metrics().stream();
    }

    /** Returns the names that are the user's in any of the scenarios. */
    public static List<String> takenIn(Collection<Scenario> scenarios) {
        return NAMES.stream()
                .filter(name -> scenarios.stream().anyMatch(scenario -> isTakenOrReported(scenario, name)))
                .toList();
    }

    /** Returns the scenario as part of a study in which these names are the user's. */
    public static Scenario yielding(Scenario scenario, List<String> taken) {
        Withheld withheld = new Withheld(taken.stream()
                .filter(name -> !isTakenOrReported(scenario, name))
                .toList());
        return scenario.toBuilder().unset(scenario.unset().withOrigin(withheld)).unvalidated();
    }

    /** Removes the built-in values that a {@link #yielding} scenario would put in a column of the user's. */
    public static RunResult withoutYielded(Scenario scenario, RunResult result) {
        return without(
                result,
                scenario.unset().origin(Withheld.class).map(Withheld::names).orElse(List.of()));
    }

    /** Removes the built-in values whose names signals have taken, so that none stands in for an absent one. */
    public static SortedMap<String, Number> withoutSignals(Scenario scenario, SortedMap<String, Number> values) {
        SortedMap<String, Number> rest = new TreeMap<>(values);
        Stream.concat(registered(scenario), MetricSelection.of(scenario).added().stream())
                .filter(metric -> metric.recipe() != null)
                .forEach(signal -> rest.keySet().removeIf(name -> takes(signal, name)));
        return rest;
    }

    private static RunResult without(RunResult result, List<String> names) {
        if (names.isEmpty()) {
            return result;
        }
        SortedMap<String, Number> rest = new TreeMap<>(result.measures());
        names.forEach(rest::remove);
        return RecordCopy.with(result, "measures", rest);
    }
}
