package dev.lockstep.cli.failure;

import dev.lockstep.cli.CommandLines;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.JsonOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.PictureOption;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.CheckText;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.Replay;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep replay}. */
@Command(
        name = "replay",
        description = "Runs the failed run of a capsule again and says whether the same violation shows at the same"
                + " event with the same fingerprint. If not, as the code has changed, it tries whether the same faults"
                + " still break the same check: at the same times, or at the same points of the protocol.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        footer = {
            "",
            "Exit codes: 1 a check failed again, the same or another; 0 no check failed this time, the failure did not",
            "come back; 2 bad input."
        })
public final class ReplayCommand implements Callable<Integer> {

    private final Terminal terminal;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private What what = new What();

    @Mixin
    private final JsonOption json = new JsonOption();

    @Mixin
    private final PictureOption picture = new PictureOption();

    /** One capsule or many. */
    static final class What {

        @Parameters(paramLabel = "CAPSULE", description = "The file that a failed run has written.")
        private @Nullable Path file;

        @Option(
                names = "--all",
                paramLabel = "DIR",
                description = "Replays all capsules of a folder, with a line for each: a regression suite.")
        private @Nullable Path folder;
    }

    public ReplayCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        picture.requireRoom();
        if (what.folder != null) {
            if (picture.isWanted()) {
                throw new InvalidInputException("--picture draws one run: name its capsule in place of --all");
            }
            return new ReplaySuite(terminal, json.isGiven()).run(what.folder);
        }
        Path file = what.file == null ? Path.of("") : what.file;
        Capsule capsule = Capsule.read(file);
        int exitCode = json.isGiven() ? ReplaySuite.print(file, terminal.out()) : replay(file, capsule);
        if (picture.isWanted()) {
            picture.write(
                    capsule.resolvedScenario(), capsule.seed(), capsule.violation(), terminal, json.messages(terminal));
        }
        return exitCode;
    }

    private int replay(Path file, Capsule capsule) {
        PrintStream out = terminal.out();
        out.println("seed " + capsule.seed() + "   scenario "
                + capsule.resolvedScenario().name());
        Violation violation = capsule.violation();
        out.println("expected: "
                + (capsule.showsAssertion() ? "all checks hold up to" : "violation of " + violation.invariant() + " at")
                + " event " + violation.event() + ", " + DurationText.formatNanos(violation.timeNanos())
                + " of virtual time, fingerprint " + capsule.fingerprint());
        out.flush();
        LastingReplay lasting;
        try (ProgressDisplay progress = ProgressDisplay.ofRun(terminal, true)) {
            lasting = LastingReplay.of(capsule, progress);
        }
        Replay replay = lasting.replay();
        if (replay.reproduced()) {
            out.println(
                    capsule.showsAssertion()
                            ? "reproduced: the same run, in whose result a test found: " + violation.detail()
                            : "reproduced: " + violation.detail());
            if (!picture.isWanted()) {
                out.println("explain  " + CommandLines.explain(file));
            }
            return ExitCode.FAILED;
        }
        out.println(summary(lasting));
        replay.differences().forEach(difference -> out.println("  " + difference));
        return lasting.outcome().isFailure() ? ExitCode.FAILED : ExitCode.HELD;
    }

    private static String summary(LastingReplay lasting) {
        Capsule anchored = lasting.anchored();
        if (anchored != null) {
            return "NOT reproduced as it was, but by the same faults at the same points of the protocol:\n  "
                    + anchored.violation().text() + "\n  "
                    + anchored.faults().toString().replace("\n", "\n  ");
        }
        return switch (lasting.outcome()) {
            case PLAN -> "NOT reproduced: a check failed, but another run led to it: the same faults still break it";
            case HELD ->
                "NOT reproduced: "
                        + CheckText.verdict(lasting.replay().result().checks())
                        + ", the failure did not come back";
            default -> "NOT reproduced: a check failed, but another run led to it";
        };
    }
}
