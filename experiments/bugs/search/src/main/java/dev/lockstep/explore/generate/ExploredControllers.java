package dev.lockstep.explore.generate;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.control.ControllerConfig.AdaptiveLoad;
import dev.lockstep.control.ControllerConfig.Custom;
import dev.lockstep.control.ControllerConfig.LeaderBalancing;
import dev.lockstep.control.ControllerConfig.Recorded;
import dev.lockstep.control.ControllerConfig.Tuning;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.WorkloadDriver;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Fits the user's controllers and a generated run to each other. */
final class ExploredControllers {

    /** The number of windows in the fault-injection phase, for a controller whose own window does not fit. */
    private static final int WINDOWS = 4;

    /** Generated loads use up to half of the capacity. The liveness checks assume that there is no overload. */
    private static final double MAX_LOAD_FACTOR = 1.5;

    private ExploredControllers() {}

    /** Returns the scenario's controllers, changed so that each acts before the faults heal; null if it has none. */
    static @Nullable List<ControllerConfig> fitted(Scenario base, Duration healAt) {
        return base.controllers() == null
                ? null
                : controllers(base).map(config -> fitted(config, healAt)).toList();
    }

    private static ControllerConfig fitted(ControllerConfig config, Duration healAt) {
        Duration every = config.every().compareTo(healAt) < 0
                ? config.every()
                : Duration.ofMillis(Math.max(1, healAt.toMillis() / WINDOWS));
        return switch (config) {
            case Tuning tuning -> tuning.withEvery(every);
            case LeaderBalancing balancing ->
                new LeaderBalancing(every, balancing.by(), balancing.tolerance(), balancing.maxTransfers());
            case AdaptiveLoad load ->
                new AdaptiveLoad(every, load.successRatio(), load.step(), Math.min(load.maxFactor(), MAX_LOAD_FACTOR));
            case Custom custom -> new Custom(every, custom.type(), custom.settings());
            case Recorded _ -> config;
        };
    }

    /** Returns whether a controller may scale the load, which is an error without an open loop. */
    static boolean needOpenLoop(Scenario base) {
        return WorkloadDriver.hasRate(base.workload())
                && controllers(base).anyMatch(config -> config instanceof AdaptiveLoad || isArbitrary(config));
    }

    private static boolean isArbitrary(ControllerConfig config) {
        return config instanceof Custom || config instanceof Recorded;
    }

    private static Stream<ControllerConfig> controllers(Scenario scenario) {
        return Stream.ofNullable(scenario.controllers()).flatMap(List::stream);
    }
}
