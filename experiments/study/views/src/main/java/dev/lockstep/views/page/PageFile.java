package dev.lockstep.views.page;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.store.AtomicFiles;
import java.nio.file.Path;
import java.util.Locale;

/** Writes pages to files, in the format that the file extension selects. */
public final class PageFile {

    private static final String HTML = ".html";
    private static final String MARKDOWN = ".md";

    private PageFile() {}

    /**
     * Validates a file name early, before the page is computed.
     *
     * @throws InvalidInputException if it ends in neither {@code .html} nor {@code .md}
     */
    public static void requireKnownFormat(Path file) {
        if (!hasExtension(file, HTML) && !hasExtension(file, MARKDOWN)) {
            throw new InvalidInputException(
                    "file=" + file + " must end in .html, for a page with charts, or in .md, for" + " Markdown");
        }
    }

    /**
     * Writes a page atomically. The same page always produces the same bytes.
     *
     * @throws InvalidInputException if the name ends in neither {@code .html} nor {@code .md}, or the file cannot be
     *     written
     */
    public static void write(Page page, Path file) {
        requireKnownFormat(file);
        AtomicFiles.write(file, hasExtension(file, HTML) ? HtmlWriter.write(page) : MarkdownWriter.write(page));
    }

    /** Like {@link #write}, but Markdown shows charts as images instead of tables. Those of {@code study.md} go to {@code study-figures}. */
    @Internal
    public static void writeWithFigures(Page page, Path file) {
        if (hasExtension(file, MARKDOWN)) {
            FigureFiles figures = new FigureFiles(file);
            AtomicFiles.write(file, MarkdownWriter.write(page, figures::write));
            figures.deleteStale();
        } else {
            write(page, file);
        }
    }

    /** Renders a page as HTML, for callers that serve it instead of writing a file. */
    @Internal
    public static String html(Page page) {
        return HtmlWriter.write(page);
    }

    /** Like {@link #html(Page)}, with trusted markup above the page, and a script that runs after that markup. */
    @Internal
    public static String html(Page page, String navigation, String script) {
        return HtmlWriter.write(page, navigation, script);
    }

    /** Returns the JavaScript source of the charting library. */
    @Internal
    public static String chartScript() {
        return ChartLibrary.load().script();
    }

    /** Returns the stylesheet of pages. */
    @Internal
    public static String style() {
        return ChartLibrary.resource("dev/lockstep/views/page/page.css");
    }

    private static boolean hasExtension(Path file, String extension) {
        Path name = file.getFileName();
        return name != null
                && name.toString().toLowerCase(Locale.ROOT).endsWith(extension)
                && name.toString().length() > extension.length();
    }
}
