package dev.lockstep.cli.shared;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.math.IntMath;
import com.google.common.math.LongMath;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ScenarioText;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.ShrinkListener;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Capsule;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Shrinks a failure on the command line: shows progress, saves the minimal counterexample and reports it. */
@Internal
public final class ShrinkSession {

    /** The description of {@code --shrink}. */
    public static final String OPTION_HELP = "If a check fails, also minimize the failure as 'lockstep shrink' does.";

    private final CommandSession session;
    private final ShrinkLimits limits;
    private final @Nullable Duration budget;
    private final boolean json;
    private Verdict ofReplay = Judge.ofFix(null);

    /** Creates a session that stops after the wall-clock budget, if there is one. */
    public ShrinkSession(CommandSession session, ShrinkLimits limits, @Nullable Duration budget, boolean json) {
        this.budget = budget;
        this.session = session;
        this.limits = limits;
        this.json = json;
    }

    /** Shrinks the first failure of a study, unless the study was interrupted. */
    public static void afterFailure(CommandSession session, Outcome outcome) {
        if (!session.isInterrupted()) {
            outcome.log().leading().ifPresent(first -> afterFailure(session, first.capsule()));
        }
    }

    /** Implements {@code --shrink}: prints text after the command's own result and writes next to the capsule. */
    public static void afterFailure(CommandSession session, Path capsule) {
        session.messages().println();
        new ShrinkSession(session, ShrinkLimits.defaults(), null, false)
                .shrink(capsule, Capsule.read(capsule), Objects.requireNonNullElse(capsule.getParent(), Path.of("")));
    }

    /**
     * Shrinks a capsule's run until the search ends or is interrupted, writes the files to a directory, and returns the
     * exit code.
     */
    public int shrink(Path file, Capsule capsule, Path folder) {
        session.status("seed " + capsule.seed() + "   scenario "
                + capsule.resolvedScenario().name());
        Shrinker shrinker = new Shrinker(limits).stoppingAfter(budget);
        session.onInterrupt(shrinker::stop);
        try {
            long startNanos = System.nanoTime();
            Shrunk shrunk = shrunkInAnyRun(shrinker, capsule);
            double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
            if (!json) {
                printSummary(shrunk, capsule.seed(), seconds);
            }
            ShrunkFiles files = ShrunkFiles.write(
                    file, shrunk.capsule().withRate(capsule.rate()), folder, session.files()::isInput);
            if (json) {
                session.printJson(toJson(shrunk, files, seconds));
            } else {
                printFiles(shrunk, files);
            }
            return session.isInterrupted()
                    ? ExitCode.INTERRUPTED
                    : ExitCode.of(Judge.ofViolations(List.of(shrunk.capsule().violation())), session);
        } catch (NotReproducedException e) {
            session.messages().println("nothing to shrink: " + e.getMessage());
            capsule.jdkDifference().ifPresent(session.messages()::println);
            if (e.isAnotherFailure()) {
                return ExitCode.of(Judge.ofViolations(e.violations()), session);
            }
            return ExitCode.of(ofReplay, session);
        } catch (CancellationException e) {
            if (session.isInterrupted()) {
                session.messages().println("shrinking did not finish: interrupted before the failure was reproduced");
                throw e;
            }
            throw new InvalidInputException(
                    "--budget " + DurationText.format(Objects.requireNonNull(budget))
                            + " ended before the failure was reproduced",
                    e);
        }
    }

    /** An edit can shift the timing of the capsule's own run without fixing the bug, which a replay then finds in another run. */
    private Shrunk shrunkInAnyRun(Shrinker shrinker, Capsule capsule) {
        try {
            return shrunk(shrinker, capsule);
        } catch (NotReproducedException e) {
            if (e.isAnotherFailure()) {
                throw e;
            }
            LastingReplay replay = LastingReplay.of(capsule, ProgressListener.cancellingWhen(session::isInterrupted));
            ofReplay = Judge.ofFix(replay.whyUndecided());
            if (ofReplay.isOpen()) {
                session.messages().println("UNDECIDED: no check failed, but " + replay.whyUndecided());
            }
            Capsule other = replay.otherRun().orElseThrow(() -> e);
            session.messages()
                    .println("note: the failure recurs with " + replay.outcome().words());
            return shrunk(shrinker, other);
        }
    }

    private Shrunk shrunk(Shrinker shrinker, Capsule capsule) {
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            return shrinker.showing(progress).shrink(capsule, ShrinkListener.NONE);
        }
    }

    private void printSummary(Shrunk shrunk, long originalSeed, double seconds) {
        Capsule capsule = shrunk.capsule();
        PrintStream out = session.messages();
        out.println(String.format(
                Locale.ROOT,
                "%d of %d steps left%s, after %,d candidate %s in %.1f s%s",
                shrunk.steps(),
                shrunk.stepsBefore(),
                capsule.seed() == originalSeed ? "" : " with seed " + capsule.seed(),
                shrunk.runs(),
                shrunk.runs() == 1 ? "run" : "runs",
                seconds,
                shrunk.isCutShort() ? "; shrinking did not finish: " + stopReason(shrunk) : ""));
        out.println();
        out.flush();
        ScenarioText.of(capsule.resolvedScenario()).lines().forEach(line -> out.println("  " + line));
        out.println();
        out.println(capsule.violation().textWithStacks());
        out.flush();
    }

    private String stopReason(Shrunk shrunk) {
        if (session.isInterrupted()) {
            return "interrupted";
        }
        if (shrunk.runs() >= limits.mostRuns()) {
            return "run limit reached";
        }
        return shrunk.events() >= limits.mostEvents() ? "event limit reached" : "time limit reached";
    }

    private void printFiles(Shrunk shrunk, ShrunkFiles files) {
        PrintStream out = session.messages();
        if (shrunk.isCutShort()) {
            out.println("continue " + continuation(shrunk, files.capsule()));
        }
        out.println("scenario " + files.scenario());
        out.println("test     " + files.test());
        session.printReplay(files.capsule());
    }

    /**
     * Returns the command that continues from a capsule. It repeats rejected candidates, so it gets at least twice the
     * limits that were not enough.
     */
    private String continuation(Shrunk shrunk, Path capsule) {
        boolean isOutOfRuns = shrunk.runs() >= limits.mostRuns();
        int runs = IntMath.saturatedMultiply(limits.mostRuns(), isOutOfRuns ? 2 : 1);
        boolean isOutOfEvents = shrunk.events() >= limits.mostEvents();
        long events = LongMath.saturatedMultiply(limits.mostEvents(), isOutOfEvents ? 2 : 1);
        Arguments command = Arguments.of("shrink", capsule);
        if (runs > ShrinkLimits.DEFAULT_RUNS) {
            command = command.with("--runs", runs);
        }
        if (events > ShrinkLimits.DEFAULT_EVENTS) {
            command = command.with("--events", events);
        }
        return CommandLines.withProtocols(command);
    }

    private Map<String, Object> toJson(Shrunk shrunk, ShrunkFiles files, double seconds) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("seed", shrunk.capsule().seed());
        object.put("violation", shrunk.capsule().violation());
        object.put("stepsBefore", shrunk.stepsBefore());
        object.put("steps", shrunk.steps());
        object.put("runs", shrunk.runs());
        object.put("events", shrunk.events());
        object.put("wallSeconds", seconds);
        object.put("isCutShort", shrunk.isCutShort());
        if (shrunk.isCutShort()) {
            object.put("continue", continuation(shrunk, files.capsule()));
        }
        object.put("scenario", ScenarioText.of(shrunk.capsule().resolvedScenario()));
        object.put("capsuleFile", files.capsule().toString());
        object.put("scenarioFile", files.scenario().toString());
        object.put("testFile", files.test().toString());
        return object;
    }
}
