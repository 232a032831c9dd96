package dev.lockstep.scenario;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.control.ControllerConfig.AdaptiveLoad;
import dev.lockstep.control.ControllerConfig.Custom;
import dev.lockstep.control.ControllerConfig.LeaderBalancing;
import dev.lockstep.control.ControllerConfig.Recorded;
import dev.lockstep.control.ControllerConfig.Tuning;
import dev.lockstep.control.TransferAction;
import dev.lockstep.data.DurationText;
import dev.lockstep.workload.WorkloadDriver;
import java.util.List;

/** Rejects controllers that could not act on a scenario. */
final class ControllerValidation {

    private ControllerValidation() {}

    static void check(Scenario scenario, Deployment<?> deployment) {
        List<ControllerConfig> controllers = scenario.controllers();
        if (controllers == null) {
            return;
        }
        for (int i = 0; i < controllers.size(); i++) {
            ControllerConfig config = controllers.get(i);
            try {
                requireOnlyOne(config, controllers.subList(0, i));
                check(config, scenario, deployment);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("controllers[" + i + "]." + e.getMessage(), e);
            }
        }
    }

    private static void requireOnlyOne(ControllerConfig config, List<ControllerConfig> earlier) {
        boolean isBuiltIn = !(config instanceof Custom || config instanceof Recorded);
        if (isBuiltIn && earlier.stream().anyMatch(config.getClass()::isInstance)) {
            throw new IllegalArgumentException(
                    config.name() + " must be listed once, because two would undo each other's changes");
        }
    }

    private static void check(ControllerConfig config, Scenario scenario, Deployment<?> deployment) {
        String field = config instanceof Custom ? "custom" : config.name();
        if (!(config instanceof Recorded) && config.every().compareTo(scenario.duration()) >= 0) {
            throw new IllegalArgumentException(field + ".every=" + DurationText.format(config.every())
                    + " must be shorter than the run, duration=" + DurationText.format(scenario.duration()));
        }
        switch (config) {
            case LeaderBalancing _ -> checkBalancing(scenario, deployment);
            case Tuning tuning -> checkTuning(tuning, scenario, deployment);
            case AdaptiveLoad _
            when (scenario.clients() == 0 || !WorkloadDriver.hasRate(scenario.workload())) ->
                throw new IllegalArgumentException("adaptiveLoad requires clients and an openLoop workload");
            case Custom custom -> {
                try {
                    custom.type().validate(custom.settings());
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException("custom." + e.getMessage(), e);
                }
            }
            case AdaptiveLoad _, Recorded _ -> {}
        }
    }

    private static void checkTuning(Tuning tuning, Scenario scenario, Deployment<?> deployment) {
        LiveOptions options = new LiveOptions(scenario, deployment);
        if (options.tunables().isEmpty()) {
            throw new IllegalArgumentException("tuning requires options that change without a restart, and protocol "
                    + scenario.protocol() + " has none; a protocol declares them with Tunable.live()");
        } else if (scenario.clients() == 0) {
            throw new IllegalArgumentException("tuning requires clients, whose operations it measures");
        }
        try {
            tuning.validate(options.tunables(), options::value, options::accepts);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("tuning." + e.getMessage(), e);
        }
    }

    private static void checkBalancing(Scenario scenario, Deployment<?> deployment) {
        if (scenario.machines() == null || scenario.groups() == 1) {
            throw new IllegalArgumentException(
                    "leaderBalancing requires machines and groups: otherwise no machine has more than one leader");
        }
        if (scenario.clients() == 0) {
            throw new IllegalArgumentException("leaderBalancing requires clients=" + scenario.groups()
                    + " or more, because a client of each group submits its transfers");
        }
        String reason = "";
        for (int target = 0; target < scenario.nodes() / scenario.groups(); target++) {
            try {
                deployment.validate(TransferAction.to(target, deployment.protocol()));
                return;
            } catch (IllegalArgumentException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
        throw new IllegalArgumentException("leaderBalancing requires leadership transfers: " + reason);
    }
}
