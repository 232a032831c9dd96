package dev.lockstep.scenario.engine;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.DefaultDuration;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The problems that follow from scenarios alone, and that commands and the Java API report before the first run. */
@Internal
public final class EarlyWarnings {

    private static final List<Function<Scenario, Optional<String>>> KINDS =
            List.of(scenario -> new ClusterMemory(scenario).warning(), DefaultDuration::simulationWarning);

    private EarlyWarnings() {}

    /** Returns, of each kind of warning, that of the first scenario that has one. */
    public static List<String> of(List<Scenario> scenarios) {
        return KINDS.stream()
                .flatMap(kind -> scenarios.stream().map(kind).flatMap(Optional::stream).findFirst().stream())
                .toList();
    }
}
