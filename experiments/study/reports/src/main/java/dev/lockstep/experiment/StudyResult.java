package dev.lockstep.experiment;

import dev.lockstep.data.InputFiles;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.page.Page;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.setup.Origin;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.OutcomeText;
import dev.lockstep.views.SummaryText;
import dev.lockstep.views.page.PageFile;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * What every result of an {@link Experiment} can do: print and write what its command does, and fail a test.
 *
 * @param <R> the type of the result, which each method returns for chaining
 */
public abstract class StudyResult<R extends StudyResult<R>> {

    private final String caller = caller();

    StudyResult() {}

    /** Prints what {@link #printSummary()} does, and then the details. */
    public R print() {
        return print(System.out);
    }

    /** Like {@link #print()}, to this stream. */
    public R print(PrintStream out) {
        return print(ConsoleText.adapted(out), Layout.LEADING);
    }

    /** Prints the set-up, the verdict, one table and the first notes, on one screen. After a failure, also prints its violation and the replay command. */
    public R printSummary() {
        return printSummary(System.out);
    }

    /** Like {@link #printSummary()}, to this stream. */
    public R printSummary(PrintStream out) {
        return print(ConsoleText.adapted(out), Layout.ALONE);
    }

    private R print(PrintStream out, Layout layout) {
        Outcome outcome = outcome();
        new SummaryText(outcome.summary(), layout).setUp().forEach(out::println);
        OutcomeText.print(outcome, out, layout, "print()");
        return self();
    }

    /**
     * Returns a row for each cell and seed, with these metrics or those of the summary. Nothing runs again. A run that failed a check
     * has no values. A tuning or diagnosis has a row for each setting and seed. A capacity has that of each seed, or the named metrics
     * by offered load.
     *
     * @throws IllegalArgumentException if the runs have not measured a metric, or this is a {@link Study}
     */
    public DataTable table(Metric... metrics) {
        return table(frame(metrics));
    }

    final DataTable table(Frame frame) {
        return new DataTable(
                frame,
                whyNotPassed().map(why -> new NotPassed(why, outcome().verdict().causes())),
                List.of());
    }

    final Frame frame(Metric... metrics) {
        for (Metric metric : metrics) {
            if (metric.recipe() != null) {
                requireMeasured(metric);
            }
        }
        return outcome().table(Stream.of(metrics).map(Metric::name).toList());
    }

    /** The runs may have another metric of the same name. */
    private void requireMeasured(Metric own) {
        String remedy = "metric=" + own + " must be passed to measure before the experiment runs";
        Metric known;
        try {
            known = outcome().table(List.of(own.name())).metrics().get(0);
        } catch (InvalidInputException unknown) {
            throw new IllegalArgumentException(remedy + "; " + unknown.getMessage(), unknown);
        }
        if (known.unit() != own.unit() || !known.definition().equals(own.definition())) {
            throw new IllegalArgumentException(remedy);
        }
    }

    /**
     * Writes a self-contained HTML page with charts, or Markdown; or the means of the {@link #table} as {@code .csv} or {@code .tex}.
     *
     * @throws IllegalArgumentException if the name has another extension, or the file cannot be written
     */
    public R report(Path file) {
        InputFiles.requireKept(file);
        if (FrameFiles.isTable(file)) {
            table().means().save(file);
        } else {
            write(Origin.on(page(), outcome().revisions()), file);
        }
        return self();
    }

    void write(Page page, Path file) {
        PageFile.write(page, file);
    }

    /** Like {@link #report(Path)}. */
    public R report(String file) {
        return report(Path.of(file));
    }

    /**
     * Asserts that the result can be relied on and meets its requirements. A check that remained undecided is not a pass.
     *
     * @throws AssertionError with the explanation that the command prints
     */
    public R assertPassed() {
        whyNotPassed().ifPresent(explanation -> {
            throw new AssertionError(explanation);
        });
        return self();
    }

    /** Returns the output of {@link #print()}. */
    @Override
    public String toString() {
        return text(this::print);
    }

    abstract Outcome outcome();

    Optional<String> whyNotPassed() {
        return outcome().status() == Conclusion.PASSED
                ? Optional.empty()
                : Optional.of(OutcomeText.explanation(outcome()));
    }

    /** Returns how many leading sections of the page have the main table and charts, which a {@link Study} shows. */
    int mainSections() {
        return 2;
    }

    final Page page() {
        return OutcomePage.of(outcome(), "# run the Java method " + caller);
    }

    static String text(Consumer<PrintStream> printer) {
        return String.join(System.lineSeparator(), Summary.linesOf(printer)).stripTrailing();
    }

    @SuppressWarnings("unchecked")
    private R self() {
        return (R) this;
    }

    private static boolean isOwn(Class<?> type) {
        return type.getPackageName().equals(StudyResult.class.getPackageName())
                && type.getProtectionDomain().equals(StudyResult.class.getProtectionDomain());
    }

    private static String caller() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(frame -> !isOwn(frame.getDeclaringClass()))
                        .findFirst())
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .orElse("the experiment");
    }
}
