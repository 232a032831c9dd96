package dev.lockstep.fault;

import dev.lockstep.protocol.Cluster;

/** Handles {@link Fault.Heal}, which ends other faults. */
final class HealHandler extends FaultHandler<Fault.Heal> {

    HealHandler() {
        super(Fault.Heal.class);
    }

    @Override
    Injection inject(Fault.Heal fault, ActiveFault window, FaultInjector injector) {
        return Injection.instant(injector.lifecycle().heal(window), "no fault that it ends was in effect");
    }

    @Override
    String text(Fault.Heal fault) {
        return "heal all" + FaultText.at(fault);
    }

    @Override
    public String began(Fault.Heal fault, Cluster cluster) {
        return "all faults end";
    }

    @Override
    public String ended(Fault.Heal fault, Cluster cluster) {
        return "all faults have ended";
    }
}
