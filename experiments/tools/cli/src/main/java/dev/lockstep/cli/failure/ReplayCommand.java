package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.ExportOption;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.cli.shared.PictureOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Banner;
import dev.lockstep.results.Verdicts;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.FailureRate;
import dev.lockstep.store.Replay;
import dev.lockstep.study.explore.HuntReport;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep replay}. */
@Command(
        name = "replay",
        customSynopsis = "lockstep replay [OPTIONS] (CAPSULE | --all=DIR)",
        description = "Replay a capsule and verify that the same violation occurs at the same event with the"
                + " same fingerprint. If the code has changed, test whether the same faults still violate"
                + " the check, at the same times, at the same protocol events or with other seeds.%n",
        footer = {"", "Exit codes: 0 passed, 1 a check failed (the same or a different one), 2 bad input, 4 undecided."
        })
public final class ReplayCommand extends Subcommand {

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Target target = new Target();

    @Mixin
    private final PictureOption picture = new PictureOption();

    @Mixin
    private final ExportOption export = new ExportOption();

    /** The argument: one capsule or a directory of them. */
    static final class Target {

        @Parameters(paramLabel = "CAPSULE", description = "The capsule (reproduction file) written by a failed run.")
        private @Nullable Path file;

        @Option(
                names = "--all",
                paramLabel = "DIR",
                description =
                        "Replay every capsule in DIR and its subdirectories as a regression suite, one line each.")
        private @Nullable Path folder;
    }

    public ReplayCommand(Terminal terminal) {
        super(terminal, SharedOption.JSON);
    }

    @Override
    protected int execute() {
        picture.validate();
        if (target.folder != null) {
            if (picture.isRequested()) {
                throw new InvalidInputException(
                        "--picture requires a single capsule and cannot be combined with --all");
            }
            export.rejectWith("--all");
            return new ReplaySuite(session).run(target.folder);
        }
        Path file = target.file == null ? Path.of("") : target.file;
        Capsule capsule = Capsule.read(file);
        try (Exports exports = export.parse(session, null, picture.files())) {
            if (exports.isRequested()) {
                exports.begin(capsule.resolvedScenario(), 1);
            }
            int exitCode = session.isJson() ? new ReplaySuite(session).printJson(file) : replay(file, capsule);
            picture.write(capsule.resolvedScenario(), capsule.seed(), capsule.violation(), session);
            if (exports.isRequested()) {
                export(capsule, exports);
            }
            return exitCode;
        }
    }

    private void export(Capsule capsule, Exports exports) {
        Run run = Runner.prepare(capsule.resolvedScenario(), capsule.seed());
        Exports.Capture capture = exports.attach(Map.of(), run.scenario(), run::record);
        try (ConsoleProgress progress = session.progress("exporting", ConsoleProgress.Unit.VIRTUAL_TIME)) {
            capture.add(run.execute(progress));
        }
        if (!run.fingerprint().equals(capsule.fingerprint())) {
            exports.note("the export has the capsule's scenario, seed and faults, but is another run");
        }
        exports.write();
    }

    private int replay(Path file, Capsule capsule) {
        PrintStream out = session.out();
        out.println("seed " + capsule.seed() + "   scenario "
                + capsule.resolvedScenario().name());
        Violation violation = capsule.violation();
        out.println("expected: "
                + (capsule.showsAssertion() ? "all checks hold up to" : "violation of " + violation.invariant() + " at")
                + " event " + violation.event() + ", " + DurationText.formatNanos(violation.timeNanos())
                + " of virtual time, fingerprint " + capsule.fingerprint());
        Optional<String> otherClasses = capsule.classDifference();
        otherClasses.ifPresent(difference -> out.println("note: " + difference));
        out.flush();
        LastingReplay lasting;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            lasting = LastingReplay.of(capsule, progress.expectingEndAt(violation.timeNanos()), progress::update);
        }
        Replay replay = lasting.replay();
        CheckText.knownFailures(CheckSummary.EMPTY.plus(
                        replay.result().verdict(), replay.result().checks()))
                .forEach(out::println);
        if (replay.reproduced()) {
            out.println(
                    capsule.showsAssertion()
                            ? "reproduced: the same run, which failed a test assertion: " + violation.detail()
                            : "reproduced: " + violation.detail());
            if (!picture.isRequested()) {
                out.println("explain  " + CommandLines.withProtocols(Arguments.explain(file)));
            }
            return ExitCode.of(lasting.verdict(), session);
        }
        out.println(session.colored(new Banner(Verdicts.tone(lasting.verdict().status()), summary(lasting))));
        replay.differences().stream()
                .filter(difference -> !otherClasses.equals(Optional.of(difference)))
                .forEach(difference -> out.println("  " + difference));

        FailureRate rate = capsule.rate();
        if (rate != null && !lasting.outcome().isFailure()) {
            out.println("verify   a replay proves little, because any change can shift its timing. Explore again: "
                    + HuntReport.verification(rate));
        }
        return ExitCode.of(lasting.verdict(), session);
    }

    private static String summary(LastingReplay lasting) {
        Capsule anchored = lasting.anchored();
        if (anchored != null) {
            return "FAILED: the same faults violate the check at the same protocol events:\n  "
                    + anchored.violation().text() + "\n  "
                    + anchored.faults().faults().stream()
                            .map(fault -> fault.text(anchored.resolvedScenario().cluster()))
                            .collect(Collectors.joining("\n  "));
        }
        Capsule reseeded = lasting.otherSeeds().failure();
        if (reseeded != null) {
            return "FAILED: the same faults violate the check with seed " + reseeded.seed() + ":\n  "
                    + reseeded.violation().text() + "\nno check failed with the capsule's own seed:";
        }
        return switch (lasting.outcome()) {
            case PLAN -> "FAILED: the same faults still violate the check, in a different execution";
            case HELD ->
                lasting.whyUndecided() != null
                        ? "UNDECIDED: no check failed, but " + lasting.whyUndecided()
                        : "PASSED: "
                                + Judge.ofChecks(
                                                Expectations.DEFAULT,
                                                lasting.replay().result().checks())
                                        .text()
                                + ", the failure did not recur; "
                                + lasting.otherSeeds().text();
            default -> "FAILED: another check failed";
        };
    }
}
