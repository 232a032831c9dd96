package dev.lockstep.cli;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.story.Recording;
import dev.lockstep.story.RunFormat;
import java.io.PrintStream;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** {@code --picture}, for each command that has a run to show: a mixin. The run is carried out again to be recorded. */
@Internal
public final class PictureOption {

    @Option(
            names = "--picture",
            paramLabel = "FILE",
            converter = PicturePath.class,
            description = "Draws the run: nodes as lanes, messages as arrows, and the story of a failure beside it, on"
                    + " one self-contained page if FILE ends in .html; .json is for Perfetto, .shiviz for ShiViz. May be"
                    + " repeated.")
    private List<Path> files = new ArrayList<>();

    @Option(names = "--picture-events", paramLabel = "N", description = "Draws the last N events; 100000 if not given.")
    private int events = Recording.USUAL_EVENTS;

    /** Whether a picture was asked for. */
    public boolean isWanted() {
        return !files.isEmpty();
    }

    /** How many of the latest events are to be drawn. */
    public int events() {
        return events;
    }

    /** Refuses a number of events that cannot be kept, before anything is run. */
    public void requireRoom() {
        if (isWanted()) {
            Recording.requireRoom("--picture-events", events);
        }
    }

    /**
     * Runs a scenario again, writes each file that was asked for, and says so.
     *
     * @param violation that showed, or null
     * @param stream where the names of the files are printed
     * @throws InvalidInputException if a file cannot be written
     */
    public void write(
            Scenario scenario, long seed, @Nullable Violation violation, Terminal terminal, PrintStream stream) {
        if (!isWanted()) {
            return;
        }
        Recording recording;
        try (ProgressDisplay progress = ProgressDisplay.ofRun(terminal, true, "drawing")) {
            recording = Recording.of(scenario, seed, violation, events, progress);
        }
        write(recording, stream);
    }

    /** Writes what was recorded to each file that was asked for, and says so. */
    public void write(Recording recording, PrintStream stream) {
        for (Path file : new LinkedHashSet<>(files)) {
            recording.write(file, events);
            stream.println("picture      " + file);
        }
        stream.flush();
    }

    /** A file that a picture can be written to: looked at before the work, so that nobody waits for what cannot be kept. */
    static final class PicturePath implements ITypeConverter<Path> {

        @Override
        public Path convert(String text) {
            try {
                Path file = Path.of(text);
                RunFormat.of(file);
                ReportOption.requireWritable(file);
                return file;
            } catch (InvalidInputException e) {
                throw new TypeConversionException(String.valueOf(e.getMessage()));
            } catch (InvalidPathException e) {
                throw new TypeConversionException("file=" + text + " must be the name of a file");
            }
        }
    }
}
