package dev.lockstep.fault;

/** The handler of the one fault that acts on other faults. */
final class HealHandler extends FaultHandler<Fault.Heal> {

    HealHandler() {
        super(Fault.Heal.class);
    }

    @Override
    Injection inject(Fault.Heal fault, ActiveFault window, FaultInjector injector) {
        return Injection.instant(injector.heal(window), "no fault that it ends was in effect");
    }

    @Override
    String text(Fault.Heal fault) {
        return "heal all" + FaultText.at(fault);
    }

    @Override
    public String began(Fault.Heal fault) {
        return "all faults end";
    }

    @Override
    public String ended(Fault.Heal fault) {
        return "all faults have ended";
    }
}
