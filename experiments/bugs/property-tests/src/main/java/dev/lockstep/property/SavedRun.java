package dev.lockstep.property;

import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CommandForm;
import dev.lockstep.story.Recording;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import tools.jackson.databind.node.StringNode;

/**
 * A run of a failed test, saved as a capsule and a diagram.
 *
 * @param trace the lines of its causal trace
 * @param links the paths of the files and then the replay command, or the reason why there are none
 */
record SavedRun(List<String> trace, List<String> links) {

    /** The name of the violation of a run that has too many events. */
    static final String EVENT_LIMIT = "event-limit";

    /** Enough for an overview; the diagram has the full trace. */
    private static final int SENTENCES = 8;

    private static final int MAX_STEP_LINES = 7;
    private static final int MAX_TRACE_LINES = 14;

    /**
     * Repeats a run of a property and saves it, with the failure of the property if no check fails.
     *
     * @param isCutShort whether to say how shrinking can be continued
     */
    static SavedRun of(TriedRun tried, Path directory, String qualifier, Throwable failure, boolean isCutShort) {
        Capsule capsule = capsule(tried, failure).orElse(null);
        if (capsule == null) {
            return unsaved("no check failed when the same scenario and seed ran again, so the run is nondeterministic");
        }
        return of(capsule, directory, qualifier, ProgressListener.NONE, (links, file) -> {
            links.add("replay   " + command("replay", file, capsule));
            if (isCutShort) {
                // only the test can evaluate its own assertion
                links.add(
                        0,
                        "continue "
                                + (capsule.showsAssertion()
                                        ? "with @Property(shrinking = ShrinkingMode.FULL)"
                                        : command("shrink", file, capsule)));
            }
        });
    }

    /** Repeats a run of a failed property. Returns empty if its violation does not recur. */
    static Optional<Capsule> capsule(TriedRun tried, Throwable failure) {
        Run run = Runner.prepare(tried.scenario(), tried.seed()).likelyToFail();
        RunResult result = run.execute(ProgressListener.NONE);
        if (!result.held()) {
            return Optional.of(Capsule.of(run, result));
        }
        return failure instanceof ViolationError
                ? Optional.empty()
                : Optional.of(Capsule.ofAssertion(run, result, text(failure)));
    }

    /** Saves a capsule for a test that is not a property, with the line of Java that replays it. */
    static SavedRun of(Capsule capsule, Path directory, String qualifier) {
        return of(
                capsule, directory, qualifier, ProgressListener.interruptible(ProgressListener.NONE), (links, file) -> {
                    Path project = Path.of("").toAbsolutePath();
                    String path = (file.startsWith(project) ? project.relativize(file) : file).toString();
                    // a JSON string is also a Java literal
                    StringNode literal = StringNode.valueOf(path.replace(File.separatorChar, '/'));
                    links.add("replay   Simulations.replay(Path.of(" + literal + "));");
                    if (CommandForm.current().isAvailable()) {
                        links.add("or       " + command("replay", file, capsule));
                    }
                });
    }

    private static SavedRun of(
            Capsule capsule,
            Path directory,
            String qualifier,
            ProgressListener progress,
            BiConsumer<List<String>, Path> addCommands) {
        try {
            Path file = capsule.write(directory, qualifier);
            Recording recording = Recording.of(capsule, progress);
            List<String> links =
                    new ArrayList<>(List.of("capsule  " + file, "picture  " + recording.writeBeside(file)));
            addCommands.accept(links, file);
            return new SavedRun(recording.story(SENTENCES).text().lines().toList(), links);
        } catch (InvalidInputException e) {
            return unsaved(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Throws an {@link AssertionError} that explains the violation of this run's capsule, unless it says nothing about
     * the system.
     *
     * @return the exception to throw instead
     */
    NoVerdictException fail(Capsule capsule, List<String> notes) {
        Violation violation = capsule.violation();
        List<String> steps = ViolationError.steps(capsule.resolvedScenario());
        List<String> lines = new ArrayList<>(List.of(Abridge.oneLine(violation.text())));
        lines.addAll(notes);
        lines.add(steps.isEmpty() ? "faults   none" : "faults");
        Abridge.head(steps.stream().map(step -> "  " + Abridge.oneLine(step)).toList(), MAX_STEP_LINES, "capsule")
                .forEach(lines::add);
        lines.add("trace");
        Abridge.trace(trace, MAX_TRACE_LINES, "picture").forEach(line -> lines.add("  " + line));
        lines.addAll(links);
        String message = String.join("\n", lines);
        String cause = switch (violation.invariant()) {
            case FailedCode.OBSERVER -> "a check threw an exception";
            case EVENT_LIMIT -> "a run reached the event limit";
            default -> throw Abridge.withUsersFrames(new AssertionError(message));
        };
        return Abridge.withUsersFrames(new NoVerdictException(cause + ", so the system has no verdict\n" + message));
    }

    /** Returns the failure message on one line. Assertion messages often span several. */
    private static String text(Throwable failure) {
        return Objects.requireNonNullElse(
                        failure.getMessage(), failure.getClass().getName())
                .strip()
                .replaceAll("\\s+", " ");
    }

    private static SavedRun unsaved(String reason) {
        return new SavedRun(List.of(), List.of("no capsule: " + reason));
    }

    private static String command(String name, Path file, Capsule capsule) {
        return CommandForm.forProtocol(
                Protocols.named(capsule.resolvedScenario().protocol()).getClass(), Arguments.of(name, file));
    }
}
