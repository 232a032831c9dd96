package dev.lockstep.scenario;

import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.Observer;
import dev.lockstep.host.TriggerListener;
import dev.lockstep.kernel.RunAhead;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.measure.StreamedLinearizability;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Roles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** One run: a simulation with everything that the scenario says wired into it. It can be executed once. */
public final class Run {

    private final RunDriver driver;
    private final Duration callbackBudget = CallbackWatch.budget();

    /**
     * A run.
     *
     * @param observers receive all events, in addition to the run's own observers
     * @param measureFrom operations that were invoked before this time are not measured
     */
    Run(Scenario scenario, long seed, List<Observer> observers, Duration measureFrom) {
        this(() -> Wiring.of(
                new Assembly(scenario, seed, measureFrom), observers, node -> node, (node, factory) -> factory));
        if (!observers.isEmpty()) {
            driver.stayInOrder("its events are recorded or observed");
        }
    }

    /** A run that can be repeated, each time with new parts from this supplier. */
    Run(Supplier<Wiring> wirings) {
        driver = new RunDriver(wirings);
    }

    /** A run of parts that the caller has connected. */
    Run(Wiring wiring) {
        this(() -> wiring);
        driver.stayInOrder("its nodes are wrapped");
        endRepeatability();
    }

    /**
     * Limits the threads that {@link #execute} uses. The result does not depend on their number. The default is the number of
     * cores, or 1 in a sweep or search, which already runs one simulation per core.
     *
     * @return this run
     */
    public Run threads(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("threads=" + count + " must be at least 1");
        }
        driver.threads(count);
        return this;
    }

    /** Why a run with groups or logical processes executes on one thread; empty if it need not, or has neither. */
    public Optional<String> whyOneThread() {
        return driver.whyInOrder().filter(reason -> driver.wiring().division().isRequested());
    }

    RunDriver driver() {
        return driver;
    }

    /** The simulation. Once this was called, the rest of the run executes in order on one thread. */
    public Simulation simulation() {
        Simulation simulation = observedSimulation();
        endRepeatability();
        return simulation;
    }

    /** The simulation, for a caller that only reads it, listens to it or stops it. The run can then still be repeated. */
    @Internal
    public Simulation observedSimulation() {
        return exposed().simulation();
    }

    private void endRepeatability() {
        assembly().streamedCheck().ifPresent(StreamedLinearizability::endRepeatability);
    }

    /** The parts of the run, for a caller who may keep or change them. */
    private Wiring exposed() {
        driver.stayInOrder("the caller has access to its simulation");
        return driver.wiring();
    }

    private Assembly assembly() {
        return driver.wiring().assembly();
    }

    private RunChecks checks() {
        return driver.wiring().checks();
    }

    private Simulation kernel() {
        return driver.wiring().simulation();
    }

    /**
     * The faults of this run: those of the scenario and those drawn from the seed, with the ids of nodes in place of roles
     * for those that have begun.
     */
    public FaultPlan resolvedFaults() {
        return assembly().resolvedFaults();
    }

    /** The faults that have had an effect so far, triggers and what they injected included. */
    @Internal
    public FaultPlan effectiveFaults() {
        List<Fault> all = allFaults().faults();
        return new FaultPlan(IntStream.range(0, all.size())
                .filter(index -> assembly().injector().whyNoEffect(index) == null)
                .mapToObj(all::get)
                .toList());
    }

    /** The faults of {@link RunResult#faults}, in that order: the resolved ones, and those that triggers have injected. */
    @Internal
    public FaultPlan allFaults() {
        return assembly().injector().allFaults();
    }

    /** The resolved faults with what triggers have injected so far, instead of the triggers. They give a similar run. */
    @Internal
    public FaultPlan unwrappedFaults() {
        return assembly().injector().unwrappedPlan();
    }

    /** Reports every trigger point from now on. The run then executes on one thread, with the same fingerprint. */
    @Internal
    public void listen(TriggerListener listener) {
        simulation().addTriggerListener(listener);
    }

    /** The administrative actions of this run: those of the scenario and those drawn from the seed. */
    public List<ScheduledAction> administration() {
        return assembly().administration();
    }

    /**
     * The time from which on nothing is held up by a fault of this run: all are over, and in-order links, which settle later,
     * have repeated what was lost. Empty if a fault never ends; Byzantine nodes go on, as far as the protocol survives them.
     */
    public Optional<Duration> healedAt() {
        return assembly().healed();
    }

    /** The scenario. */
    public Scenario scenario() {
        return driver.scenario();
    }

    /** Who plays which role at the moment. */
    public Roles roles() {
        return exposed().assembly().roles();
    }

    /** Who took which role so far, and when. */
    @Internal
    public RoleTimeline roleTimeline() {
        return exposed().assembly().roleTimeline();
    }

    /** The seed. */
    public long seed() {
        return assembly().seed();
    }

    /** The fingerprint at regular points of the run so far. */
    public List<CheckpointText> checkpoints() {
        return kernel().checkpoints().stream().map(CheckpointText::of).toList();
    }

    /**
     * Runs to the end, or to the first violation.
     *
     * @throws RunFailedException if a model or the kernel failed with an exception of its own. What a node or a check throws
     *     is a violation
     * @throws CancellationException if the listener throws it
     * @throws dev.lockstep.hosting.UnsupportedGuestException if a hosted library does what cannot be simulated
     * @throws LinkageError if the protocol was compiled for other versions of its libraries than those that are there
     */
    public RunResult execute(ProgressListener progress) {
        return resultOf(() -> advance(progress));
    }

    /** A listener that ends this run early, with a result for the time so far, once the condition holds. */
    public ProgressListener stoppingWhen(BooleanSupplier condition) {
        return ProgressListener.polling(() -> {
            if (condition.getAsBoolean()) {
                observedSimulation().stop();
            }
        });
    }

    /** Runs {@code rest}, which ends the simulation, and collects the result. */
    RunResult executeBy(Supplier<StopReason> rest) {
        return resultOf(() -> watched(rest));
    }

    private RunResult resultOf(Supplier<StopReason> rest) {
        StopWatch watch = StopWatch.start();
        Ending ending = end(rest);
        watch.addCpuSeconds(driver.otherCpuSeconds());
        return new ResultCollector(assembly(), kernel().traffic(), kernel().nowNanos())
                .virtual(
                        kernel(),
                        ending.stopped,
                        ending.ledger,
                        checks().checkedSafety(ending.ledger),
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
                ledger.checks(),
                Violation.listOf(ledger.violation()).stream().findFirst().map(this::withExcessFaults));
    }

    private Violation withExcessFaults(Violation violation) {
        FaultOutcomes outcomes = assembly().faultOutcomes(kernel().nowNanos());
        return new ExcessFaults(scenario(), outcomes, assembly().acknowledgedWrites()).explain(violation);
    }

    /** The fingerprint of the run so far, 16 hexadecimal digits. */
    @Internal
    public String fingerprint() {
        return Fingerprints.text(kernel().fingerprint());
    }

    /** Whether only the same JDK reproduces the run, as far as it has got. */
    @Internal
    public boolean dependsOnJdk() {
        return kernel().dependsOnJdk();
    }

    /** How the run ended, and what the protocol's measures say. */
    private record Ending(String stopped, CheckLedger ledger, MeasuredFigures measured) {}

    private Ending end(Supplier<StopReason> rest) {
        String stopped = "VIOLATION";
        CheckLedger ledger;
        try {
            String reason = rest.get().name();
            ledger = checks().completed(kernel().checkActivity(), this::atEnd);
            stopped = ledger.violation() == null ? reason : stopped;
        } catch (InvariantViolation e) {
            FailedCode.rethrowOutOfMemory(e);
            if (e.getCause() instanceof LinkageError misfit && FailedCode.isMisfit(misfit)) {
                // classes that do not fit together say nothing about the protocol
                throw misfit;
            }
            ledger = checks().cutShort(kernel().checkActivity(), e);
        } catch (CancellationException byListener) {
            throw byListener;
        } catch (RuntimeException e) {
            FailedCode.rethrowUnlessViolation(e);
            throw new RunFailedException(scenario().name(), seed(), kernel().nowNanos(), kernel().events(), e);
        } finally {
            driver.close();
        }
        MeasuredFigures measured = MeasuredFigures.of(assembly().measures(), kernel().nowNanos());
        if (measured.failure() != null && ledger.violation() == null) {
            ledger = ledger.failing(atEnd(measured.failure()));
            stopped = "VIOLATION";
        }
        return new Ending(stopped, ledger, measured);
    }

    private InvariantViolation atEnd(InvariantViolation violation) {
        return violation.at(seed(), kernel().nowNanos(), kernel().events(), -1);
    }

    /** Dispatches events, and notices what becomes of threads: of this one, and of those that nodes start. */
    <T> T watched(Supplier<T> dispatching) {
        CallbackWatch watch = CallbackWatch.begin(kernel(), callbackBudget, this::lose);
        StartedThreads threads = StartedThreads.notice();
        try {
            T result = dispatching.get();
            threads.undecided().ifPresent(checks()::undecided);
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
        CheckLedger ledger = checks().cutShort(
                        kernel().checkActivity(),
                        violation.at(seed(), kernel().nowNanos(), kernel().events(), kernel().runningNode()));
        RunResult result = new ResultCollector(assembly(), kernel().traffic(), kernel().nowNanos())
                .virtual(
                        kernel(),
                        "VIOLATION",
                        ledger,
                        checks().checkedSafety(ledger),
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
        while (true) {
            try {
                return watched(() -> {
                    StopReason reason = driver.advance(progress, this::supervise);
                    requireWithinEventLimit();
                    return reason;
                });
            } catch (RunAhead.Aborted aborted) {
                FailedCode.rethrowOutOfMemory(aborted);
                driver.rewind(aborted);
            }
        }
    }

    /** Runs a task of an additional thread. */
    private void supervise(Runnable task) {
        CallbackWatch watch = CallbackWatch.begin(kernel(), callbackBudget, this::lose);
        try (watch) {
            task.run();
        }
    }

    void requireWithinEventLimit() {
        if (kernel().stopReason() == StopReason.EVENT_LIMIT) {
            throw atEnd(new InvariantViolation(
                            "event-limit",
                            "the run was stopped after eventLimit=" + scenario().eventLimit() + " events")
                    .rule("limit-reached"));
        }
    }
}
