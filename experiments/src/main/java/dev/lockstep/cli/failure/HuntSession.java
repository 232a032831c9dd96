package dev.lockstep.cli.failure;

import com.google.common.io.MoreFiles;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.CorpusStore;
import dev.lockstep.explore.Finding;
import dev.lockstep.explore.Hunt;
import dev.lockstep.explore.HuntListener;
import dev.lockstep.explore.HuntPlan;
import dev.lockstep.explore.Hunter;
import dev.lockstep.explore.Trail;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.Trigger;
import dev.lockstep.report.FaultNotes;
import dev.lockstep.report.HuntReport;
import dev.lockstep.report.HuntReport.Beside;
import dev.lockstep.report.HuntReport.Prey;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;

/** Hunts, and shrinks what was found. Capsules are written as soon as there are any, so that nothing is lost. */
final class HuntSession implements HuntListener {

    private static final int MOST_SHRINKING_RUNS = 500;
    private static final Duration LONGEST_SHRINKING = Duration.ofSeconds(20);
    /** Enough to see what it is about; the picture has all. */
    private static final int SENTENCES = 6;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final HuntPlan plan;
    private final HuntKeeper keeper;
    private final PrintStream messages;
    private final ProgressDisplay progress;
    private final CorpusStore corpus;
    private final Hunter explorer;
    private final Shrinker shrinker;
    private volatile boolean isStopped;

    HuntSession(HuntPlan plan, HuntKeeper keeper, PrintStream messages, ProgressDisplay progress) {
        this.plan = plan;
        this.keeper = keeper;
        this.messages = messages;
        this.progress = progress;
        this.corpus = keeper.openCorpus();
        this.explorer = Hunter.of(plan, keeper.before(), corpus, this);
        this.shrinker = new Shrinker(new ShrinkLimits(MOST_SHRINKING_RUNS, LONGEST_SHRINKING, plan.workers()));
    }

    /** Ends it early, from any thread. */
    void stop() {
        isStopped = true;
        explorer.stop();
        shrinker.stop();
    }

    HuntReport run() {
        tellWhatWasBefore(keeper.before().hunt());
        reportUnmatchedFaults();
        reportCorpus();
        Hunt hunt = explorer.run();
        progress.close();
        Trail trail = explorer.trail();
        keeper.keep(trail);
        List<Prey> prey = new ArrayList<>();
        for (Finding finding : hunt.findings()) {
            prey.add(shrunk(finding));
            keeper.keep(trail);
        }
        return new HuntReport(hunt, prey);
    }

    /** Exploration does not report faults without effect, so one ordinary run exposes a misspelled type or an idle trigger. */
    private void reportUnmatchedFaults() {
        boolean namesTypes = plan.scenario().faults().faults().stream()
                .anyMatch(fault -> fault instanceof Trigger
                        || fault instanceof LinkFault.DropMessages
                        || fault instanceof LinkFault.DelayMessages);
        if (!namesTypes) {
            return;
        }
        long seed = plan.seeds().at(0);
        Run run = Runner.prepare(plan.scenario(), seed);
        long startNanos = System.nanoTime();
        Duration budget = plan.budget();
        RunResult result = run.execute(run.stoppingWhen(
                () -> isStopped || (budget != null && System.nanoTime() - startNanos > budget.toNanos())));
        FaultNotes.of(result.faults()).forEach(note -> messages.println("seed " + seed + ": " + note));
        messages.flush();
    }

    private void tellWhatWasBefore(Hunt before) {
        if (before.runs() > 0) {
            messages.println(String.format(
                    Locale.ROOT,
                    before.runs() == plan.seeds().count()
                            ? "all %,d runs already completed, %d found"
                            : "resuming after %,d runs, %d found",
                    before.runs(),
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
                "%,d runs, %,d states, %d found",
                soFar.runs(),
                soFar.states(),
                soFar.findings().size());
        if (plan.budget() == null) {
            progress.reached(soFar.runs(), plan.seeds().count(), message);
        } else {
            double seconds = soFar.wallSeconds() - keeper.before().hunt().wallSeconds();
            progress.reached((long) (seconds * NANOS_PER_SECOND), plan.budget().toNanos(), message);
        }
        if (keeper.isDue()) {
            keeper.keep(explorer.trail());
        }
    }

    @Override
    public void found(Finding finding) {
        Capsule capsule = finding.capsule();
        keeper.write(finding, capsule);
        keeper.keep(explorer.trail());
        progress.close();
        messages.println("seed " + capsule.seed() + ": " + capsule.violation().invariant() + " is violated");
        messages.flush();
    }

    /** The simplest run that fails like this, in place of the one that was found. */
    private Prey shrunk(Finding finding) {
        Capsule capsule = finding.capsule();
        Integer known = keeper.steps(finding);
        if (known != null) {
            return prey(finding, capsule, known);
        }
        int steps = capsule.faults().size()
                + (capsule.administration() == null
                        ? 0
                        : capsule.administration().size());
        try {
            Shrunk shrunk = shrinker.shrink(
                    capsule.resolvedScenario(), capsule.seed(), capsule.violation(), (runs, left) -> {});
            capsule = shrunk.capsule();
            steps = shrunk.steps();
            keeper.write(finding, capsule);
        } catch (CancellationException stopped) {
            messages.println("seed " + capsule.seed() + " was not shrunk");
        } catch (NotReproducedException e) {
            messages.println("seed " + capsule.seed() + " could not be shrunk: " + e.getMessage());
        }
        if (!isStopped) {
            keeper.shrunk(finding, steps);
        }
        return prey(finding, capsule, steps);
    }

    private Prey prey(Finding finding, Capsule capsule, int steps) {
        Path file = keeper.file(finding);
        return new Prey(
                capsule.seed(),
                finding.runs(),
                finding.cpuSeconds(),
                finding.times(),
                steps,
                capsule,
                file,
                beside(file, capsule));
    }

    /** Makes a scenario and a test of a run, and draws and tells it. Whoever ends the hunt does not want to wait for that. */
    private Beside beside(Path file, Capsule capsule) {
        ShrunkFiles files = ShrunkFiles.beside(file, capsule);
        if (isStopped) {
            return new Beside(files.scenario(), files.test(), null, null);
        }
        Path picture = file.resolveSibling(MoreFiles.getNameWithoutExtension(file) + ".html");
        try {
            Recording recording = Recording.of(capsule, ProgressListener.cancellingWhen(() -> isStopped));
            recording.write(picture, Recording.USUAL_EVENTS);
            return new Beside(files.scenario(), files.test(), picture, recording.story(SENTENCES));
        } catch (InvalidInputException | CancellationException e) {
            // too little memory, or a full disk, must not cost what was found
            messages.println("seed " + capsule.seed() + " has no diagram: " + e.getMessage());
            return new Beside(files.scenario(), files.test(), null, null);
        }
    }
}
