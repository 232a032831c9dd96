package dev.lockstep.cli.shared;

import com.google.common.base.Suppliers;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.execution.HeapWatch;
import dev.lockstep.metric.MetricConstants;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.store.Arguments;
import dev.lockstep.sweep.Cell;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.page.PageFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/**
 * The files of {@code --report} and {@code --plot}. They are validated before the first run and written after the summary, whatever its
 * verdict. A file that fails then costs neither the others nor a failing exit code.
 */
@Internal
public final class ReportFiles {
    private static final String REPORT = "--report";
    private static final List<String> OF_FIGURES = List.of("svg", "pdf", "png");
    private static final int MAX_PROBLEMS_OF_RUNS = 3;

    private final CommandSession session;
    private final SortedSet<Integer> revisions;
    private final ReportOption report = new ReportOption();
    private final PlotOption plots = new PlotOption();
    private final TableEdits edits = new TableEdits();
    private final Set<Path> failed = new HashSet<>();
    private final Set<Outcome> completed = new HashSet<>();
    private boolean mayDropFigures;
    private int failure = ExitCode.HELD;
    private List<String> verdicts = List.of();
    private Consumer<Outcome> completion = _ -> {};

    /** Creates the files of a session, whose pages name the runtime revisions that it has by then. */
    ReportFiles(CommandSession session, SortedSet<Integer> revisions) {
        this.session = session;
        this.revisions = revisions;
    }

    PlotOption plotOption() {
        return plots;
    }

    /** Adds {@code --report} to a command, after any {@code --plot}. */
    void addTo(CommandSpec command) {
        OptionSpec option = CommandSpec.forAnnotatedObject(report).findOption(REPORT);
        String tables = hasTable(command) ? ", or its table of means as .csv or .tex" : "";
        command.addOption(option.toBuilder()
                .description("Write a report as .html (self-contained, with charts) or .md" + tables + ". Repeatable.")
                .build());
        if (hasTable(command)) {
            CommandSpec.forAnnotatedObject(edits)
                    .options()
                    .forEach(edit -> command.addOption(edit.toBuilder().build()));
        }
    }

    private static boolean hasTable(CommandSpec command) {
        return command.findOption(PlotOption.NAME) != null;
    }

    // Before the runs

    /** Rejects a format that the command does not have, and two outputs with one file. */
    void validate() {
        for (Path file : report.files) {
            if (isFigure(file) && hasTable(session.command())) {
                throw new InvalidInputException(REPORT + " " + file
                        + " must end in .html, .md, .csv or .tex; for a figure, use: " + withFiguresPlotted());
            } else if ((isFigure(file) || FrameFiles.isTable(file)) && !hasTable(session.command())) {
                throw new InvalidInputException(REPORT + " " + file + " must end in .html or .md, because "
                        + session.command().name() + " has no table or figure");
            }
        }
        if (edits.first().isPresent() && !needsTable() && plots.requests.isEmpty()) {
            throw new InvalidInputException(
                    edits.first().get() + " needs --plot, or --report with a .csv or .tex file");
        }
        var _ = writers();
    }

    /** Returns whether {@link #require} has anything to reject. */
    boolean namesColumns() {
        return needsTable() || edits.first().isPresent();
    }

    /** Applies {@code --where} and {@code --label}. */
    Frame edited(Frame table) {
        return edits.applyTo(table);
    }

    private static boolean isFigure(Path file) {
        return OF_FIGURES.contains(FrameFiles.extension(file));
    }

    private String withFiguresPlotted() {
        return CommandLines.of(Arguments.typed(session.arguments(), REPORT)
                .replacing(one -> one.name().equals(REPORT) && isFigure(Path.of(String.valueOf(one.value())))
                        ? new Arguments.Argument(PlotOption.NAME, one.value())
                        : one));
    }

    /**
     * Returns the option that writes each file, by its canonical path.
     *
     * @throws InvalidInputException if a report or a figure has the file of another output
     */
    Map<Path, String> writers() {
        Map<Path, String> writers = new HashMap<>();
        for (String option : List.of("--picture", "--flame-graph", "--csv", "--out")) {
            OptionSpec given = session.command().findOption(option);
            Object value = given == null ? null : given.getValue();
            (value instanceof List<?> several ? several.stream() : Stream.ofNullable(value))
                    .filter(Path.class::isInstance)
                    .map(Path.class::cast)
                    .flatMap(path -> option.equals("--out")
                            ? ExportOption.FILES_OF_OUT.stream().map(path::resolve)
                            : Stream.of(path))
                    .forEach(file -> writers.put(ReplacedFiles.canonical(file), option));
        }
        files().forEach(file -> claim(writers, file, REPORT, REPORT + " " + file));
        plots.requests.forEach(plot -> claim(writers, plot.file(), plot.toString(), plot.toString()));
        return writers;
    }

    /** Equal reports have the same content, so they may share a file. */
    private static void claim(Map<Path, String> writers, Path file, String writer, String typed) {
        String other = writers.put(ReplacedFiles.canonical(file), writer);
        if (other != null && !other.equals(writer)) {
            throw new InvalidInputException(typed + " must name another file: " + other + " uses this one");
        }
    }

    /** Adds a report file, as if it had been given with {@code --report}. */
    public void add(Path file) {
        report.files.add(file);
        var _ = writers();
    }

    /** Returns the files of {@code --report}. */
    public Set<Path> files() {
        return new LinkedHashSet<>(report.files);
    }

    /** Returns whether the metrics of each run must be kept. */
    public boolean needsTable() {
        return firstOfTable().isPresent();
    }

    /** Returns the first option, as it was typed, that needs the table of the result. */
    public Optional<String> firstOfTable() {
        return Stream.concat(
                        report.files.stream().filter(FrameFiles::isTable).map(file -> REPORT + " " + file),
                        plotsOfTable().stream().map(PlotRequest::toString))
                .findFirst();
    }

    /** Returns the first option, as it was typed, that needs recorders in the runs. */
    public Optional<String> firstRecorded() {
        return recordedPlots().stream().map(PlotRequest::toString).findFirst();
    }

    /** Rejects the figures over time and over requests in a mode that cannot record its runs. */
    public void rejectRecordedWith(String mode) {
        firstRecorded().ifPresent(option -> {
            throw new InvalidInputException(option + " cannot be combined with " + mode);
        });
    }

    List<PlotRequest> recordedPlots() {
        return plots.requests.stream().filter(this::isRecorded).toList();
    }

    private List<PlotRequest> plotsOfTable() {
        return plots.requests.stream().filter(plot -> !isRecorded(plot)).toList();
    }

    /** A run in real time samples its resources in any case. */
    private boolean isRecorded(PlotRequest plot) {
        OptionSpec by = session.command().findOption(ExportOption.BY);
        boolean isSplit = by != null && !by.stringValues().isEmpty();
        return (plot.isRecorded() || isSplit)
                && !(plot.isOfSamples() && session.command().name().equals("real"));
    }

    /** Makes time the x axis of each figure that has none, as a single run needs. */
    public void plotOverTimeByDefault() {
        plots.requests =
                plots.requests.stream().map(PlotRequest::overTimeByDefault).toList();
    }

    /**
     * Returns a selection that also records the constants that figures name, without showing them in the summary. From then on, the
     * figures know them by their names.
     */
    public MetricSelection recording(MetricSelection shown, Supplier<MetricRegistry> known) {
        MetricSelection all = shown;
        Map<String, String> names = new HashMap<>();
        for (String text : plots.requests.stream().flatMap(PlotRequest::names).toList()) {
            MetricSelection one = MetricConstants.select(List.of(text), known);
            names.put(text, one.names().get(0));
            all = all.recording(one);
        }
        plots.requests = plots.requests.stream()
                .map(plot -> plot.renamed(text -> names.getOrDefault(text, text)))
                .toList();
        return all;
    }

    /**
     * Rejects a figure that cannot be drawn from the table of a study.
     *
     * @param columns gives the table without rows for any names of metrics, or empty if only the runs tell
     */
    public void require(Function<List<String>, Optional<Frame>> columns, List<Cell> cells) {
        if (edits.first().isPresent() && columns.apply(List.of()).isPresent()) {
            edits.require(names -> columns.apply(names).orElseThrow(), cells);
        }
        for (PlotRequest plot : plotsOfTable()) {
            plot.validating(() -> {
                if (columns.apply(plot.metrics()).isPresent()) {
                    plot.require(names -> columns.apply(names).orElseThrow(), cells);
                }
            });
        }
    }

    /** Like {@link #require(Function, List)}, for runs of one scenario, which have these metrics. */
    public void require(Supplier<MetricRegistry> known) {
        require(
                names -> Optional.of(Frame.of(
                        List.of(Frame.SEED),
                        names.stream().map(known.get()::require).toList(),
                        List.of())),
                List.of());
    }

    /** Sets what adds tables to the JSON and the page of the next outcome, but not to its text. */
    void completeWith(Consumer<Outcome> addition) {
        completion = addition;
    }

    /** Adds the tables of {@link #completeWith} to an outcome, unless it has them already. */
    public Outcome completed(Outcome outcome) {
        if (completed.add(outcome)) {
            completion.accept(outcome);
        }
        return outcome;
    }

    // After the runs

    /**
     * Writes the pages, tables and figures of an outcome. {@link Exports} writes the figures that it records.
     *
     * @param pageOf builds the page from the command line that reproduces it; called only for a file or the run database
     */
    public void write(Outcome outcome, Function<String, Page> pageOf) {
        verdicts = completed(outcome).badVerdicts();
        completion = _ -> {};
        writePages(pageOf);
        for (Path file : files()) {
            if (FrameFiles.isTable(file)) {
                writeWithNotes(
                        "report       ",
                        file,
                        () -> FrameFiles.write(edited(outcome.table(List.of())).means(), file, false));
            }
        }
        plotsOfTable()
                .forEach(plot -> draw(
                        plot,
                        () -> plot.save(
                                names -> edited(plot.isOverTime() ? outcome.timeline(names) : outcome.table(names)))));
    }

    /** Writes one page to the run database, and to each {@code --report} file that is a page. */
    private void writePages(Function<String, Page> pageOf) {
        Supplier<Page> page = Suppliers.memoize(
                () -> Origin.on(pageOf.apply(CommandLines.of(Arguments.again(session.arguments()))), revisions));
        if (!session.isAbandoned()) {
            session.recordPage(page);
        }
        files().stream()
                .filter(file -> !FrameFiles.isTable(file))
                .forEach(file -> write("report       ", file, () -> PageFile.write(page.get(), file)));
    }

    /** Returns a recorded table that also has the verdicts of the outcome, which its runs do not know, and further problems. */
    Frame withVerdicts(Frame table, List<String> further) {
        List<String> problems = new ArrayList<>(verdicts);
        problems.addAll(further);
        // the verdicts of the rows name each undecided run, but not where a violation ends the data
        if (verdicts.isEmpty()
                || table.rows().stream().anyMatch(row -> row.verdict().equals(RunValues.FAILED))) {
            table.problems().stream().limit(MAX_PROBLEMS_OF_RUNS).forEach(problems::add);
        }
        return table.explained(problems, table.notes());
    }

    /** Writes a figure, and prints the notes that its drawing returns. */
    void draw(PlotRequest plot, Supplier<List<String>> drawing) {
        // after an earlier Ctrl-C, the figures are the partial result that the command waits for
        mayDropFigures |= !session.isInterrupted();
        writeWithNotes("plot         ", plot.file(), () -> mayDropFigures ? session.drawing(drawing) : drawing.get());
    }

    private void writeWithNotes(String heading, Path file, Supplier<List<String>> writing) {
        List<String> notes = new ArrayList<>();
        write(heading, file, () -> notes.addAll(writing.get()));
        notes.forEach(note -> session.messages().println("             " + note));
        session.messages().flush();
    }

    private void write(String heading, Path file, Runnable writing) {
        if (!session.isAbandoned() && attempt(file, writing)) {
            session.messages().println(heading + file);
            session.messages().flush();
        }
    }

    /** Takes a step towards a file, unless an earlier one has failed, and returns whether it succeeded. */
    public boolean attempt(Path file, Runnable step) {
        return attempt(List.of(file), step);
    }

    /** Like {@link #attempt(Path, Runnable)}, for a step that several files need. */
    public boolean attempt(List<Path> files, Runnable step) {
        if (failed.containsAll(files)) {
            return false;
        }
        String unwritten = files.stream().map(Path::toString).collect(Collectors.joining(", ")) + " was not written";
        try {
            step.run();
            return true;
        } catch (CancellationException e) {
            throw e;
        } catch (InvalidInputException e) {
            session.warn(unwritten + ": " + e.getMessage());
            failure = Math.max(failure, ExitCode.BAD_INPUT);
        } catch (RuntimeException | LinkageError | VirtualMachineError e) {
            OutOfMemoryError exhausted = FailedCode.outOfMemory(e);
            boolean isTooLarge = exhausted != null && HeapWatch.isOfHeap(exhausted);
            session.warn(unwritten + (isTooLarge ? ": " + HeapLimit.exhausted("the size of this file") : ""));
            failure = Math.max(failure, isTooLarge ? ExitCode.BAD_INPUT : session.defect(e));
        }
        failed.addAll(files);
        return false;
    }

    /** Returns the exit code of a command. A missing file changes only that of a success. */
    int exitCode(int ofRuns) {
        return ofRuns == ExitCode.HELD ? failure : ofRuns;
    }

    private static final class ReportOption {
        @Option(names = REPORT, paramLabel = "FILE", converter = ReportPath.class)
        List<Path> files = new ArrayList<>();
    }

    /** Accepts the formats of all commands and of figures, so that {@link #validate} can give advice. */
    static final class ReportPath implements ITypeConverter<Path> {
        @Override
        public Path convert(String text) {
            return OptionValues.outputFile(text, file -> {
                if (!isFigure(file)
                        && !FrameFiles.isTable(file)
                        && !List.of("html", "md").contains(FrameFiles.extension(file))) {
                    throw new InvalidInputException(
                            "file=" + file
                                    + " must end in .html, for a page with charts, in .md, for Markdown, or in .csv or .tex, for a table");
                }
            });
        }
    }
}
