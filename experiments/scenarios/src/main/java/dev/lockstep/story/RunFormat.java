package dev.lockstep.story;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** What a run can be written as. */
public enum RunFormat {
    /** A page with a picture and the story. */
    PICTURE(".html") {
        @Override
        String text(Recording recording, int events) {
            return Picture.html(recording, Storyteller.of(recording).tell(Story.USUAL_SENTENCES), events);
        }
    },
    /** The trace events of Chrome, for Perfetto. */
    TRACE(".json") {
        @Override
        String text(Recording recording, int events) {
            return PerfettoTrace.text(recording, recording.latest(events));
        }
    },
    /** A log for ShiViz. */
    SHIVIZ(".shiviz") {
        @Override
        String text(Recording recording, int events) {
            return ShivizLog.text(recording, recording.latest(events));
        }
    },
    /** The lines that hosted libraries have logged, as plain text. */
    LOG(".log") {
        @Override
        String text(Recording recording, int events) {
            List<String> lines = recording.log(events);
            return (lines.isEmpty() ? "no library has logged a line" : String.join("\n", lines)) + "\n";
        }
    };

    private final String ending;

    RunFormat(String ending) {
        this.ending = ending;
    }

    /**
     * The format that a file's name asks for.
     *
     * @throws InvalidInputException if it asks for none
     */
    public static RunFormat of(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        for (RunFormat format : values()) {
            if (name.endsWith(format.ending) && name.length() > format.ending.length()) {
                return format;
            }
        }
        throw new InvalidInputException("file=" + file
                + " must end in .html (space-time diagram), .json (Perfetto), .shiviz (ShiViz) or .log (library log)");
    }

    abstract String text(Recording recording, int events);

    void write(Recording recording, int events, Path file) {
        AtomicFiles.write(file, text(recording, events));
    }
}
