package dev.lockstep.cli;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.Internal;
import dev.lockstep.shrink.NotReproducedException;
import dev.lockstep.shrink.ScenarioText;
import dev.lockstep.shrink.ShrinkLimits;
import dev.lockstep.shrink.Shrinker;
import dev.lockstep.shrink.Shrunk;
import dev.lockstep.shrink.ShrunkFiles;
import dev.lockstep.store.Capsule;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Shrinks failures for the command line: shows how it gets on, keeps what was found, and tells of it. */
@Internal
public final class ShrinkSession {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Terminal terminal;
    private final ShrinkLimits limits;
    private final boolean json;

    public ShrinkSession(Terminal terminal, ShrinkLimits limits, boolean json) {
        this.terminal = terminal;
        this.limits = limits;
        this.json = json;
    }

    /** Shrinks the run of a capsule up to the end, or to Ctrl-C, writes the files into a folder, and returns the exit code. */
    public int shrink(Path file, Capsule capsule, Path folder) {
        if (!json) {
            terminal.out()
                    .println("seed " + capsule.seed() + "   scenario "
                            + capsule.resolvedScenario().name());
            terminal.out().flush();
        }
        Shrinker shrinker = new Shrinker(limits);
        try (Interruption interruption = new Interruption(shrinker::stop)) {
            long startNanos = System.nanoTime();
            Shrunk shrunk = shrunk(shrinker, capsule);
            ShrunkFiles files = ShrunkFiles.write(file, shrunk.capsule(), folder);
            report(shrunk, files, (System.nanoTime() - startNanos) / NANOS_PER_SECOND);
            return interruption.hasHappened() ? ExitCode.INTERRUPTED : ExitCode.FAILED;
        } catch (NotReproducedException e) {
            messages().println("nothing to shrink: " + e.getMessage());
            return e.isAnotherFailure() ? ExitCode.FAILED : ExitCode.HELD;
        }
    }

    private PrintStream messages() {
        return json ? terminal.err() : terminal.out();
    }

    private Shrunk shrunk(Shrinker shrinker, Capsule capsule) {
        try (ProgressDisplay progress = ProgressDisplay.ofShrinking(terminal, !json)) {
            return shrinker.shrink(
                    capsule.resolvedScenario(),
                    capsule.seed(),
                    capsule.violation(),
                    (runs, steps) -> progress.reached(runs, limits.mostRuns(), steps));
        }
    }

    private void report(Shrunk shrunk, ShrunkFiles files, double seconds) {
        Capsule capsule = shrunk.capsule();
        PrintStream out = terminal.out();
        if (json) {
            out.println(LockstepMapper.json().write(toJson(shrunk, files, seconds)));
        } else {
            out.println(String.format(
                    Locale.ROOT,
                    "%d of %d steps left, after %,d simpler %s in %.1f s%s",
                    shrunk.steps(),
                    shrunk.stepsBefore(),
                    shrunk.runs(),
                    shrunk.runs() == 1 ? "run" : "runs",
                    seconds,
                    shrunk.isCutShort() ? "; ended before everything was tried" : ""));
            out.println();
            ScenarioText.of(capsule.resolvedScenario()).lines().forEach(line -> out.println("  " + line));
            out.println();
            out.println(capsule.violation().text());
            out.println("scenario " + files.scenario());
            out.println("test     " + files.test());
            Failures.printReplay(out, files.capsule());
        }
        out.flush();
    }

    private static Map<String, Object> toJson(Shrunk shrunk, ShrunkFiles files, double seconds) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("seed", shrunk.capsule().seed());
        object.put("violation", shrunk.capsule().violation());
        object.put("stepsBefore", shrunk.stepsBefore());
        object.put("steps", shrunk.steps());
        object.put("runs", shrunk.runs());
        object.put("wallSeconds", seconds);
        object.put("isCutShort", shrunk.isCutShort());
        object.put("scenario", ScenarioText.of(shrunk.capsule().resolvedScenario()));
        object.put("capsuleFile", files.capsule().toString());
        object.put("scenarioFile", files.scenario().toString());
        object.put("testFile", files.test().toString());
        return object;
    }
}
