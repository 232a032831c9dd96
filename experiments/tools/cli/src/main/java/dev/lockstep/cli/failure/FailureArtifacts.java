package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.explore.hunt.Consequences;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.explore.hunt.Variants;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FailureRate;
import dev.lockstep.story.Recording;
import dev.lockstep.study.explore.FailureGroups;
import dev.lockstep.study.explore.HuntReport;
import dev.lockstep.study.explore.HuntReport.Beside;
import dev.lockstep.study.explore.HuntReport.Prey;
import dev.lockstep.study.explore.HuntReport.Sequel;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Shrinks the failures of an exploration, and writes the scenario, test and diagram of each. */
final class FailureArtifacts {

    /** The length of the printed causal trace. The diagram contains the full trace. */
    private static final int SENTENCES = 6;

    private final ExplorationStore store;
    private final PrintStream messages;
    private final int workers;
    private final CommandSession session;
    private final Map<Path, String> continuations = new LinkedHashMap<>();
    private volatile @Nullable Shrinker shrinker;
    private volatile boolean isStopped;

    FailureArtifacts(ExplorationStore store, CommandSession session, int workers) {
        this.session = session;
        this.store = store;
        this.messages = session.messages();
        this.workers = workers;
    }

    /** Skips the remaining shrinking and diagrams. Any thread may call this. */
    void stop() {
        isStopped = true;
        Shrinker current = shrinker;
        if (current != null) {
            current.stop();
        }
    }

    /**
     * Shrinks each failure and returns the report. The exploration is saved before the first failure is shrunk, and
     * after each.
     */
    HuntReport report(Trail trail, boolean isComplete) {
        store.save(trail, isComplete);
        List<Prey> failures = new ArrayList<>();
        for (Finding finding : trail.hunt().findings()) {
            failures.add(shrunk(finding, trail.hunt()));
            store.save(trail, isComplete);
        }
        return new HuntReport(trail.hunt(), failures);
    }

    /** Groups the failures of a report, and adds the commands that follow from them. */
    Sequel sequel(HuntReport report, @Nullable LongFunction<String> explore) {
        return new Sequel(continuations, FailureGroups.of(report.prey(), this::consequences), explore);
    }

    /** A run that is not fully shrunk may show unrelated failures too, so it is not continued. */
    private Set<FailureShape> consequences(Prey failure) {
        if (isStopped || continuations.containsKey(failure.file())) {
            return Set.of();
        }
        try {
            return OrderedExecutor.callUnless(
                    () -> isStopped,
                    () -> Consequences.of(failure.capsule(), ProgressListener.cancellingWhen(() -> isStopped)));
        } catch (InvalidInputException | RunFailedException | CancellationException e) {
            messages.println("seed " + failure.seed() + " was not continued after its failure: " + e.getMessage());
            return Set.of();
        }
    }

    /** Shrinks a failure and replaces its capsule with the minimal counterexample. */
    private Prey shrunk(Finding finding, Hunt hunt) {
        Integer known = store.steps(finding);
        Shrunk shrunk = known == null
                ? shrink(Variants.distinguished(finding.capsule(), hunt))
                : new Shrunk(finding.capsule(), known, known, 0, 0, false);
        Capsule capsule =
                shrunk.capsule().withRate(hunt.scope() == null ? new FailureRate(finding.times(), hunt.runs()) : null);
        store.write(finding, capsule);
        if (shrunk.isCutShort()) {
            Path file = store.file(finding);
            continuations.put(file, CommandLines.withProtocols(Arguments.of("shrink", file)));
        } else {
            store.shrunk(finding, shrunk.steps());
        }
        return failures(finding, capsule, shrunk.steps());
    }

    private Shrunk shrink(Capsule capsule) {
        Shrinker current = new Shrinker(ShrinkLimits.brief(capsule.resolvedScenario(), workers));
        shrinker = current;
        if (isStopped) {
            return Shrunk.unchanged(capsule, true);
        }
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            return current.showing(progress).shrink(capsule, ShrinkListener.NONE);
        } catch (CancellationException stopped) {
            return Shrunk.unchanged(capsule, true);
        } catch (NotReproducedException e) {
            messages.println("seed " + capsule.seed() + " could not be shrunk: " + e.getMessage());
            return Shrunk.unchanged(capsule, false);
        }
    }

    private Prey failures(Finding finding, Capsule capsule, int steps) {
        Path file = store.file(finding);
        return new Prey(
                store.seed(finding),
                finding.runs(),
                finding.cpuSeconds(),
                finding.times(),
                steps,
                capsule,
                file,
                writeArtifacts(file, capsule));
    }

    /**
     * Writes the scenario, test and diagram next to a capsule, and builds the causal trace. The last two are slow, so
     * they are skipped after an interrupt.
     */
    private Beside writeArtifacts(Path file, Capsule capsule) {
        ShrunkFiles files = ShrunkFiles.beside(file, capsule, session.files()::isInput);
        if (isStopped) {
            return new Beside(files.scenario(), files.test(), null, null);
        }
        try {
            return OrderedExecutor.callUnless(() -> isStopped, () -> {
                Recording recording = Recording.of(capsule, ProgressListener.cancellingWhen(() -> isStopped));
                Path picture = recording.writeBeside(file);
                return new Beside(files.scenario(), files.test(), picture, recording.story(SENTENCES));
            });
        } catch (InvalidInputException | CancellationException e) {
            // running out of memory or disk space here must not lose the finding
            messages.println("seed " + capsule.seed() + " has no diagram: " + e.getMessage());
            return new Beside(files.scenario(), files.test(), null, null);
        }
    }
}
