package dev.lockstep.scenario;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.data.DurationText;
import dev.lockstep.fault.CommonRoles;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultType;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.FlowControlled;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.replication.ReplicationProtocol;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.syntax.ExtraReads;
import dev.lockstep.scenario.syntax.FaultExpansion;
import dev.lockstep.scenario.syntax.FaultTransports;
import dev.lockstep.scenario.syntax.FaultTypeNames;
import dev.lockstep.scenario.syntax.ProtocolTypes;
import dev.lockstep.scenario.syntax.SetExpansion;
import dev.lockstep.scenario.syntax.TimeOverflow;
import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.LoadPeriods;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Preload;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.ScriptedOperation;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;

/** Validates the fields of a scenario against each other. Each check throws {@link IllegalArgumentException}. */
final class ScenarioValidation {

    private ScenarioValidation() {}

    static void check(Scenario scenario) {
        TimeOverflow.guard(scenario, () -> {
            checkFields(scenario);
            return scenario;
        });
    }

    private static void checkFields(Scenario scenario) {
        Cluster cluster = scenario.cluster();
        // loads the model and reads what it declares
        scenario.network().worstOfModel();
        try {
            // the constructor resolves the regions that the topology names
            new ModeledNetwork(scenario.network(), cluster, 0);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("network.topology.regions: " + e.getMessage(), e);
        }
        ReplicaNics.validate(scenario);
        ReplicaSettings.allDeployments(scenario).stream()
                .map(Deployment::options)
                .distinct()
                .forEach(options -> ExtraReads.validate(Protocols.named(scenario.protocol()), options));
        Deployment<?> deployment = scenario.deployment();
        List<String> targets = CommonRoles.targets(deployment.roles(), cluster.kinds());
        SetExpansion.validate(scenario, scenario.faults(), targets, new Behaviours(deployment.behaviours()));
        scenario.faults().requireGroups(scenario.groups());
        FaultTypeNames.require(scenario.protocol(), scenario.faults().faults());
        FaultExpansion.requireBefore(scenario.faults().faults(), scenario.duration());
        FaultTransports.require(scenario, scenario.faults().faults());
        checkHealthIsKnown(scenario, deployment);
        checkRoundsAreVisible(scenario, deployment);
        checkRandomFaults(scenario, deployment);
        if (scenario.faultModel() != null) {
            new AllowedFaults(scenario).validate();
        }
        if (scenario.pauses() != null) {
            scenario.pauses().requireWithinLimit(Math.min(scenario.nodes(), cluster.machines()), scenario.duration());
        }
        if (scenario.churn() != null) {
            scenario.churn().validate(scenario);
        }
        LiveOptions.validate(scenario);
        ReplicaSettings.memoryLimits(scenario);
        checkSynchrony(scenario, deployment);
        checkLiveness(scenario);
        checkWorkloadTimes(scenario);
        checkWindow(scenario);
        checkFlowControl(scenario);
        checkGroups(scenario);
        MachineValidation.check(scenario);
        checkPreload(scenario, deployment);
        checkAdministration(scenario, deployment);
        checkRandomAdministration(scenario);
        ControllerValidation.check(scenario, deployment);
    }

    /** Rejects the limits of a fault model that do not say to which nodes they apply. */
    static void requireNamedNodes(JsonNode faultModel) {
        JsonNode maxDown = faultModel.path("maxDown");
        if (maxDown.isNumber()) {
            throw new IllegalArgumentException("faultModel.maxDown=" + maxDown
                    + " must name a kind of node, or all replicas: maxDown: {replicas: " + maxDown + "}");
        }
        JsonNode inMemory = faultModel.path("inMemory");
        if (inMemory.isBoolean()) {
            throw new IllegalArgumentException("faultModel.inMemory=" + inMemory
                    + " must list kinds of node, or all replicas: inMemory: [replicas]");
        }
    }

    private static void checkHealthIsKnown(Scenario scenario, Deployment<?> deployment) {
        if (scenario.faults().faults().stream().anyMatch(fault -> FaultType.of(fault) == FaultType.ROLLING_RESTART)
                && !deployment.usesBuiltInStore()
                && !(Protocols.named(scenario.protocol()) instanceof ReplicationProtocol)
                && !ProtocolTypes.of(scenario.protocol())
                        .declares(TriggerPoint.EMIT, ReplicaEvent.Applied.class.getSimpleName())) {
            throw new IllegalArgumentException(
                    "rollingRestart.healthTimeout must not be set with protocol=" + scenario.protocol()
                            + ": its replicas do not emit ReplicaEvent.Applied, so it is unknown when one has caught up; use gap instead");
        }
    }

    private static void checkRoundsAreVisible(Scenario scenario, Deployment<?> deployment) {
        if (deployment.capabilities().hasOpaqueMessages()
                && scenario.faults().flattened().anyMatch(fault -> FaultType.of(fault) == FaultType.ROUND_PARTITIONS)) {
            throw new IllegalArgumentException(
                    "faults must not contain roundPartitions with protocol=" + scenario.protocol()
                            + ": its messages are segments of sockets, which show no round; use partition instead");
        }
    }

    private static void checkFlowControl(Scenario scenario) {
        Boolean isEnabled = scenario.flowControl();
        if (isEnabled == null) {
            return;
        }
        if (!(Protocols.named(scenario.protocol()) instanceof FlowControlled protocol
                && protocol.hasFlowControl(scenario.options()))) {
            throw new IllegalArgumentException("flowControl=" + isEnabled + " must not be set with protocol="
                    + scenario.protocol() + " and these options: it applies only to built-in clients that retry");
        }
    }

    private static void checkPreload(Scenario scenario, Deployment<?> deployment) {
        Preload preload = scenario.preload();
        if (preload != null
                && !preload.initialRecords().isEmpty()
                && !deployment.protocol().supportsPreload()) {
            throw new IllegalArgumentException("preload must not be set with protocol=" + scenario.protocol()
                    + ", which does not support preloading");
        }
    }

    private static void checkGroups(Scenario scenario) {
        if (scenario.groups() == 1) {
            return;
        }
        if (scenario.routesByKey()) {
            KeyOwnership.requireScriptsWithinGroups(scenario.workload(), scenario.groups());
        } else if (scenario.clients() > 0) {
            scenario.workload().requireGroups(scenario.groups());
        }
    }

    private static void checkAdministration(Scenario scenario, Deployment<?> deployment) {
        List<ScheduledAction> administration = scenario.administration();
        boolean isAdministered = !administration.isEmpty() || scenario.randomAdministration() != null;
        if (isAdministered && scenario.clients() == 0) {
            throw new IllegalArgumentException(
                    "clients=0 must be at least 1, because a client submits the administrative actions");
        }
        Class<?> known = Protocols.named(scenario.protocol()).actions();
        for (int i = 0; i < administration.size(); i++) {
            ScheduledAction scheduled = administration.get(i);
            if (known == null || !known.isInstance(scheduled.action())) {
                throw new IllegalArgumentException("administration[" + i + "].action=" + scheduled.action()
                        + " must be an action of protocol " + scenario.protocol());
            }
            if (scheduled.at().compareTo(scenario.duration()) >= 0) {
                throw new IllegalArgumentException("administration[" + i + "].at="
                        + DurationText.format(scheduled.at()) + " must be before the end of the run, duration="
                        + DurationText.format(scenario.duration()));
            }
            if (scheduled.group() >= scenario.groups()) {
                throw new IllegalArgumentException("administration[" + i + "].group=" + scheduled.group()
                        + " must be below groups=" + scenario.groups());
            }
            checkAction(deployment, scheduled.action(), "administration[" + i + "].action");
        }
    }

    private static void checkAction(Deployment<?> deployment, AdministrativeAction action, String path) {
        try {
            deployment.validate(action);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(path + ": " + e.getMessage(), e);
        }
    }

    private static void checkRandomAdministration(Scenario scenario) {
        RandomAdministration random = scenario.randomAdministration();
        if (random == null) {
            return;
        }
        if (Protocols.named(scenario.protocol()).actions() == null) {
            throw new IllegalArgumentException(
                    "randomAdministration must be null: protocol " + scenario.protocol() + " has no actions");
        }
        if (random.until().compareTo(scenario.duration()) >= 0) {
            throw new IllegalArgumentException("randomAdministration.until=" + DurationText.format(random.until())
                    + " must be before the end of the run, duration=" + DurationText.format(scenario.duration()));
        }
    }

    private static void checkSynchrony(Scenario scenario, Deployment<?> deployment) {
        Duration hop = scenario.checks().synchronousHop();
        if (hop != null) {
            deployment.convergence(new Synchrony(Duration.ZERO, hop));
        }
    }

    private static void checkLiveness(Scenario scenario) {
        Liveness liveness = scenario.checks().liveness();
        if (liveness != null && scenario.clients() == 0) {
            throw new IllegalArgumentException(
                    "clients=0 must be at least 1 with checks.liveness, which requires progress for each client");
        }
    }

    private static void checkRandomFaults(Scenario scenario, Deployment<?> deployment) {
        FaultIntensity intensity = scenario.randomFaults();
        if (intensity != null && intensity.healAt().compareTo(scenario.duration()) >= 0) {
            throw new IllegalArgumentException("randomFaults.healAt=" + DurationText.format(intensity.healAt())
                    + " must be before the end of the run," + " duration=" + DurationText.format(scenario.duration()));
        }
        if (intensity != null) {
            try {
                intensity.byzantine().replicas(deployment.survivedByzantine());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("randomFaults." + e.getMessage(), e);
            }
        }
    }

    private static void checkDirectReads(Scenario scenario, Workload workload) {
        if (workload instanceof Phases all) {
            all.phases().forEach(phase -> checkDirectReads(scenario, phase));
        } else if (workload instanceof Script script) {
            script.operations().stream()
                    .map(ScriptedOperation::server)
                    .filter(Objects::nonNull)
                    .max(Integer::compare)
                    .ifPresent(server -> {
                        if (!scenario.deployment().capabilities().readsFromOneServer()) {
                            throw new IllegalArgumentException(
                                    "workload.script: server=" + server + " must not be set with protocol="
                                            + scenario.protocol() + ", whose clients choose their replica");
                        }
                        int servers = GroupIds.of(scenario.groups(), scenario.cluster())
                                .one()
                                .servers();
                        if (server >= servers) {
                            throw new IllegalArgumentException("workload.script: server=" + server + " must be below "
                                    + servers + ", the number of servers: the first is 0");
                        }
                    });
        }
    }

    private static void checkWorkloadTimes(Scenario scenario) {
        scenario.workload().requireClients(scenario.clients());
        checkDirectReads(scenario, scenario.workload());
        Duration start = scenario.workload().start();
        if (scenario.clients() > 0 && start.compareTo(scenario.duration()) >= 0) {
            throw new IllegalArgumentException("workload.start=" + DurationText.format(start)
                    + " must be before the end of the run, duration=" + DurationText.format(scenario.duration()));
        }
        if (scenario.clients() > 0) {
            scenario.workload().requireWithin(scenario.duration());
        }
    }

    private static void checkWindow(Scenario scenario) {
        MeasurementWindow window = scenario.window();
        if (window == null) {
            return;
        } else if (scenario.clients() == 0) {
            throw new IllegalArgumentException("window must not be set with clients=0, because it measures their load");
        }
        Duration from = window.from();
        Duration until = window.until();
        if (until != null && until.compareTo(scenario.duration()) > 0) {
            throw new IllegalArgumentException("duration=" + DurationText.format(scenario.duration())
                    + " must be at least window.until=" + DurationText.format(until));
        }
        if (window.periods(scenario.workload(), Duration.ZERO, scenario.duration())
                .isEmpty()) {
            LoadPeriods load = LoadPeriods.of(scenario.workload(), Duration.ZERO, scenario.duration());
            throw new IllegalArgumentException((from == null ? "" : "window.from=" + DurationText.format(from) + " ")
                    + (until == null ? "" : "window.until=" + DurationText.format(until) + " ")
                    + "must include time under load, which begins at "
                    + DurationText.format(Duration.ofNanos(load.startNanos())) + " and ends at "
                    + DurationText.format(Duration.ofNanos(load.endNanos())));
        }
    }
}
