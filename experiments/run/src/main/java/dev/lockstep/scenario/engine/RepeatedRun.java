package dev.lockstep.scenario.engine;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.linearizability.StreamedLinearizability;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Repeats the beginning of a run in a separate simulation, without the caller's observers. */
record RepeatedRun(Supplier<Scenario> scenario, long seed) implements StreamedLinearizability.Repetition {

    private static final int POLL_EVENTS = 4_096;

    @Override
    public void run(Observer observer, BooleanSupplier isDone, Runnable poll) {
        WiredSimulation wired = WiredSimulation.of(scenario.get().resolve(seed), Duration.ZERO, List.of(observer));
        try (Simulation simulation = wired.simulation()) {
            // step one event at a time: the next callback may never return, and this simulation has no watchdog
            for (long events = 1; !isDone.getAsBoolean() && step(simulation); events++) {
                if (events % POLL_EVENTS == 0) {
                    poll.run();
                }
            }
        }
    }

    private static boolean step(Simulation simulation) {
        try {
            return simulation.step();
        } catch (InvariantViolation reportedByTheRunItself) {
            return false;
        }
    }
}
