package dev.lockstep.scenario.engine;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.library.OutdatedLibraryException;
import dev.lockstep.measure.recording.ReportedMetrics;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.checks.CheckLedger;
import dev.lockstep.scenario.checks.ProgressCheck;
import dev.lockstep.scenario.checks.RunChecks;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Ends a simulated run: executes its calm phase, looks for calls that never return, and completes its checks. */
final class RunEnding {

    private final SimulatedRun run;
    private final RunDriver driver;
    private boolean showsCalmPhase;
    private boolean omitsCalmPhase;

    // null unless a calm phase has begun
    private @Nullable EndOfRun endOfRun;
    private @Nullable SimulatedCalmPhase calmPhase;

    /**
     * The check outcomes and metrics of a finished run.
     *
     * @param reason why it stopped; null if a violation cut it short
     */
    record Ending(@Nullable StopReason reason, CheckLedger ledger, ReportedMetrics measured) {

        String stopped() {
            return reason == null || ledger.violation() != null ? "VIOLATION" : reason.name();
        }
    }

    RunEnding(SimulatedRun run, RunDriver driver) {
        this.run = run;
        this.driver = driver;
    }

    void showCalmPhase() {
        showsCalmPhase = true;
    }

    void omitCalmPhase() {
        omitsCalmPhase = true;
    }

    /** Returns what the run had reached before its calm phase, or empty if none has begun. */
    Optional<EndOfRun> beforeCalmPhase() {
        return Optional.ofNullable(endOfRun);
    }

    /** Runs the rest of the run and its calm phase, and completes the checks. */
    Ending end(Supplier<StopReason> rest, ProgressListener progress, Consumer<ReportedMetrics> beforeCalm) {
        StopReason stopped = null;
        ReportedMetrics measured = null;
        CheckLedger ledger;
        try {
            kernel().hooks().keepOpen();
            StopReason reason = rest.get();
            ProgressCheck toCalm =
                    omitsCalmPhase ? null : checks().progressToCalm().orElse(null);
            boolean isIdle =
                    reason == StopReason.IDLE && !driver.wired().components().isStepped();
            if (isIdle) {
                rejectDeadlock();
            }
            if (toCalm != null) {
                measured = driver.wired().metrics();
                beforeCalm.accept(measured);
                runCalmPhase(beginCalmPhase(toCalm), progress);
            }
            kernel().close();
            hungCalls().suspicion(isIdle && toCalm == null ? 0 : run.endNanos()).ifPresent(checks()::undecided);
            hungCalls().unfinishedSpin(kernel().hooks().unfinishedSpins()).ifPresent(checks()::undecided);
            ledger = checks().completed(kernel().hooks().checkActivity(), this::atEnd);
            stopped = reason;
        } catch (InvariantViolation e) {
            kernel().close();
            ledger = cutShort(e);
        } catch (CancellationException byListener) {
            throw byListener;
        } catch (MemoryLimits.Rejected limit) {
            throw new InvalidInputException(String.valueOf(limit.getMessage()));
        } catch (RuntimeException e) {
            FailedCode.rethrowUnlessViolation(e);
            throw new RunFailedException(run.scenario().name(), run.seed(), kernel().nowNanos(), kernel().events(), e);
        } finally {
            driver.close();
        }
        measured = measured == null ? driver.wired().metrics() : measured;
        if (measured.failure() != null && (stopped != null || ledger.violation() == null)) {
            ledger = ledger.failing(atEnd(measured.failure()));
            stopped = null;
        }
        return new Ending(stopped, ledger, measured);
    }

    private CheckLedger cutShort(InvariantViolation violation) {
        FailedCode.rethrowOutOfMemory(violation);
        if (violation.getCause() instanceof LinkageError mismatch && FailedCode.isLinkageFailure(mismatch)) {
            // incompatible library versions are a setup error, not a bug in the protocol
            throw mismatch;
        }
        if (violation.getCause() instanceof OutdatedLibraryException outdated) {
            throw outdated;
        }
        CheckActivity activity = kernel().hooks().checkActivity();
        InvariantViolation detailed = violation;
        if (endOfRun != null && violation.invariant().equals(Watchdog.NAME)) {
            // the other checks have seen the whole run, and keep their outcomes
            return checks().completed(activity, this::atEnd).failing(hungCalls().withStacks(withGaps(violation)));
        } else if (endOfRun != null) {
            detailed = violation.withDetail(violation.detail() + " (in the calm phase after the end of the run at "
                    + DurationText.formatNanos(endOfRun.nanos()) + endOfRun.restartAdvice() + ")");
        }
        return checks().cutShort(activity, hungCalls().withStacks(withGaps(detailed)));
    }

    private SimulatedCalmPhase beginCalmPhase(ProgressCheck check) {
        endOfRun = EndOfRun.of(run, kernel(), run.collector());
        return new SimulatedCalmPhase(driver.wired(), check, showsCalmPhase);
    }

    private void runCalmPhase(SimulatedCalmPhase phase, ProgressListener progress) {
        run.watched(() -> {
            while (phase.advance(RunDriver.POLL_EVENTS)) {
                progress.poll();
            }
            return true;
        });
    }

    /** Dispatches the next event of the calm phase, and returns whether the phase continues. */
    boolean stepCalmPhase() {
        if (calmPhase == null) {
            calmPhase = checks().progressToCalm().map(this::beginCalmPhase).orElse(null);
        }
        long before = kernel().events();
        boolean continues = calmPhase != null;
        while (calmPhase != null && continues && kernel().events() == before) {
            continues = calmPhase.advance(1);
        }
        return continues;
    }

    private InvariantViolation withGaps(InvariantViolation violation) {
        return SurvivedGaps.addTo(
                violation, kernel().hooks().survivedGaps(), run.scenario().cluster());
    }

    private HungCalls hungCalls() {
        return new HungCalls(kernel().hooks().waitingThreads(), run.scenario().cluster());
    }

    /**
     * Fails the run if a call into a threaded library can never return. Waiting
     * for a node that a fault has removed for good is not a violation.
     */
    private void rejectDeadlock() {
        if (hungCalls().deadlock().isPresent()
                && (run.allFaults().faults().isEmpty() || run.healedAt().isPresent())) {
            // a waiting thread has its stack only once the simulation has closed
            kernel().close();
            throw atEnd(hungCalls().deadlock().orElseThrow());
        }
    }

    /** Dates a violation at the end of the run, before any calm phase. */
    InvariantViolation atEnd(InvariantViolation violation) {
        return violation.at(run.seed(), run.endNanos(), endOfRun != null ? endOfRun.events() : kernel().events(), -1);
    }

    private RunChecks checks() {
        return driver.wired().checks();
    }

    private Simulation kernel() {
        return driver.wired().simulation();
    }
}
