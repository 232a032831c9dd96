package dev.lockstep.experiment;

import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.page.AxisRange;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.FigureNotes;
import dev.lockstep.page.Form;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Page;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Section;
import dev.lockstep.page.Series;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Frame;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.chart.DataCharts.MapPlot;
import dev.lockstep.views.chart.DataCharts.Plot;
import dev.lockstep.views.page.ChartImage;
import dev.lockstep.views.page.FigureStyle;
import dev.lockstep.views.page.PageFile;
import java.awt.image.BufferedImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A figure from a {@link DataTable}. Its axes are linear unless they are changed. Instances are immutable. */
public final class Figure {
    private static final int MAX_LINES = 500;
    private static final int MAX_PRINTED_NOTES = 5;

    /** The place of a legend, outside the plot. */
    public enum Legend {
        TOP,
        BOTTOM,
        RIGHT,
        NONE
    }

    /** A {@link Chart} or a {@link HeatMap}. */
    private final Block data;

    private final FigureNotes text;
    private final FigureStyle style;
    private final AxisRange xRange;
    private final AxisRange yRange;
    private final Optional<NotPassed> whyNotPassed;

    @Internal
    public Figure(Plot plot) {
        this(plot.chart(), plot.text(), FigureStyle.DEFAULT, AxisRange.OF_DATA, AxisRange.OF_DATA, Optional.empty());
        requireLines(plot.chart().plotted().size());
    }

    @Internal
    public Figure(MapPlot plot) {
        this(plot.map(), plot.text(), FigureStyle.DEFAULT, AxisRange.OF_DATA, AxisRange.OF_DATA, Optional.empty());
        requireLines(plot.map().values().size());
    }

    private Figure(
            Block data,
            FigureNotes text,
            FigureStyle style,
            AxisRange xRange,
            AxisRange yRange,
            Optional<NotPassed> whyNotPassed) {
        this.whyNotPassed = whyNotPassed;
        this.data = data;
        this.text = text;
        this.style = style;
        this.xRange = xRange;
        this.yRange = yRange;
        requireRange(x(), xRange);
        requireRange(y(), yRange);
    }

    /** Rejects a figure with more lines than can be told apart or drawn in seconds. */
    @Internal
    public static void requireLines(long lines) {
        if (lines > MAX_LINES) {
            throw new InvalidInputException("lines=" + lines + " must be at most " + MAX_LINES
                    + " in a figure: select fewer rows or metrics, or save the table as .csv");
        }
    }

    /** Returns a copy with a logarithmic x axis. A note counts the points at or below 0. */
    public Figure logX() {
        return with(logarithmic(x()), y());
    }

    /** Like {@link #logX}, for the y axis. */
    public Figure logY() {
        return with(x(), logarithmic(y()));
    }

    /** Returns a copy with these titles of the axes, which include any unit. */
    public Figure titles(String x, String y) {
        return xTitle(x).yTitle(y);
    }

    /** Like {@link #titles}, for the x axis alone. */
    public Figure xTitle(String title) {
        return with(titled(x(), title), y());
    }

    /** Like {@link #titles}, for the y axis alone. */
    public Figure yTitle(String title) {
        return with(x(), titled(y(), title));
    }

    /** Returns a copy with a title above it. By default a figure has none, and leaves that to its caption. */
    public Figure title(String title) {
        return new Figure(data, text, style.withTitle(title), xRange, yRange, whyNotPassed);
    }

    /**
     * Returns a copy whose SVG has this size in pixels, and whose PDF has it in points. The text keeps its size, and the default width
     * of 400 suits one column of a paper. An {@code .html} file always fits its window.
     *
     * @throws IllegalArgumentException unless both are from 120 to 2,000
     */
    public Figure size(int width, int height) {
        return new Figure(data, text, style.withSize(width, height), xRange, yRange, whyNotPassed);
    }

    /** Returns a copy with its legend elsewhere than at the top. An {@code .html} file needs it there, as a control. */
    public Figure legend(Legend place) {
        if (data instanceof HeatMap) {
            throw new InvalidInputException(
                    "legend=" + place + " needs a figure with lines, bars or boxes, not a heat map");
        }
        return new Figure(data, text, style.withLegend(place.name()), xRange, yRange, whyNotPassed);
    }

    /**
     * Returns a copy whose x axis has these ends, in its unit. The data decide an infinite one. A note counts the hidden points.
     *
     * @throws IllegalArgumentException unless the axis is numeric and {@code min < max}; on a logarithmic axis, unless both are above 0
     */
    public Figure xRange(double min, double max) {
        return new Figure(data, text, style, new AxisRange(min, max), yRange, whyNotPassed);
    }

    /** Like {@link #xRange}, for the y axis. */
    public Figure yRange(double min, double max) {
        return new Figure(data, text, style, xRange, new AxisRange(min, max), whyNotPassed);
    }

    /** Like {@link #save(Path)}. */
    public Figure save(String file) {
        return save(Path.of(file));
    }

    /**
     * Writes an {@code .svg}, {@code .pdf}, {@code .png} or {@code .html} file, and returns this figure. The picture shows failed checks
     * and bounds. Other notes go into the file's metadata, and to standard error.
     *
     * @throws IllegalArgumentException if the file has another extension or cannot be written, a range hides every point, or the size
     *     leaves no room for the data; for a PDF or PNG, also if the machine has no fonts, or cannot paint a label as it is written
     */
    public Figure save(Path file) {
        print(file + ": ", write(file));
        return this;
    }

    /** Like {@link #save(Path)}, but returns the notes for the terminal. */
    @Internal
    public List<String> write(Path file) {
        requireFormat(file);
        InputFiles.requireKept(file);
        if (ChartImage.FORMATS.contains(FrameFiles.extension(file))) {
            return first(ChartImage.write(shown(), notes(), style, file));
        }
        PageFile.write(new Page(name(), "", List.of(new Section("Figure", blocks()))), file);
        return List.of();
    }

    /** Returns the figure for a page, between its problems and its notes. */
    List<Block> blocks() {
        FigureNotes notes = notes();
        List<Block> blocks = new ArrayList<>();
        notes.problems().forEach(line -> blocks.add(new Banner(Tone.BAD, line)));
        blocks.add(shown());
        notes.all().forEach(line -> blocks.add(new Prose(line)));
        return blocks;
    }

    /** Returns a copy that knows why the runs behind it did not pass. */
    Figure ofRuns(Optional<NotPassed> whyNot) {
        return new Figure(data, text, style, xRange, yRange, whyNot);
    }

    Optional<NotPassed> whyNotPassed() {
        return whyNotPassed;
    }

    private static List<String> first(List<String> notes) {
        return notes.size() <= MAX_PRINTED_NOTES
                ? notes
                : Frame.plus(
                        notes.subList(0, MAX_PRINTED_NOTES - 1),
                        (notes.size() - MAX_PRINTED_NOTES + 1) + " more notes are in the metadata of the file.");
    }

    static void print(String prefix, List<String> notes) {
        notes.forEach(note -> ConsoleText.adapted(System.err).println(prefix + note));
    }

    /** Rejects a file that no figure can be written to on this machine. */
    @Internal
    public static void requireFormat(Path file) {
        String format = FrameFiles.extension(file);
        if (ChartImage.FORMATS.contains(format)) {
            ChartImage.requireSupport(format);
        } else if (!format.equals("html")) {
            throw new InvalidInputException("file=" + file + " must end in .svg, .pdf, .png or .html");
        }
    }

    /** Returns the pixels of the PNG, and prints its notes on standard error. A notebook displays them if this call ends a cell. */
    public BufferedImage image() {
        return ChartImage.pixels(shown(), notes(), style, notes -> print("", notes));
    }

    private ChartAxis x() {
        return data instanceof HeatMap map ? map.x() : ((Chart) data).x();
    }

    private ChartAxis y() {
        return data instanceof HeatMap map ? map.y() : ((Chart) data).y();
    }

    String name() {
        return !style.title().isEmpty()
                ? style.title()
                : data instanceof HeatMap map ? map.title() : ((Chart) data).title();
    }

    private Block shown() {
        return data instanceof Chart chart
                ? new Chart(
                        name(),
                        x().within(xRange.or(x().range())),
                        y().within(yRange.or(y().range())),
                        chart.series(),
                        chart.bands())
                : data;
    }

    private FigureNotes notes() {
        List<Series> all = data instanceof Chart chart ? chart.series() : List.of();
        List<String> intervals = all.stream()
                .filter(series -> series.points().stream().anyMatch(point -> point.low() != null))
                .map(series -> series.form() == Form.BOXES || series.form() == Form.QUARTILES
                        ? "Boxes show the quartiles, and whiskers the lowest and the highest value."
                        : "Whiskers and bands are 95 % confidence intervals over the seeds.")
                .distinct()
                .toList();
        return text.after(intervals).after(hidden());
    }

    /** Returns a note if the ranges hide points. A box is hidden, at least in part, if one of its values is. */
    private List<String> hidden() {
        long all = 0;
        long outside = 0;
        long cut = 0;
        for (Series series : data instanceof Chart chart ? chart.plotted() : List.<Series>of()) {
            for (Point point : series.points()) {
                if (!Double.isNaN(point.y())) {
                    boolean isBox = series.form() == Form.BOXES;
                    double low = isBox ? Objects.requireNonNull(point.low()) : point.y();
                    double high = isBox ? Objects.requireNonNull(point.high()) : point.y();
                    all++;
                    outside += xRange.hides(point.x()) || high < yRange.min() || low > yRange.max() ? 1 : 0;
                    cut += xRange.hides(point.x()) || yRange.hides(low) || yRange.hides(high) ? 1 : 0;
                }
            }
        }
        if (all > 0 && outside == all) {
            throw new InvalidInputException("the ranges must include a point, but hide all; their units are those of "
                    + x().title() + " and " + y().title());
        }
        return cut == 0
                ? List.of()
                : List.of("The ranges of the axes hide " + NumberFormats.countedOf(cut, all, "point") + ".");
    }

    private static void requireRange(ChartAxis axis, AxisRange range) {
        if (axis.hasCategories() && !range.equals(AxisRange.OF_DATA)) {
            throw new InvalidInputException("axis=" + axis.name() + " must be numeric to have a range");
        } else if (axis.scale() == Scale.LOGARITHMIC) {
            range.requirePositive();
        }
    }

    private static ChartAxis titled(ChartAxis axis, String title) {
        return new ChartAxis(title, "", axis.scale(), axis.categories(), axis.range());
    }

    private static ChartAxis logarithmic(ChartAxis axis) {
        if (axis.hasCategories()) {
            throw new InvalidInputException("axis=" + axis.name() + " must be numeric to be logarithmic");
        }
        return new ChartAxis(axis.name(), axis.unit(), Scale.LOGARITHMIC, axis.categories());
    }

    private Figure with(ChartAxis x, ChartAxis y) {
        if (data instanceof HeatMap map) {
            HeatMap changed = new HeatMap(
                    map.title(),
                    x,
                    y,
                    map.measure(),
                    map.values(),
                    map.lowerBounds(),
                    map.unreliable(),
                    map.minColorSpan());
            return new Figure(changed, text, style, xRange, yRange, whyNotPassed);
        }
        Chart chart = (Chart) data;
        Plot plot = new Plot(new Chart(chart.title(), x, y, chart.series(), chart.bands()), text);
        return new Figure(plot.chart(), plot.text(), style, xRange, yRange, whyNotPassed);
    }
}
