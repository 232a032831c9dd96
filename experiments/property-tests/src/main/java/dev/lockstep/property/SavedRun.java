package dev.lockstep.property;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.property.TriedRuns.TriedRun;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.CommandForm;
import dev.lockstep.story.Recording;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A run of a failed property, saved as a capsule and a diagram.
 *
 * @param trace the lines of its causal trace
 * @param links the paths of the files and then the replay command, or the reason why there are none
 */
record SavedRun(List<String> trace, List<String> links) {

    /** Enough for an overview; the diagram has the full trace. */
    private static final int SENTENCES = 8;

    /**
     * Repeats a run and saves it, with the failure of the property if no check fails.
     *
     * @param isCutShort whether to say how shrinking can be continued
     */
    static SavedRun of(TriedRun tried, Path directory, String qualifier, Throwable failure, boolean isCutShort) {
        Run run = Runner.prepare(tried.scenario(), tried.seed());
        RunResult result = run.execute(ProgressListener.NONE);
        if (result.held() && failure instanceof ViolationError) {
            return unsaved(
                    "no check failed when the same scenario and seed ran again," + " so the run is nondeterministic");
        }
        Capsule capsule = result.held() ? Capsule.ofAssertion(run, result, text(failure)) : Capsule.of(run, result);
        try {
            Path file = capsule.write(directory, qualifier);
            Path diagram = file.resolveSibling(file.getFileName().toString().replaceFirst("\\.json$", "") + ".html");
            Recording recording = Recording.of(capsule, ProgressListener.NONE);
            recording.write(diagram, Recording.USUAL_EVENTS);
            String protocol = tried.scenario().protocol();
            List<String> links = new ArrayList<>(List.of(
                    "capsule  " + file, "picture  " + diagram, "replay   " + command("replay", file, protocol)));
            if (isCutShort) {
                // only the test can evaluate its own assertion
                links.add(
                        0,
                        "continue "
                                + (capsule.showsAssertion()
                                        ? "with @Property(shrinking = ShrinkingMode.FULL)"
                                        : command("shrink", file, protocol)));
            }
            return new SavedRun(recording.story(SENTENCES).text().lines().toList(), links);
        } catch (InvalidInputException e) {
            return unsaved(String.valueOf(e.getMessage()));
        }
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

    private static String command(String name, Path capsule, String protocol) {
        return CommandForm.forProtocol(
                Protocols.named(protocol).getClass(), List.of(name, CommandForm.operand(capsule.toString())));
    }
}
