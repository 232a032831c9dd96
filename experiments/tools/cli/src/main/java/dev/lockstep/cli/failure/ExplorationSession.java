package dev.lockstep.cli.failure;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import dev.lockstep.check.FailedCode;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.fault.FaultType;
import dev.lockstep.results.FaultNotes;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Capsule;
import dev.lockstep.study.explore.HuntReport;
import dev.lockstep.study.explore.HuntReport.Sequel;
import dev.lockstep.sweep.RunPlace;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs an exploration and shrinks its failures. Each capsule is written as soon as its failure is found, so that an
 * interrupt loses nothing.
 */
final class ExplorationSession implements HuntListener {

    /** The pilot run may take a quarter of the budget. */
    private static final int BUDGET_PER_PILOT = 4;

    private final HuntPlan plan;
    private final ExplorationStore store;
    private final PrintStream messages;
    private final ConsoleProgress progress;
    private final CorpusStore corpus;
    private final Hunter explorer;
    private final FailureArtifacts artifacts;
    private final boolean stopsAtFailure;
    private volatile boolean isStopped;

    ExplorationSession(
            HuntPlan plan,
            ExplorationStore store,
            @Nullable RunPlace place,
            CommandSession session,
            ConsoleProgress progress,
            boolean stopsAtFailure) {
        this.stopsAtFailure = stopsAtFailure;
        this.plan = plan;
        this.store = store;
        this.messages = session.messages();
        this.progress = progress;
        this.corpus = store.openCorpus();
        this.explorer = Hunter.of(plan, store.before(), corpus, place, this);
        this.artifacts = new FailureArtifacts(store, session, plan.workers());
    }

    /** Stops the exploration early. Any thread may call this. */
    void stop() {
        isStopped = true;
        artifacts.stop();
        explorer.stop();
    }

    HuntReport run() {
        reportResumedProgress(store.before().hunt());
        reportUnmatchedFaults();
        reportCorpus();
        progress.simulating(List.of(plan.scenario()), plan.budget() == null ? plan.runs() : 0);
        progress.update("waiting for the first run to end");
        Hunt hunt = explorer.run();
        progress.close();
        if (!hunt.findings().isEmpty()) {
            messages.println("search ended: " + HuntReport.summaryOf(hunt));
            messages.flush();
        }
        // a budget that ends before the first run has checked nothing
        boolean isComplete = !hunt.isInterrupted() && (hunt.runs() > 0 || plan.runs() == 0);
        return artifacts.report(explorer.trail(), isComplete);
    }

    /** Returns why the exploration cannot be resumed where it ended, if it cannot. */
    Optional<String> whyUnsaved() {
        return store.whyUnsaved().or(corpus::whyUnsaved);
    }

    /** Groups the failures of the report, and adds the commands that follow from them. */
    Sequel sequel(HuntReport report, LongFunction<String> explore) {
        return artifacts.sequel(report, explore);
    }

    @Override
    public boolean stopsAtFailure() {
        return stopsAtFailure;
    }

    /**
     * Executes one pilot run to warn about message types that are never sent and triggers that never fire. The
     * exploration itself does not report ineffective faults.
     */
    private void reportUnmatchedFaults() {
        boolean namesTypes = plan.scenario().faults().faults().stream()
                .anyMatch(fault -> FaultType.of(fault).injectsFaults() || FaultType.namedType(fault) != null);
        if (!namesTypes) {
            return;
        }
        long seed = plan.seeds().at(0);
        Run run = Runner.prepare(plan.scenario(), seed);
        long startNanos = System.nanoTime();
        Duration budget = plan.budget();
        long limitNanos = budget == null ? Long.MAX_VALUE : budget.toNanos() / BUDGET_PER_PILOT;
        try {
            BooleanSupplier isOver = () -> isStopped || System.nanoTime() - startNanos > limitNanos;
            RunResult result =
                    OrderedExecutor.callUnless(isOver, () -> run.execute(ProgressListener.cancellingWhen(isOver)));
            FaultNotes.of(result.faults()).forEach(note -> messages.println("seed " + seed + ": " + note));
        } catch (CancellationException stopped) {
            messages.println("note: the run that looks for faults without effect was stopped early");
        }
        messages.flush();
    }

    private void reportResumedProgress(Hunt before) {
        if (before.runs() > 0) {
            messages.println(String.format(
                    Locale.ROOT,
                    before.runs() == plan.runs()
                            ? (before.runs() == 1 ? "" : "all ") + "%s already completed, %d found"
                            : "resuming after %s, %d found",
                    NumberFormats.counted(before.runs(), "run"),
                    before.findings().size()));
            messages.flush();
        }
    }

    private void reportCorpus() {
        List<String> skipped = corpus.skipped();
        if (!corpus.stored().isEmpty() || !skipped.isEmpty()) {
            messages.println("corpus: " + corpus.stored().size() + " stored runs apply"
                    + (skipped.isEmpty() ? "" : ", " + skipped.size() + " skipped, such as " + skipped.get(0)));
            messages.flush();
        }
    }

    @Override
    public void ran(Hunt soFar) {
        String message = String.format(
                Locale.ROOT,
                "%,d states, %d found",
                soFar.states(),
                soFar.findings().size());
        double seconds = soFar.wallSeconds() - store.before().hunt().wallSeconds();
        if (plan.budget() == null) {
            progress.reached(soFar.runs(), plan.runs(), message);
        } else {
            progress.reached(
                    (long) (seconds * ONE_SECOND_NANOS),
                    plan.budget().toNanos(),
                    NumberFormats.counted(soFar.runs(), "run") + ", " + message);
        }
        if (store.isDue()) {
            store.save(explorer.trail(), false);
        }
    }

    @Override
    public void found(Finding finding) {
        Capsule capsule = finding.capsule();

        progress.printAbove(() -> messages.println("seed " + capsule.seed() + ": "
                + (capsule.violation().invariant().equals(FailedCode.OBSERVER)
                        ? "a check threw an exception"
                        : capsule.violation().invariant() + " is violated")));
        messages.flush();
        // after the message, which a full disk must not suppress
        store.write(finding, capsule);
        store.save(explorer.trail(), false);
    }
}
