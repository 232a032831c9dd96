package dev.lockstep.scenario;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.scenario.engine.SimulatedRun;
import dev.lockstep.scenario.progress.ConsoleProgress;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Runs scenarios in virtual time. A long run uses {@linkplain Run#threads several threads}, which does not change its
 * result.
 */
public final class Runner {

    private Runner() {}

    /**
     * Runs a scenario to its end or to the first violation. A violation is reported in the result, not thrown. After ten
     * seconds, the run reports its progress on standard error; {@link #prepare} gives one that does not.
     *
     * @param seed determines all randomness in the run
     * @throws RunFailedException if a model or the kernel threw an exception
     */
    public static RunResult run(Scenario scenario, long seed) {
        ConsoleProgress progress =
                new ConsoleProgress("run " + scenario.name(), ConsoleProgress.Unit.VIRTUAL_TIME, System.err, false);
        return prepare(scenario, seed).execute(progress.simulating(List.of(scenario), 1));
    }

    /**
     * Builds a run without executing it. Use this to follow its progress, limit its threads or inspect it afterwards.
     */
    public static Run prepare(Scenario scenario, long seed) {
        return prepare(scenario, seed, List.of());
    }

    /**
     * Returns whether runs of a scenario are reproducible only on the same JDK. It boots the first replica to find out.
     */
    @Internal
    public static boolean dependsOnJdk(Scenario scenario) {
        SimulatedRun run = new SimulatedRun(scenario.resolve(0), List.of(), Duration.ZERO);
        try (Simulation simulation = run.simulation()) {
            while (simulation.node(0) == null && simulation.nowNanos() == 0 && run.watched(simulation::step)) {
                // actions at time zero may precede the boot
            }
        } catch (InvariantViolation reportedByTheRunsThemselves) {
            // a node declares the dependency before it runs a library
        }
        return run.dependsOnJdk();
    }

    /** Returns whether the nodes of a scenario have simulated threads; false if the first replica cannot boot. */
    @Internal
    public static boolean hasThreads(Scenario scenario) {
        try {
            return dependsOnJdk(scenario);
        } catch (RuntimeException reportedByTheRunsThemselves) {
            return false;
        }
    }

    /**
     * Returns whether a node of a scenario creates a socket in the first seconds of a run. A protocol without threads
     * runs only until its first replica has booted.
     */
    @Internal
    public static boolean usesSockets(Scenario scenario) {
        try {
            return dependsOnJdk(scenario)
                    && opensSocket(new SimulatedRun(scenario.resolve(0), List.of(), Duration.ZERO));
        } catch (RuntimeException reportedByTheRunsThemselves) {
            return false;
        }
    }

    private static boolean opensSocket(SimulatedRun run) {
        long endNanos = Duration.ofSeconds(5).toNanos();
        try (Simulation simulation = run.simulation()) {
            boolean isRunning = true;
            while (isRunning && !simulation.hooks().usesSockets()) {
                isRunning = simulation.nowNanos() < endNanos && run.watched(simulation::step);
            }
            return simulation.hooks().usesSockets();
        }
    }

    /**
     * Builds a run whose events are also delivered to the given observers, in order and as they happen. A run with such
     * observers executes on one thread.
     */
    public static Run prepare(Scenario scenario, long seed, List<Observer> observers) {
        return new Run(new SimulatedRun(scenario.resolve(seed), observers, Duration.ZERO));
    }

    /**
     * Builds a run whose nodes are wrapped, for example to withhold certain messages from them. The run executes on one
     * thread.
     *
     * @param decorator receives each node when it is created, and returns the node to use instead
     */
    public static Run prepare(Scenario scenario, long seed, List<Observer> observers, UnaryOperator<Node> decorator) {
        return new Run(new SimulatedRun(scenario.resolve(seed), observers, decorator));
    }
}
