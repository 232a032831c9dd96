package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.SimulationBuilder;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.protocol.Roles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** One run: a simulation with everything that the scenario says wired into it. It can be executed once. */
public final class Run {

    /** Checkpoints of a long run stay in the thousands, and a divergence is narrowed down to a fraction of a second. */
    private static final long CHECKPOINT_EVERY = 1 << 16;

    /** So often is told how far a run has come. */
    private static final int SLICES = 200;

    private final Assembly assembly;
    private final RunChecks checks;
    private final Simulation simulation;
    private final Duration callbackBudget = CallbackWatch.budget();

    /**
     * A run.
     *
     * @param observers who is told of all events, beside the run's own
     * @param measureFrom operations that were invoked before this time are not measured
     */
    Run(Scenario scenario, long seed, List<Observer> observers, Duration measureFrom) {
        this(scenario, seed, observers, measureFrom, node -> node);
    }

    /**
     * A run with something around its nodes.
     *
     * @param around is given each node when it is built, and returns what takes its place
     */
    Run(Scenario scenario, long seed, List<Observer> observers, Duration measureFrom, UnaryOperator<Node> around) {
        this(new Assembly(scenario, seed, measureFrom), observers, around, (node, factory) -> factory);
    }

    /**
     * A run of these parts.
     *
     * @param innermost as in {@link Assembly#addNodes(boolean, BiFunction, Assembly.ReplicaAdder, java.util.function.Consumer)}
     */
    Run(
            Assembly assembly,
            List<Observer> observers,
            UnaryOperator<Node> around,
            BiFunction<Integer, NodeFactory, NodeFactory> innermost) {
        this.assembly = assembly;
        this.checks = new RunChecks(assembly, false);
        this.simulation = simulation(observers);
        assembly.addNodes(
                !assembly.isStepped(),
                innermost,
                (factory, costs, disk) -> simulation.addNode(with(factory, around), costs, disk),
                factory -> simulation.addNode(with(factory, around)));
        checks.monitor().ifPresent(monitor -> monitor.watch(simulation));
        assembly.installOn(simulation);
        if (assembly.cores() != null) {
            simulation.shareCores(assembly.cores());
        }
    }

    private static NodeFactory with(NodeFactory factory, UnaryOperator<Node> around) {
        return context -> around.apply(factory.create(context));
    }

    /** The simulation, at the beginning of the run. */
    public Simulation simulation() {
        return simulation;
    }

    /**
     * The faults of this run: those of the scenario and those drawn from the seed, with the ids of nodes in place of roles
     * for those that have begun.
     */
    public FaultPlan resolvedFaults() {
        return assembly.resolvedFaults();
    }

    /** The administrative actions of this run: those of the scenario and those drawn from the seed. */
    public List<ScheduledAction> administration() {
        return assembly.administration();
    }

    /**
     * The time from which on nothing is held up by a fault of this run: all are over, and in-order links, which settle later,
     * have repeated what was lost. Empty if a fault never ends; Byzantine nodes go on, as far as the protocol survives them.
     */
    public Optional<Duration> healedAt() {
        return assembly.healed();
    }

    /** The scenario. */
    public Scenario scenario() {
        return assembly.scenario();
    }

    /** Who plays which role at the moment. */
    public Roles roles() {
        return assembly.roles();
    }

    /** Who took which role so far, and when. */
    @Internal
    public RoleTimeline roleTimeline() {
        return assembly.roleTimeline();
    }

    /** The seed. */
    public long seed() {
        return assembly.seed();
    }

    /** The fingerprint at regular points of the run so far. */
    public List<CheckpointText> checkpoints() {
        return simulation.checkpoints().stream().map(CheckpointText::of).toList();
    }

    /**
     * Runs to the end, or to the first violation.
     *
     * @throws RunFailedException if a model or the kernel failed with an exception of its own. What a node or a check throws
     *     is a violation
     * @throws LinkageError if the protocol was compiled for other versions of its libraries than those that are there
     */
    public RunResult execute(ProgressListener progress) {
        return executeBy(() -> advance(progress));
    }

    /** Runs {@code rest}, which ends the simulation, and collects the result. */
    RunResult executeBy(Supplier<StopReason> rest) {
        StopWatch watch = StopWatch.start();
        Ending ending = end(rest);
        return new ResultCollector(assembly, simulation.traffic(), simulation.nowNanos())
                .virtual(
                        simulation,
                        ending.stopped,
                        ending.ledger,
                        checks.checkedSafety(ending.ledger),
                        ending.measured.figures(),
                        watch);
    }

    /**
     * Runs as {@link #execute} does, for searches that ask for no more than what was broken: most of the time of a short run
     * goes into its result.
     *
     * @throws RunFailedException as {@link #execute} does
     */
    @Internal
    public Optional<Violation> findViolation(ProgressListener progress) {
        return check(progress).violation();
    }

    /** The outcome of a run without its metrics. */
    @Internal
    public record Checked(List<CheckResult> checks, Optional<Violation> violation) {}

    /** Runs as {@link #findViolation} does, and also returns the outcome of each check. */
    @Internal
    public Checked check(ProgressListener progress) {
        CheckLedger ledger = end(() -> advance(progress)).ledger;
        return new Checked(
                ledger.checks(), Violation.listOf(ledger.violation()).stream().findFirst());
    }

    /** The fingerprint of the run so far, 16 hexadecimal digits. */
    @Internal
    public String fingerprint() {
        return Fingerprints.text(simulation.fingerprint());
    }

    /** How the run ended, and what the protocol's measures say. */
    private record Ending(String stopped, CheckLedger ledger, MeasuredFigures measured) {}

    private Ending end(Supplier<StopReason> rest) {
        String stopped = "VIOLATION";
        CheckLedger ledger;
        try {
            String reason = watched(rest).name();
            ledger = checks.completed(simulation.checkActivity(), this::atEnd);
            stopped = ledger.violation() == null ? reason : stopped;
        } catch (InvariantViolation e) {
            if (e.getCause() instanceof LinkageError misfit && FailedCode.isMisfit(misfit)) {
                // classes that do not fit together say nothing about the protocol
                throw misfit;
            }
            ledger = checks.cutShort(simulation.checkActivity(), e);
        } catch (RuntimeException e) {
            throw new RunFailedException(scenario().name(), seed(), simulation.nowNanos(), simulation.events(), e);
        }
        MeasuredFigures measured = MeasuredFigures.of(assembly.measures(), simulation.nowNanos());
        if (measured.failure() != null && ledger.violation() == null) {
            ledger = ledger.failing(atEnd(measured.failure()));
            stopped = "VIOLATION";
        }
        return new Ending(stopped, ledger, measured);
    }

    private InvariantViolation atEnd(InvariantViolation violation) {
        return violation.at(seed(), simulation.nowNanos(), simulation.events(), -1);
    }

    /** Dispatches events, and notices what becomes of threads: of this one, and of those that nodes start. */
    <T> T watched(Supplier<T> dispatching) {
        CallbackWatch watch = CallbackWatch.begin(simulation, callbackBudget, this::lose);
        StartedThreads threads = StartedThreads.notice();
        try {
            T result = dispatching.get();
            threads.undecided().ifPresent(checks::undecided);
            return result;
        } catch (Error e) {
            InvariantViolation violation = watch.violation();
            if (violation == null) {
                throw e;
            }
            throw atEnd(violation);
        } finally {
            threads.close();
            watch.close();
        }
    }

    /** A callback never ends, and Java cannot end it: tells whoever looks after the threads of this process. */
    private void lose(InvariantViolation violation) {
        CheckLedger ledger = checks.cutShort(
                simulation.checkActivity(),
                violation.at(seed(), simulation.nowNanos(), simulation.events(), simulation.runningNode()));
        RunResult result = new ResultCollector(assembly, simulation.traffic(), simulation.nowNanos())
                .virtual(
                        simulation,
                        "VIOLATION",
                        ledger,
                        checks.checkedSafety(ledger),
                        new TreeMap<>(),
                        StopWatch.start());
        Thread thread = Thread.currentThread();
        Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        LostRunException lost = new LostRunException(this, result);
        if (handler == null) {
            thread.getThreadGroup().uncaughtException(thread, lost);
        } else {
            handler.uncaughtException(thread, lost);
        }
    }

    private StopReason advance(ProgressListener progress) {
        long endNanos = scenario().duration().toNanos();
        for (int slice = 1; slice <= SLICES; slice++) {
            // the same slices whether or not anybody listens, so that listening changes nothing
            simulation.runUntil(slice == SLICES ? endNanos : endNanos / SLICES * slice);
            progress.reached(simulation.nowNanos(), endNanos, simulation.events());
        }
        StopReason reason = simulation.run();
        requireWithinEventLimit();
        return reason;
    }

    void requireWithinEventLimit() {
        if (simulation.stopReason() == StopReason.EVENT_LIMIT) {
            throw atEnd(new InvariantViolation(
                            "event-limit",
                            "the run was stopped after eventLimit=" + scenario().eventLimit() + " events")
                    .rule("limit-reached"));
        }
    }

    private Simulation simulation(List<Observer> observers) {
        Scenario scenario = assembly.scenario();
        SimulationBuilder builder = Simulation.builder()
                .seed(assembly.seed())
                .network(assembly.network())
                .eventLimit(scenario.eventLimit())
                .shuffleTies(scenario.shuffleTies())
                .checkpointEvery(CHECKPOINT_EVERY)
                .nodeFailures(scenario.checks().meaningOfNodeFailures());
        if (!assembly.isStepped()) {
            builder.timeLimit(scenario.duration());
        }
        Duration restart = scenario.checks().restartFailedAfter();
        if (restart != null) {
            builder.restartFailedAfter(restart);
        }
        assembly.observers(builder::observer, builder::observerUnderTest);
        observers.forEach(builder::observer);
        checks.monitor().ifPresent(builder::observer);
        checks.active().forEach(builder::invariant);
        return builder.build();
    }
}
