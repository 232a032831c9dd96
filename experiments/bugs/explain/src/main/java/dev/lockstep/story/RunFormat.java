package dev.lockstep.story;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The formats in which a recorded run can be exported. */
public enum RunFormat {
    /** An HTML page with the causal slice, the state of the nodes and a space-time diagram. */
    PICTURE(".html") {
        @Override
        String text(Recording recording, int events) {
            return SpaceTimeDiagram.html(recording, events);
        }
    },
    /** Chrome's trace event format, for Perfetto. */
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

    private final String extension;

    RunFormat(String extension) {
        this.extension = extension;
    }

    /**
     * Returns the format that a file's extension selects.
     *
     * @throws InvalidInputException if the extension is unknown
     */
    public static RunFormat of(Path file) {
        String name = String.valueOf(file.getFileName()).toLowerCase(Locale.ROOT);
        for (RunFormat format : values()) {
            if (name.endsWith(format.extension) && name.length() > format.extension.length()) {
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
