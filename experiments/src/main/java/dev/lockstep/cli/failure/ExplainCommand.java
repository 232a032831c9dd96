package dev.lockstep.cli.failure;

import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.PictureOption;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.Capsule;
import dev.lockstep.story.Recording;
import dev.lockstep.story.Story;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep explain}. */
@Command(
        name = "explain",
        description =
                "Runs the failed run of a capsule again, and tells what led to the failure, a sentence an event.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        footer = {"", "Exit codes: 0 told, 1 no check failed this time, so that there is nothing to tell, 2 bad input."
        })
public final class ExplainCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "CAPSULE", description = "The file that a failed run has written.")
    private Path file = Path.of("");

    @Option(names = "--sentences", paramLabel = "N", description = "The most that are told; 16 if not given.")
    private int sentences = Story.USUAL_SENTENCES;

    @Mixin
    private final PictureOption picture = new PictureOption();

    public ExplainCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (sentences < 1) {
            throw new InvalidInputException("--sentences " + sentences + " must be at least 1");
        }
        picture.requireRoom();
        Capsule capsule = Capsule.read(file);
        PrintStream out = terminal.out();
        Recording recording;
        try (ProgressDisplay progress = ProgressDisplay.ofRun(terminal, true)) {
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
            out.println("no check failed this time: the failure did not come back (" + CommandLines.mention("replay")
                    + " says in what the runs differ)");
            return ExitCode.FAILED;
        }
        out.print(recording.story(sentences).text());
        picture.write(recording, out);
        return ExitCode.HELD;
    }
}
