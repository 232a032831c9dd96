package dev.lockstep.cli.failure;

import com.google.common.primitives.Ints;
import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.PictureOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep explain}. */
@Command(
        name = "explain",
        description =
                "Replay a failed run and print its causal trace, the origin of each conflicting value, and the steps that led to the violation.%n",
        footer = {"", "Exit codes: 0 the failure was explained, 1 it did not recur, 2 bad input."})
public final class ExplainCommand extends Subcommand {

    private static final int DEFAULT_STEPS = 30;
    private static final int DEFAULT_LOG_LINES = 30;

    @Parameters(paramLabel = "CAPSULE", description = "The capsule (reproduction file) written by a failed run.")
    private Path file = Path.of("");

    @Option(
            names = "--sentences",
            paramLabel = "N",
            description = "Maximum number of sentences. Default: 16, and 34 for whole servers.")
    private @Nullable Integer sentences;

    @Option(
            names = "--steps",
            paramLabel = "N",
            description =
                    "Maximum number of steps of the causal slice, each with its effects. 0 prints only the causal trace. Default: 30, and 0 for whole servers.")
    private @Nullable Integer steps;

    @Option(
            names = "--log-lines",
            paramLabel = "N|all|none",
            description =
                    "How many log lines of a hosted library to show around the failure. Default: 30, none for whole servers, and 1000 in a diagram.")
    private @Nullable String logLines;

    @Mixin
    private final PictureOption picture = new PictureOption();

    public ExplainCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        if (sentences != null) {
            OptionValues.requirePositive("--sentences", sentences);
        }
        if (steps != null && steps < 0) {
            throw new InvalidInputException("--steps " + steps + " must be at least 0");
        }
        picture.validate();
        int logLimit = logLimit();
        Capsule capsule = Capsule.read(file);
        capsule.classDifference().ifPresent(difference -> session.messages().println("note: " + difference));
        PrintStream out = session.out();
        Recording recording;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            recording = Recording.of(
                    capsule.resolvedScenario(),
                    capsule.seed(),
                    capsule.violation(),
                    picture.isRequested() ? picture.events() : Recording.USUAL_EVENTS,
                    progress.expectingEndAt(capsule.violation().timeNanos()));
        }
        out.println(
                "seed " + capsule.seed() + "   scenario " + recording.result().scenario());
        if (!recording.result().fingerprint().equals(capsule.fingerprint())) {
            capsule.jdkDifference()
                    .ifPresent(difference -> out.println("this run differs from the recorded one: " + difference));
        }
        if (recording.result().held() && !capsule.showsAssertion()) {
            out.println("no check failed this time: the failure did not recur (" + CommandLines.mention("replay")
                    + " shows how the runs differ)");
            return ExitCode.FAILED;
        }
        print(recording, logLimit);
        if (logLines != null) {
            recording.limitDiagramLog(logLimit);
        }
        picture.write(recording, session, out);
        return ExitCode.HELD;
    }

    /** The timeline of whole servers includes the steps and log lines that matter, so more are printed only on request. */
    private void print(Recording recording, int logLimit) {
        List<String> summary = recording.summary();
        summary.forEach(session.out()::println);
        session.out()
                .print((summary.isEmpty() ? "" : "\n")
                        + recording
                                .story(sentences == null ? recording.usualSentences() : sentences)
                                .text());
        int stepLimit = steps != null ? steps : summary.isEmpty() ? DEFAULT_STEPS : 0;
        if (stepLimit > 0) {
            PictureOption.readState(recording, session);
            printSection(recording.dataFlow(stepLimit));
        }
        printSection(recording.log(summary.isEmpty() || logLines != null ? logLimit : 0));
    }

    private void printSection(List<String> lines) {
        if (!lines.isEmpty()) {
            session.out().println();
            lines.forEach(session.out()::println);
        }
    }

    private int logLimit() {
        if (logLines == null) {
            return DEFAULT_LOG_LINES;
        }
        Integer limit = Ints.tryParse(logLines.equals("none") ? "0" : logLines);
        if (logLines.equals("all")) {
            return Integer.MAX_VALUE;
        } else if (limit == null || limit < 0) {
            throw new InvalidInputException("--log-lines " + logLines + " must be a number of lines, all or none");
        }
        return limit;
    }
}
