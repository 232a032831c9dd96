package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.kernel.DivergenceFinder;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.CheckpointText;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.RecordedRun;
import dev.lockstep.story.EventWords;
import dev.lockstep.trace.Dispatch;
import dev.lockstep.trace.Divergence;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep diff}. */
@Command(
        name = "diff",
        description =
                "Replay two runs side by side, and show the first event at which they diverge and its" + " causes.%n",
        footer = {"", "Exit codes: 0 the runs are the same, 1 they differ, 2 bad input."})
public final class DiffCommand extends Subcommand {

    @Parameters(
            paramLabel = "RUN_A",
            index = "0",
            description = "A directory from 'run --out', its run.json, or a capsule.")
    private Path left = Path.of("");

    @Parameters(paramLabel = "RUN_B", index = "1", description = "The run to compare it with.")
    private Path right = Path.of("");

    public DiffCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        RecordedRun a = RecordedRun.read(left);
        RecordedRun b = RecordedRun.read(right);
        PrintStream out = session.out();
        out.println("A: " + heading(a) + "   " + left);
        out.println("B: " + heading(b) + "   " + right);
        if (a.fingerprint().equals(b.fingerprint()) && a.checkpoints().equals(b.checkpoints())) {
            out.println("the runs are the same");
            return ExitCode.HELD;
        }
        printCheckpoints(a.checkpoints(), b.checkpoints());
        out.flush();
        List<String> unrepeated = Stream.of(whyNotRepeated("A", a), whyNotRepeated("B", b))
                .flatMap(Optional::stream)
                .toList();
        if (!unrepeated.isEmpty()) {
            unrepeated.forEach(out::println);
            out.println("the first event that differs is unknown");
            return ExitCode.FAILED;
        }
        Optional<Divergence> divergence = new DivergenceFinder(
                        Runner.prepare(a.resolvedScenario(), a.seed()).simulation(),
                        Runner.prepare(b.resolvedScenario(), b.seed()).simulation())
                .find();
        divergence.ifPresentOrElse(
                found -> print(found, EventWords.of(a.resolvedScenario()), EventWords.of(b.resolvedScenario())),
                () -> out.println(
                        "the runs do not differ when replayed by this version: a different version or JDK wrote the files"));
        return ExitCode.FAILED;
    }

    /** The events of a replay explain a stored run of an earlier revision only if it gives the same run. */
    private static Optional<String> whyNotRepeated(String name, RecordedRun run) {
        Scenario scenario = run.resolvedScenario();
        Integer revision = scenario.runtimeRevision();
        if (revision == null || revision == RuntimeRevision.LATEST) {
            return Optional.empty();
        }
        return Optional.of(Runner.run(scenario, run.seed()).fingerprint())
                .filter(now -> !now.equals(run.fingerprint()))
                .map(now -> name + " is of " + RuntimeRevision.text(revision) + ", and has the fingerprint " + now
                        + " in revision " + RuntimeRevision.LATEST);
    }

    private static String heading(RecordedRun run) {
        return "scenario " + run.resolvedScenario().name() + ", seed " + run.seed() + ", fingerprint "
                + run.fingerprint();
    }

    private void printCheckpoints(List<CheckpointText> a, List<CheckpointText> b) {
        int same = 0;
        while (same < a.size() && same < b.size() && a.get(same).equals(b.get(same))) {
            same++;
        }
        if (same == 0) {
            session.out().println("the runs differ before their first common checkpoint");
        } else {
            CheckpointText last = a.get(same - 1);
            session.out()
                    .println("the recorded checkpoints agree up to event " + last.events() + ", "
                            + DurationText.formatNanos(last.timeNanos()) + " of virtual time");
        }
    }

    private void print(Divergence divergence, EventWords a, EventWords b) {
        session.out().println("the first event that differs:");
        print("A", a, divergence.left(), divergence.leftCauses());
        print("B", b, divergence.right(), divergence.rightCauses());
    }

    /** Formats an event without its cause, which is printed on a separate line. */
    private static String text(Dispatch event, EventWords words) {
        return "#" + event.event() + " at " + DurationText.formatNanos(event.timeNanos()) + ": "
                + words.describe(event);
    }

    private void print(String name, EventWords words, @Nullable Dispatch event, List<Dispatch> causes) {
        PrintStream out = session.out();
        if (event == null) {
            out.println("  " + name + " has ended");
            return;
        }
        out.println("  " + name + "  " + text(event, words));
        for (int i = causes.size() - 1; i >= 0; i--) {
            out.println("       caused by " + text(causes.get(i), words));
        }
    }
}
