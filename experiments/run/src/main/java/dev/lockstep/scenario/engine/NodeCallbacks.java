package dev.lockstep.scenario.engine;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.SimulationHooks;
import dev.lockstep.protocol.Cluster;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The callbacks of a simulation's nodes and deferred observers, as the watchdog sees them. */
record NodeCallbacks(Simulation simulation, Cluster cluster) implements CallbackWatchdog.Callbacks {

    @Override
    public SimulationHooks.@Nullable Running runningOn(Thread thread) {
        return simulation.hooks().runningOn(thread);
    }

    @Override
    public String callerClass(SimulationHooks.Running call) {
        return call.node() < 0 ? SimulationHooks.DELIVERY_CLASS : SimulationHooks.CALLBACK_CLASS;
    }

    @Override
    public InvariantViolation abort(SimulationHooks.Running call, String caller, List<StackTraceElement> frames) {
        String activity = switch (caller) {
            case "handleMessage" -> "receiving a message";
            case "handleTimer" -> "handling a timer";
            default -> "starting";
        };
        InvariantViolation violation = call.node() < 0
                ? ofBusyObserver(frames)
                : FailedCode.ofBusyNode(call.node(), cluster.nameOf(call.node()), activity, frames);
        simulation.hooks().abort(violation);
        return violation;
    }

    /** This is reported only if the observer cannot be stopped. Otherwise the run is repeated on one thread. */
    private static InvariantViolation ofBusyObserver(List<StackTraceElement> frames) {
        return new InvariantViolation(
                FailedCode.OBSERVER,
                "a check or metric " + FailedCode.describeHang(frames)
                        + "; it was called late, so only a run with --parallel 1 finds the exact event");
    }
}
