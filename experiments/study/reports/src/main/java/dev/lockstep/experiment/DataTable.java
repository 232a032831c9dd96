package dev.lockstep.experiment;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Reshaping;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.study.StoredFrames;
import dev.lockstep.study.query.QueryFiles;
import dev.lockstep.study.query.RecordedRuns;
import dev.lockstep.study.real.StoredRealRuns;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.StoredThresholds;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.chart.DataCharts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data of a result or a {@link Query}: one row for each cell, seed, period, node and kind, and one column for each metric.
 * Instances are immutable.
 */
public final class DataTable {
    private final Frame frame;
    private final Optional<NotPassed> whyNotPassed;

    /** The source of the rows, if they are a query's and unchanged. They have formats of their own. */
    private final @Nullable RecordedRuns recorded;

    /** Null if the caller protects its inputs. */
    private final @Nullable List<Scenario> scenarios;

    /** What a {@linkplain #derive derived} column is computed from. */
    public interface Row {
        /** Returns the value in a column. */
        double get(Metric metric);

        /** Returns any metric of the whole run, such as the number of its operations. */
        double ofRun(Metric metric);

        /** Returns one of the {@link #labels}. */
        String label(String column);
    }

    /** Wraps the rows of runs that have ended. */
    @Internal
    public DataTable(RecordedRuns runs) {
        this(runs, null);
    }

    DataTable(RecordedRuns runs, @Nullable List<Scenario> scenarios) {
        this(runs.frame(), NotPassed.of(runs.problems(), runs.hasFailed(), runs.areChecked()), scenarios, runs);
    }

    DataTable(Frame frame, Optional<NotPassed> whyNotPassed, @Nullable List<Scenario> scenarios) {
        this(frame, whyNotPassed, scenarios, null);
    }

    private DataTable(
            Frame frame,
            Optional<NotPassed> whyNotPassed,
            @Nullable List<Scenario> scenarios,
            @Nullable RecordedRuns recorded) {
        this.recorded = recorded;
        this.frame = frame;
        this.whyNotPassed = whyNotPassed;
        this.scenarios = scenarios;
    }

    /**
     * Returns the means over the seeds, with their 95 % intervals. A mean is absent unless every seed has a value. Requests are first
     * averaged within their run. A table of means returns the same rows.
     *
     * @throws IllegalArgumentException after {@link #quantile}
     */
    public DataTable means() {
        if (frame.isOfQuantiles()) {
            throw new InvalidInputException("means() must not follow quantile(), which has already reduced the seeds");
        }
        return with(frame.means());
    }

    /**
     * Like {@link #means}, for a quantile over the seeds, or over all their requests. Only the former has an interval.
     *
     * @param share above 0 and below 1; 0.5 is the median
     * @throws IllegalArgumentException if the table has no row for each seed, as after {@link #means}
     */
    public DataTable quantile(double share) {
        return with(frame.quantile(share));
    }

    /**
     * Returns the rows in which a label has this value, given as in {@link Experiment#vary}. A run that lacks the chosen period, node or
     * kind keeps one row without values, so that no mean omits it. {@link #assertPassed} still covers all runs.
     *
     * @throws IllegalArgumentException if no row has the value
     */
    public DataTable where(String column, Object value) {
        return with(frame.showing(column).where(column, Parameter.text(value)));
    }

    /**
     * Returns a copy with a further column. Its value is absent if the function reads an absent one, or is not finite. If it reads a lower
     * bound, its value is a lower bound if it grows with that one, and absent if it falls.
     *
     * @param column has the name and the unit, as from {@code Metric.number}
     * @param function must have no side effects, because it is also called with higher values in place of a lower bound
     * @throws IllegalArgumentException if the name is taken, or the table has no row for each seed, as after {@link #means}
     */
    public DataTable derive(Metric column, ToDoubleFunction<Row> function) {
        return with(DerivedColumn.addTo(frame, column, function));
    }

    /**
     * Returns the rows of several tables, with their names in a new first label. A parameter that a table lacks is empty in its rows.
     *
     * @param tables in the order of the map
     * @throws IllegalArgumentException unless they have the same metrics and units, and all or none have a row for each seed
     */
    public static DataTable concat(String label, Map<String, DataTable> tables) {
        if (tables.isEmpty()) {
            throw new InvalidInputException("tables={} must have at least one table");
        }
        Optional<NotPassed> whyNotPassed = tables.entrySet().stream()
                .flatMap(part -> part.getValue().whyNotPassed.stream().map(why -> why.named(part.getKey())))
                .reduce(NotPassed::and);
        List<Scenario> scenarios = tables.values().stream()
                .flatMap(part -> Stream.ofNullable(part.scenarios))
                .flatMap(List::stream)
                .toList();
        return new DataTable(
                Reshaping.concat(label, Maps.transformValues(tables, part -> part.frame)), whyNotPassed, scenarios);
    }

    /** Like {@link #concat(String, Map)}, for two tables. */
    public static DataTable concat(
            String label, String firstName, DataTable first, String secondName, DataTable second) {
        return concat(label, ImmutableMap.of(firstName, first, secondName, second));
    }

    /**
     * Returns the runs that a sweep, or an experiment on real threads, has stored in its directory.
     *
     * @throws IllegalArgumentException if the runs are unfinished, or no run of a sweep has one of the metrics
     */
    public static DataTable read(Path directory, Metric first, Metric... others) {
        List<Metric> metrics = Lists.asList(first, others);
        if (StoredRealRuns.areIn(directory)) {
            return stored(new StoredRealRuns(directory).table(metrics), false);
        }
        // a sweep does not store whether an unmet threshold was crossed or undecided
        return stored(
                StoredFrames.read(directory, metrics),
                StoredThresholds.unmetIn(directory).findAny().isPresent());
    }

    /** Like {@link RealThreadsResult#timeline}, for the runs that are stored in a directory. */
    public static DataTable readTimeline(Path directory, Metric first, Metric... others) {
        return stored(new StoredRealRuns(directory).timeline(Lists.asList(first, others)), false);
    }

    private static DataTable stored(Frame frame, boolean missesThreshold) {
        boolean hasFailed = missesThreshold
                || frame.rows().stream()
                        .map(Frame.Row::verdict)
                        .anyMatch(List.of(RunValues.FAILED, RunValues.CROSSED)::contains);
        return new DataTable(frame, NotPassed.of(frame.problems(), hasFailed, true), List.of());
    }

    /**
     * Returns a copy whose files, figures and text show a label, a metric or a value of a parameter under another name. A metric keeps its
     * unit, unless the name ends with one in parentheses. Other methods still take the old name of a label or metric, but the new one of a value.
     *
     * @throws IllegalArgumentException if the table has no such name
     */
    public DataTable rename(String old, String shown) {
        return with(Reshaping.rename(frame, old, shown));
    }

    /**
     * Returns a copy with a further parameter, computed from the others.
     *
     * @param function gets the value of each label by its name
     * @param replaced the parameters to remove, so that they split no line of a figure
     * @throws IllegalArgumentException if the name is taken, or two rows would have the same labels
     */
    public DataTable deriveLabel(String name, Function<UnaryOperator<String>, Object> function, String... replaced) {
        return with(Reshaping.deriveLabel(
                frame,
                name,
                row -> Parameter.text(function.apply(label -> Reshaping.parameter(frame, row, label))),
                List.of(replaced)));
    }

    /** Returns the rows of the cells that pass a test, which gets the value of each parameter by its name. */
    public DataTable filter(Predicate<UnaryOperator<String>> test) {
        return with(Reshaping.filter(frame, test));
    }

    /**
     * Returns the {@link #means} of the row in which a metric is highest, among the rows that differ only in a label. That label becomes
     * the last column, and a caveat says if it has the largest value that was tried. The values are absent if one of those rows lacks the metric.
     */
    public DataTable max(String label, Metric metric) {
        return with(Reshaping.maximum(frame, label, metric));
    }

    /**
     * Divides each value by that of the run with the same seed and parameters in which a label has this value. A ratio is absent unless
     * its divisor is known and positive.
     *
     * @throws IllegalArgumentException if no row has the value, or the table has no row for each seed
     */
    public DataTable relativeTo(String label, Object value) {
        return with(Reshaping.relativeTo(frame, label, Parameter.text(value)));
    }

    /** Returns the {@link #means}, with a column for each metric and value of a label instead of a row. */
    public DataTable spread(String label) {
        return with(Reshaping.spread(frame, label));
    }

    /**
     * Returns a figure of means and intervals, with a line for each combination of the other labels.
     *
     * @param x one of the {@link #labels}, a parameter with a single value, or {@code seconds} if the rows are periods
     * @param y metrics of one unit; by default all columns
     */
    public Figure plot(String x, Metric... y) {
        return new Figure(DataCharts.over(frame, x, orAll(y))).ofRuns(whyNotPassed);
    }

    /** Like {@link #plot(String, Metric...)}, with a metric on the x axis. Each line follows time, or else the load, or else the last numeric label. */
    public Figure plot(Metric x, Metric... y) {
        return new Figure(DataCharts.against(
                        frame,
                        x,
                        orAll(y).stream().filter(metric -> !metric.equals(x)).toList()))
                .ofRuns(whyNotPassed);
    }

    /** Like {@link #plot(String, Metric...)}, with bars even if the values of x are numbers. */
    public Figure bars(String x, Metric... y) {
        return new Figure(DataCharts.bars(frame, x, orAll(y))).ofRuns(whyNotPassed);
    }

    /**
     * Like {@link #bars}, with a box plot over the seeds, or over all their requests. The whiskers reach the lowest and the highest value.
     *
     * @throws IllegalArgumentException if the table has no row for each seed, as after {@link #means}
     */
    public Figure box(String x, Metric... y) {
        return new Figure(DataCharts.boxes(frame, x, orAll(y))).ofRuns(whyNotPassed);
    }

    /** Returns the means of a metric as colours over two labels, of which one may be {@code seconds}. Any other label gives further rows. */
    public Figure heatMap(String x, String y, Metric color) {
        return new Figure(DataCharts.heatMap(frame, x, y, color)).ofRuns(whyNotPassed);
    }

    /** Returns the cumulative distributions over the seeds, and over their periods or requests; by default of all columns. */
    public Figure cdf(Metric... metrics) {
        return new Figure(DataCharts.cumulative(frame, orAll(metrics))).ofRuns(whyNotPassed);
    }

    private List<Metric> orAll(Metric... metrics) {
        return metrics.length == 0 ? frame.numbers() : List.of(metrics);
    }

    private DataTable with(Frame changed) {
        return new DataTable(changed, whyNotPassed, scenarios);
    }

    /**
     * Returns the value of a metric in each row. It is NaN if absent, and infinite if the run shows only a lower bound.
     *
     * @throws IllegalArgumentException if the table does not have the metric
     */
    public double[] column(Metric metric) {
        int column = frame.columnOf(metric);
        return frame.rows().stream()
                .mapToDouble(row -> number(row.values().get(column)))
                .toArray();
    }

    private static double number(@Nullable Record value) {
        if (value instanceof Measured one) {
            return one.isLowerBound() ? Double.POSITIVE_INFINITY : one.value();
        } else if (value instanceof Estimate estimate && estimate.bound() != Estimate.Bound.UNKNOWN) {
            return estimate.bound() == null
                    ? estimate.mean()
                    : estimate.isLowerBound() ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        }
        return Double.NaN;
    }

    /**
     * Returns a column that identifies the rows: a parameter, {@code arm}, {@code seed}, {@code fromSeconds}, {@code untilSeconds},
     * {@code node}, {@code kind}, the name of a {@code NodeLabel}, {@code request} or {@code quantile}. After {@link #max}, its label has the place of each maximum.
     *
     * @throws IllegalArgumentException if the table does not have the column
     */
    public List<String> labels(String column) {
        int words = Lists.transform(frame.metrics(), Metric::name).indexOf(column);
        if (words >= 0 && frame.isText(words)) {
            return frame.rows().stream()
                    .map(row -> row.values().get(words) instanceof Frame.Text one ? one.text() : "")
                    .toList();
        }
        int index = frame.labelOf(column);
        return frame.rows().stream().map(row -> row.labels().get(index)).toList();
    }

    /** Prints all rows on standard output, and returns this table. */
    public DataTable print() {
        return print(System.out);
    }

    /** Prints all rows, and returns this table. */
    public DataTable print(PrintStream out) {
        ConsoleText.adapted(out).println(this);
        return this;
    }

    /** Like {@link #save(Path)}. */
    public DataTable save(String file) {
        return save(Path.of(file));
    }

    /**
     * Writes the rows to a {@code .csv} or {@code .tex} file, or a page with a chart of each metric to an {@code .html} or {@code .md}
     * file, and returns this table. The file appears when it is complete. The notes of a {@code .tex} file are comments, and go to standard error.
     *
     * @throws IllegalArgumentException if the file has another extension, or cannot be written
     */
    public DataTable save(Path file) {
        if (scenarios != null) {
            InputFiles.requireKeptByTable(file, scenarios);
        }
        Figure.print(
                file + ": ", recorded == null ? FrameFiles.write(frame, file, false) : QueryFiles.write(frame, file));
        return this;
    }

    /** Returns the rows for a page, with their legend and without charts. */
    List<Block> blocks() {
        return FrameFiles.blocks(frame);
    }

    Optional<NotPassed> whyNotPassed() {
        return whyNotPassed;
    }

    static boolean hasExtension(Path file, String extension) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(extension);
    }

    /**
     * Returns this table. It covers all runs, also those that {@link #where} has removed.
     *
     * @throws AssertionError if a check failed or was undecided in any run, a run had no check, or a threshold was not met
     */
    public DataTable assertPassed() {
        whyNotPassed.ifPresent(notPassed -> {
            throw new AssertionError(notPassed.why());
        });
        return this;
    }

    @Override
    public String toString() {
        return recorded == null ? FrameFiles.text(frame) : QueryFiles.text(recorded, frame);
    }
}
