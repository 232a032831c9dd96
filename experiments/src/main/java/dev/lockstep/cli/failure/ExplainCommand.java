package dev.lockstep.cli.failure;

import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.OptionValues;
import dev.lockstep.cli.PictureOption;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import java.io.PrintStream;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep explain}. */
@Command(
        name = "explain",
        description = "Replay a failed run and print its causal trace, one sentence per event.%n",
        footer = {"", "Exit codes: 0 the failure was explained, 1 it did not recur, 2 bad input."})
public final class ExplainCommand extends Subcommand {

    @Parameters(paramLabel = "CAPSULE", description = "The capsule (reproduction file) written by a failed run.")
    private Path file = Path.of("");

    @Option(names = "--sentences", paramLabel = "N", description = "Maximum number of sentences. Default: 16.")
    private int sentences = Story.USUAL_SENTENCES;

    @Mixin
    private final PictureOption picture = new PictureOption();

    public ExplainCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        OptionValues.requirePositive("--sentences", sentences);
        picture.requireRoom();
        Capsule capsule = Capsule.read(file);
        PrintStream out = session.out();
        Recording recording;
        try (ProgressDisplay progress = ProgressDisplay.ofRun(session)) {
            recording = Recording.of(
                    capsule.resolvedScenario(),
                    capsule.seed(),
                    capsule.violation(),
                    picture.isWanted() ? picture.events() : Recording.USUAL_EVENTS,
                    progress);
        }
        out.println(
                "seed " + capsule.seed() + "   scenario " + recording.result().scenario());
        if (recording.result().held() && !capsule.showsAssertion()) {
            out.println("no check failed this time: the failure did not recur (" + CommandLines.mention("replay")
                    + " shows how the runs differ)");
            return ExitCode.FAILED;
        }
        out.print(recording.story(sentences).text());
        picture.write(recording, out);
        return ExitCode.HELD;
    }
}
