package dev.lockstep.scenario.engine;

import dev.lockstep.control.Decision;
import dev.lockstep.control.TransferAction;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Host;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.workload.WorkloadDriver;
import java.util.ArrayList;
import java.util.List;

/** Turns a controller's decision into changes of a run. An invalid decision changes nothing. */
final class DecisionEffects {

    /** Arrivals are scheduled one ahead, so a lower rate would take too long to undo. */
    private static final double MIN_LOAD_FACTOR = 0.001;

    private static final double MAX_LOAD_FACTOR = 1e6;

    private final RunComponents components;
    private final Deployment<?> deployment;
    private final GroupIds ids;
    private final Host host;

    DecisionEffects(RunComponents components, Host host) {
        this.components = components;
        this.deployment = components.deployment();
        this.ids = GroupIds.of(components.scenario().groups(), components.cluster());
        this.host = host;
    }

    /**
     * Validates a decision, and returns the task that applies it.
     *
     * @throws IllegalArgumentException if a change is invalid or impossible
     */
    Runnable prepare(Decision decision) {
        List<Runnable> changes = new ArrayList<>();
        decision.leaders().forEach(replica -> changes.add(transfer(replica)));
        decision.actions().forEach(action -> changes.add(request(action.group(), parse(action))));
        Double factor = decision.loadFactor();
        if (factor != null) {
            changes.add(loadChange(factor));
        }
        // last, because valid options are retained at once
        if (!decision.options().isEmpty()) {
            changes.add(0, components.liveOptions().prepare(host, decision.options()));
        }
        return () -> changes.forEach(Runnable::run);
    }

    private Runnable transfer(int replica) {
        if (!ids.all().isReplica(replica)) {
            throw new IllegalArgumentException(
                    "replica=" + replica + " must be from 0 to " + (ids.all().replicas() - 1));
        }
        return request(ids.groupOf(replica), TransferAction.to(ids.within(replica), deployment.protocol()));
    }

    private AdministrativeAction parse(Decision.Action action) {
        Class<? extends AdministrativeAction> family = deployment.protocol().actions();
        if (family == null) {
            throw new IllegalArgumentException("action=" + action.action() + " must be omitted: protocol "
                    + deployment.protocol().name() + " has no actions");
        }
        return LockstepMapper.json().bind(action.action(), family);
    }

    private Runnable request(int group, AdministrativeAction action) {
        if (group < 0 || group >= ids.groups()) {
            throw new IllegalArgumentException("group=" + group + " must be from 0 to " + (ids.groups() - 1));
        }
        if (ids.all().clients() == 0) {
            throw new IllegalArgumentException(
                    "clients=0 must be at least 1, because a client submits the administrative actions");
        }
        deployment.validate(action);
        return () -> components.administrator().request(group, action).run(host);
    }

    private Runnable loadChange(double factor) {
        if (!(factor >= MIN_LOAD_FACTOR && factor <= MAX_LOAD_FACTOR)) {
            throw new IllegalArgumentException("loadFactor=" + factor + " must be between 0.001 and 1,000,000");
        }
        if (ids.all().clients() == 0
                || !WorkloadDriver.hasRate(components.scenario().workload())) {
            throw new IllegalArgumentException("loadFactor requires clients and an openLoop workload");
        }
        return () -> components.workload().setLoadFactor(factor);
    }
}
