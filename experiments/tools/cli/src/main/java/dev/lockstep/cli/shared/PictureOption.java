package dev.lockstep.cli.shared;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.story.Recording;
import dev.lockstep.story.RunFormat;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;

/** The {@code --picture} mixin, which writes a space-time diagram. The run is repeated with recording enabled. */
@Internal
public final class PictureOption {

    @Option(
            names = "--picture",
            paramLabel = "FILE",
            converter = PicturePath.class,
            description =
                    "Write the run as .html (a self-contained page with its causal slice and the state of the nodes),"
                            + " .json (Perfetto) or .shiviz (ShiViz), or the log of a hosted library as .log. Repeatable.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--picture-events",
            paramLabel = "N",
            description = "Include the last N events in the diagram. Default: 100000.")
    private int events = Recording.USUAL_EVENTS;

    /** Returns whether a diagram was requested. */
    public boolean isRequested() {
        return !files.isEmpty();
    }

    public Set<Path> files() {
        return new LinkedHashSet<>(files);
    }

    /** Returns the number of most recent events to include. */
    public int events() {
        return events;
    }

    /** Rejects an event count that is too large to record. Called before anything runs. */
    public void validate() {
        if (isRequested()) {
            Recording.requireRoom("--picture-events", events);
        }
    }

    /**
     * Reruns a scenario, writes each requested file and prints its path.
     *
     * @param violation the violation of the original run, or null
     * @throws InvalidInputException if a file cannot be written
     */
    public void write(Scenario scenario, long seed, @Nullable Violation violation, CommandSession session) {
        if (!isRequested()) {
            return;
        }
        Recording recording;
        try (ConsoleProgress progress = session.progress("drawing", ConsoleProgress.Unit.VIRTUAL_TIME)) {
            recording = Recording.of(scenario, seed, violation, events, progress);
        }
        write(recording, session, session.messages());
    }

    /** Writes a recording to each requested file and prints its path. */
    public void write(Recording recording, CommandSession session, PrintStream stream) {
        if (files.stream().anyMatch(file -> RunFormat.of(file) == RunFormat.PICTURE)) {
            readState(recording, session);
        }
        for (Path file : files()) {
            recording.write(file, events);
            stream.println("picture      " + file);
        }
        stream.flush();
    }

    /** Repeats a recorded run to read the state of its nodes, and shows the progress of that. */
    public static void readState(Recording recording, CommandSession session) {
        try (ConsoleProgress progress = session.progress("reading the state", ConsoleProgress.Unit.VIRTUAL_TIME)) {
            long endNanos = Math.round(recording.result().virtualSeconds() * NANOS_PER_SECOND);
            recording.readState(progress.expectingEndAt(endNanos));
        }
    }

    static final class PicturePath implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            return OptionValues.outputFile(text, RunFormat::of);
        }
    }
}
