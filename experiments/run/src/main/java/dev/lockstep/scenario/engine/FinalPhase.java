package dev.lockstep.scenario.engine;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.ExternalSystem.Faults;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.scenario.liveness.HealingTimes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/** Notifies the clients of an {@link ExternalSystem} when the scenario's duration has elapsed. */
record FinalPhase(GroupIds ids, Faults faults, boolean isLinearizable, Duration length) implements HostAction {

    /** Schedules the notification, if the run has a final phase. */
    static void schedule(RunComponents components, Host host) {
        if (!components.isStepped() && !components.deployment().finalPhase().isZero()) {
            host.schedule(components.scenario().duration().toNanos(), of(components.scenario(), components.healing()));
        }
    }

    /** Returns the notification at the end of a scenario's duration. */
    static FinalPhase of(Scenario scenario, HealingTimes healing) {
        return new FinalPhase(
                GroupIds.of(scenario.groups(), scenario.cluster()),
                faultsOf(scenario, healing),
                scenario.checksLinearizability(),
                healing.plan().deployment().finalPhase());
    }

    private static Faults faultsOf(Scenario scenario, HealingTimes healing) {
        Duration healed = healing.healed().orElse(null);
        if (healed == null || healed.compareTo(scenario.duration()) > 0) {
            return healsExceptForTriggers(scenario, healing) ? Faults.ARMED : Faults.ACTIVE;
        }
        Environment environment = new Environment(scenario);
        boolean isLossless =
                environment.synchronousHop().filter(environment.hop()::equals).isPresent();
        if (!isLossless) {
            return Faults.HEALED;
        } else if (healing.plan().faults().faults().isEmpty()) {
            return Faults.NONE;
        }
        Duration recovery = Collections.max(ProtocolTimeouts.of(healing.plan().deployment()))
                .multipliedBy(ExternalSystem.TIMEOUTS_TO_RECOVER);
        return healed.plus(recovery).compareTo(scenario.duration()) <= 0 ? Faults.SETTLED : Faults.HEALED;
    }

    private static boolean healsExceptForTriggers(Scenario scenario, HealingTimes healing) {
        List<Fault> faults = new ArrayList<>(healing.plan().faults().faults());
        return faults.removeIf(fault -> FaultType.of(fault).injectsFaults())
                && healing.healed(new FaultPlan(faults))
                        .filter(healed -> healed.compareTo(scenario.duration()) <= 0)
                        .isPresent();
    }

    @Override
    public void run(Host host) {
        for (int index = 0; index < ids.groups() && ids.one().clients() > 0; index++) {
            int group = index;
            List<Integer> nodes = IntStream.range(0, ids.one().size())
                    .mapToObj(node -> ids.inRun(group, node))
                    .toList();
            host.publish(
                    nodes.get(ids.one().replicas()),
                    new ExternalSystem.FinalPhaseDue(
                            faults, isLinearizable, host.nowNanos() + length.toNanos(), nodes));
        }
        for (int client = ids.all().replicas(); client < ids.all().size(); client++) {
            host.input(client, new ExternalSystem.LoadEnded(faults));
        }
    }

    @Override
    public String describe() {
        return "the load ends";
    }
}
