package dev.lockstep.views.page;

import com.google.common.io.MoreFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.library.Libraries;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.store.AtomicFiles;
import java.awt.image.BufferedImage;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Draws a chart or a heat map without a browser, with problems in red and notes in the metadata. Thread-safe. This class refers to
 * none of the libraries that draw, so they are loaded only for a figure, and after their versions have been checked.
 */
@Internal
public final class ChartImage {
    /** The extensions of the files that it writes. */
    public static final Set<String> FORMATS = Set.of("svg", "pdf", "png");

    private ChartImage() {}

    /** Rejects a machine that cannot write one of the {@link #FORMATS}. Commands call it before the first run. */
    public static void requireSupport(String format) {
        Libraries.FIGURES.require();
        if (!format.equals("svg")) {
            Libraries.PAINTED_FIGURES.require();
            FigureFont.require();
        }
    }

    /** Returns a chart as pixels, and passes on the notes that they lack. */
    public static BufferedImage pixels(Block chart, FigureNotes text, FigureStyle style, Consumer<List<String>> notes) {
        requireSupport("png");
        ChartScripts.Drawing drawing = ChartScripts.draw(chart, text, style);
        notes.accept(drawing.notes());
        return SvgPainter.pixels(drawing.svg());
    }

    /** Writes a chart atomically, to a file in one of the {@link #FORMATS}. Returns the notes that its picture lacks. */
    public static List<String> write(Block chart, FigureNotes text, FigureStyle style, Path file) {
        String format = MoreFiles.getFileExtension(file).toLowerCase(Locale.ROOT);
        if (!FORMATS.contains(format)) {
            throw new InvalidInputException("file=" + file + " must end in .svg, .pdf or .png");
        }
        requireSupport(format);
        ChartScripts.Drawing drawing = ChartScripts.draw(chart, text, style);
        String svg = drawing.svg();
        if (format.equals("svg")) {
            AtomicFiles.write(file, svg);
        } else {
            String notes = String.join("\n", drawing.notes());
            byte[] bytes = format.equals("pdf") ? SvgPainter.pdf(svg, notes) : SvgPainter.png(svg, notes);
            AtomicFiles.write(file, channel -> Channels.newOutputStream(channel).write(bytes));
        }
        return drawing.notes();
    }
}
