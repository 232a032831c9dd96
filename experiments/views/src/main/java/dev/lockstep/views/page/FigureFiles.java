package dev.lockstep.views.page;

import com.google.common.io.MoreFiles;
import com.google.common.net.UrlEscapers;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Block;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.store.AtomicFiles;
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
        String name = ++count + ".svg";
        AtomicFiles.write(page.resolveSibling(directory).resolve(name), svg);
        return Optional.of(UrlEscapers.urlPathSegmentEscaper().escape(directory).replace(":", "%3A") + "/" + name);
    }
}
