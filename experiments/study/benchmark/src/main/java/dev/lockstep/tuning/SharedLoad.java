package dev.lockstep.tuning;

import com.google.common.primitives.Ints;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.defaults.DefaultRate;
import dev.lockstep.scenario.defaults.DefaultWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Gives all settings of a search one default load, so that no setting gains from a different one. */
final class SharedLoad {
    private static final String ARRIVALS = "workload.openLoop.arrivals";

    private SharedLoad() {}

    /** Returns the scenario with the lowest default load in the search space, if its load would vary otherwise. */
    static Scenario applyTo(Scenario scenario, List<Parameter> parameters) {
        if (!DefaultRate.canShare(scenario)) {
            return scenario;
        }
        DefaultRate own = DefaultRate.of(scenario);
        // a lowered rate applies to every candidate, whichever part of the workload it sets
        Scenario pinned = own.isLowered() && varies(parameters, "workload.*") ? scenario.sharing(own) : scenario;
        if (varies(parameters, "workload(\\.openLoop)?(\\.rate.*)?")) {
            // such a parameter starts from the scenario's own value
            return pinned;
        }
        List<DefaultRate> rates = new ArrayList<>(List.of(own));
        for (String protocol : values(parameters, "protocol", scenario.protocol())
                .filter(SharedLoad::isProtocol)
                .toList()) {
            for (int nodes : counts(parameters, "nodes", scenario.nodes())) {
                for (int groups : counts(parameters, "groups", scenario.groups())) {
                    rates.add(new DefaultRate(protocol, nodes, groups));
                }
            }
        }
        return DefaultRate.lowestIfDifferent(rates)
                .map(rate -> withOwnArrivals(scenario, parameters, own).sharing(rate))
                .orElse(pinned);
    }

    /** Varied arrivals start from the scenario's own, and not from those of the shared load. */
    private static Scenario withOwnArrivals(Scenario scenario, List<Parameter> parameters, DefaultRate own) {
        return varies(parameters, ARRIVALS) && DefaultWorkload.hasDefaultArrivals(scenario)
                ? scenario.toBuilder().set(ARRIVALS, own.arrivals()).build()
                : scenario;
    }

    private static boolean varies(List<Parameter> parameters, String pathPattern) {
        return parameters.stream().anyMatch(parameter -> parameter.path().matches(pathPattern));
    }

    private static boolean isProtocol(String name) {
        try {
            Protocols.named(name);
            return true;
        } catch (IllegalArgumentException skippedByTheSearch) {
            return false;
        }
    }

    private static List<Integer> counts(List<Parameter> parameters, String path, int start) {
        return values(parameters, path, String.valueOf(start))
                .flatMap(value -> Stream.ofNullable(Ints.tryParse(value)))
                .filter(count -> count > 0)
                .toList();
    }

    /** Returns the initial value of a field and its samples, which include both ends of a range. */
    private static Stream<String> values(List<Parameter> parameters, String path, String start) {
        return Stream.concat(
                Stream.of(start),
                parameters.stream()
                        .filter(parameter -> parameter.path().equals(path))
                        .flatMap(parameter -> parameter.domain().samples().stream()));
    }
}
