package dev.lockstep.views.page;

import com.google.common.io.MoreFiles;
import com.google.common.net.UrlEscapers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Block;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.store.AtomicFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes the charts of a Markdown file as numbered SVG files, in a directory next to it. */
final class FigureFiles {
    private static final FigureStyle STYLE = new FigureStyle("", 640, 0, "TOP");

    /** The page has the problems and notes as text. */
    private static final FigureNotes NO_NOTES = new FigureNotes(List.of(), List.of(), List.of());

    private final Path page;
    private final String directory;
    private int count;

    FigureFiles(Path page) {
        this.page = page;
        this.directory = MoreFiles.getNameWithoutExtension(page) + "-figures";
    }

    /** Writes the next figure, and returns its relative URL. Empty if its labels leave no room for the data. */
    Optional<String> write(Block chart) {
        ChartImage.requireSupport("svg");
        String svg;
        try {
            svg = ChartScripts.draw(chart, NO_NOTES, STYLE).svg();
        } catch (InvalidInputException crowded) {
            return Optional.empty();
        }
        Path file = numbered(++count);
        AtomicFiles.write(file, svg);
        return Optional.of(
                UrlEscapers.urlPathSegmentEscaper().escape(directory).replace(":", "%3A") + "/" + file.getFileName());
    }

    /** Deletes the further figures of an earlier report. Their numbers have no gaps, so a file such as {@code 2024.svg} is the user's. */
    void deleteStale() {
        for (int number = count + 1; Files.isRegularFile(numbered(number)); number++) {
            try {
                Files.delete(numbered(number));
            } catch (IOException e) {
                throw new InvalidInputException(
                        "file=" + numbered(number) + " of an earlier report cannot be deleted: "
                                + AtomicFiles.reason(e),
                        e);
            }
        }
    }

    private Path numbered(int number) {
        return page.resolveSibling(directory).resolve(number + ".svg");
    }
}
