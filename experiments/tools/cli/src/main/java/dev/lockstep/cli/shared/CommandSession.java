package dev.lockstep.cli.shared;

import com.google.common.io.CharStreams;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.StoredPage;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Page;
import dev.lockstep.recording.HistoryFiles;
import dev.lockstep.recording.Recorder;
import dev.lockstep.recording.SessionPlan;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.ConsoleText;
import dev.lockstep.store.DirectoryLock;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.OutcomePage;
import dev.lockstep.views.OutcomeText;
import dev.lockstep.views.SummaryText;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** One execution of a command: its output (text, JSON and reports), its entry in the run database, and Ctrl-C. */
@Internal
public final class CommandSession {

    /** The options that the session implements. Each command declares those it supports. */
    public enum SharedOption {
        JSON,
        HISTORY,
        REPORT,
        /** Only for a command without {@link ExperimentOptions}, which include it. */
        PLOT,
        SUMMARY
    }

    private static final long SHUTDOWN_TIMEOUT_SECONDS = 30;
    private static final long SHUTDOWN_POLL_MILLIS = 50;

    private final Terminal terminal;
    private final JsonOption json = new JsonOption();
    private final HistoryOption history = new HistoryOption();
    private final SummaryOption summary = new SummaryOption();
    private CommandSpec command = CommandSpec.create();

    private final Map<Path, DirectoryLock> outputLocks = new LinkedHashMap<>();
    private final SortedSet<Integer> revisions = new TreeSet<>();
    private final ReplacedFiles files = new ReplacedFiles();
    private final ReportFiles reports = new ReportFiles(this, revisions);
    private Recorder recorder = Recorder.none();
    private @Nullable String fingerprint;

    private final List<Runnable> stopActions = new CopyOnWriteArrayList<>();
    private final CountDownLatch closed = new CountDownLatch(1);
    private @Nullable Thread shutdownHook;
    private volatile boolean isInterrupted;
    private volatile boolean isExpendable;
    private volatile boolean isDrawing;
    private @Nullable Function<String, CommandSpec> commands;
    private @Nullable WatchedRun watched;

    public CommandSession(Terminal terminal) {
        this.terminal = terminal;
    }

    void attach(CommandLine parser, List<SharedOption> options, Function<String, CommandSpec> commands) {
        this.commands = commands;
        command = parser.getCommandSpec();
        for (SharedOption option : options) {
            switch (option) {
                case JSON -> parser.addMixin(option.name(), json);
                case HISTORY -> parser.addMixin(option.name(), history);
                case REPORT -> reports.addTo(command);
                case PLOT -> parser.addMixin(option.name(), reports.plotOption());
                case SUMMARY -> parser.addMixin(option.name(), summary);
            }
        }
    }

    /** Returns the command being executed. */
    public CommandSpec command() {
        return command;
    }

    /** Returns the arguments of another command, which is not going to be executed. */
    CommandSpec otherCommand(String name) {
        return Objects.requireNonNull(commands).apply(name);
    }

    /** Returns the command line as it was typed. */
    public List<String> arguments() {
        return command.root().commandLine().getParseResult().originalArgs();
    }

    private boolean supports(SharedOption option) {
        return command.mixins().containsKey(option.name());
    }

    // Output

    public PrintStream out() {
        return isJson() ? data() : terminal.out();
    }

    /** Returns standard output for machine-readable formats, which are UTF-8 in every locale. */
    public PrintStream data() {
        return ConsoleText.verbatim(terminal.out());
    }

    public PrintStream err() {
        return terminal.err();
    }

    /** Returns the stream for everything except the result: standard error if standard output is reserved for JSON. */
    public PrintStream messages() {
        return isJson() ? err() : out();
    }

    /** Returns whether {@code --json} was given, before or after the name of a subcommand that supports it. */
    public boolean isJson() {
        CommandSpec parent = command.parent();
        return json.enabled
                || (supports(SharedOption.JSON)
                        && parent != null
                        && parent.userObject() instanceof Subcommand outer
                        && outer.session.isJson());
    }

    /** Returns how to lay out a summary: alone, unless {@code --verbose} was given or the command lacks it. */
    public Summary.Layout layout() {
        if (summary.isVerbose || !supports(SharedOption.SUMMARY)) {
            return Summary.Layout.LEADING;
        }
        return isInteractive() ? Summary.Layout.TERMINAL : Summary.Layout.ALONE;
    }

    /** Returns the text of a verdict, in the colour of its tone if the output has colours. */
    public String colored(Banner verdict) {
        return isJson() ? verdict.text() : terminal.colored(verdict);
    }

    /** Rejects shared options that contradict each other. */
    void validate() {
        if (summary.enabled && isJson()) {
            throw new InvalidInputException("--summary cannot be combined with --json");
        } else if (summary.enabled && summary.isVerbose) {
            throw new InvalidInputException("--summary cannot be combined with --verbose");
        }
        reports.validate();
    }

    /** Returns whether text is going to a terminal, which enables prompts. */
    public boolean isInteractive() {
        return terminal.isInteractive() && !isJson();
    }

    /** Returns whether text is going to a terminal that can erase lines. */
    public boolean canRedraw() {
        return terminal.isAnsi() && !isJson();
    }

    /** Prints a heading or status line immediately, except with {@code --json}. */
    public void status(String line) {
        if (!isJson()) {
            out().println(line);
            out().flush();
        }
    }

    /** Prints the first line of a summary before the runs. */
    public void printSetUp(String line) {
        new SummaryText(new Summary().setUp(line), layout()).setUp().forEach(this::status);
    }

    /**
     * Starts the progress line of some work, which the caller closes. Without a terminal, its lines go to the standard error of
     * the process, so that the streams that a program passes to a command do not depend on the speed of the machine.
     */
    public ConsoleProgress progress(ConsoleProgress.Unit unit) {
        return progress(command.name(), unit);
    }

    /** Like {@link #progress(ConsoleProgress.Unit)}, for a step that the name of the command does not describe. */
    public ConsoleProgress progress(String task, ConsoleProgress.Unit unit) {
        return new ConsoleProgress(task, unit, isInteractive() ? err() : System.err, canRedraw())
                .polling(this::requireNotAbandoned)
                .ticking();
    }

    /** Reports a problem that does not stop the command. */
    public void warn(String message) {
        err().println("lockstep: " + message);
    }

    /** Declares that the command runs scenarios, so that its JSON and reports name the runtime revision. */
    public void declareRuns() {
        revisions.add(RuntimeRevision.LATEST);
    }

    /** Declares the runtime revision of the stored runs that the command reports. */
    public void reportsRunsOf(int revision) {
        revisions.add(revision);
    }

    /** Prints the distinct notes of the scenarios that the command runs. */
    public void notes(List<Scenario> scenarios) {
        if (!scenarios.isEmpty()) {
            declareRuns();
        }
        SweepLines.notes(scenarios).forEach(messages()::println);
        messages().flush();
    }

    /** Prints the result in the requested format. */
    public void print(Supplier<?> asJson, Consumer<PrintStream> asText) {
        if (isJson()) {
            printJson(asJson.get());
        } else {
            asText.accept(out());
            out().flush();
        }
    }

    /** Prints an outcome as text or JSON and writes its reports, whatever its verdict. The set-up has been printed before. */
    public void print(Outcome outcome) {
        if (!outcome.revisions().isEmpty()) {
            // stored runs may be of another revision than the declared scenarios
            revisions.clear();
            revisions.addAll(outcome.revisions());
        }
        outcome.fingerprint().ifPresent(combined -> fingerprint = combined);
        if (isJson()) {
            printJson(OutcomeJson.of(reports.completed(outcome)));
            outcome.findings().forEach(err()::println);
        } else {
            OutcomeText.print(outcome, out(), layout(), "--verbose", this::colored);
        }
        reports.write(outcome, command -> OutcomePage.of(outcome, command));
    }

    /** Returns the files of {@code --report} and {@code --plot}. */
    public ReportFiles reports() {
        return reports;
    }

    public void printJson(Object value) {
        Object named = switch (revisions.size()) {
            case 0 -> value;
            case 1 -> new ExtendedObject(value, "runtimeRevision", revisions.first());
            default -> new ExtendedObject(value, "runtimeRevisions", revisions);
        };
        LockstepMapper.json().write(named, CharStreams.asWriter(data()));
        data().println();
        out().flush();
    }

    /** Prints the path of a capsule and the commands that explain and replay it. */
    public void printReplay(Path capsule) {
        Failures.replayLines(capsule).forEach(messages()::println);
        messages().flush();
    }

    /** Reports an internal error and returns its exit code. */
    public int defect(Throwable failure) {
        return Failures.defect(failure, terminal);
    }

    /** Returns the inputs and outputs of the command. */
    public ReplacedFiles files() {
        return files;
    }

    /** Creates and locks the directory of {@code --out}, if the option was given. */
    public void claimOutput(@Nullable Path directory) {
        if (directory != null) {
            outputLock(directory);
        }
    }

    /** Rejects an output directory that another run is writing. Unlike {@link #claimOutput}, this creates no directory. */
    public void requireOutputNotInUse(@Nullable Path directory) {
        if (directory != null && Files.exists(directory.resolve(DirectoryLock.FILE))) {
            outputLock(directory);
        }
    }

    /** Returns the lock on an output directory. It is acquired on first use and held until the command ends. */
    public DirectoryLock outputLock(Path directory) {
        return outputLocks.computeIfAbsent(directory, first -> {
            OptionValues.createOutputDirectory(directory);
            return DirectoryLock.acquire(directory, this::warn);
        });
    }

    // The run database

    /**
     * Starts recording, unless the command has no {@code --history} option. The session closes the recorder.
     *
     * @param subject the name of the scenario or suite
     * @param runs the planned number of runs, or null if unknown
     */
    public Recorder startRecording(String subject, @Nullable Integer runs) {
        installShutdownHook();
        SessionPlan plan =
                new SessionPlan(command.qualifiedName().replaceFirst("^lockstep ", ""), arguments(), subject, runs);
        recorder = historyFiles()
                .map(files -> Recorder.begin(files, plan, this::warn).loading(AddedProtocols.inUse()))
                .orElseGet(Recorder::none);
        return recorder;
    }

    /** Records the verdict of the command, which the run database cannot derive from its runs. */
    public void conclude(Outcome outcome) {
        recorder.concluded(outcome.verdict(), outcome.findings());
    }

    /** Stores the page of the outcome for {@code serve}. As with any failure of recording, the command continues without it. */
    void recordPage(Supplier<Page> page) {
        try {
            recorder.page(() -> StoredPage.of(page.get()));
        } catch (RuntimeException | OutOfMemoryError e) {
            warn("the report of this session is not saved in the run database: " + e);
        }
    }

    /** Returns the files of the run database, or empty if it is disabled. */
    public Optional<HistoryFiles> historyFiles() {
        return supports(SharedOption.HISTORY) ? HistoryFiles.named(historyName()) : Optional.empty();
    }

    /** Returns the value of {@code --history}, given before or after the name of a subcommand. */
    private @Nullable String historyName() {
        CommandSpec parent = command.parent();
        return history.file == null && parent != null && parent.userObject() instanceof Subcommand outer
                ? outer.session.historyName()
                : history.file;
    }

    public boolean hasHistory() {
        return historyFiles()
                .filter(files -> Files.exists(files.store()) || Files.exists(files.spool()))
                .isPresent();
    }

    public HistoryStore openHistory() {
        return HistoryStore.open(requireHistory(), this::warn);
    }

    public HistoryStore openHistoryReadOnly() {
        return HistoryStore.openReadOnly(requireHistory(), this::warn);
    }

    private HistoryFiles requireHistory() {
        return historyFiles()
                .orElseThrow(() -> new InvalidInputException(
                        "history=" + HistoryFiles.NONE + " must be a file: this command requires a run database"));
    }

    // Ctrl-C and the end of the command

    /**
     * Makes Ctrl-C call {@code stop} on another thread and wait for the command to return, so that it can report partial
     * results. Without a stop action the process exits immediately; completed runs are already recorded.
     */
    public void onInterrupt(Runnable stop) {
        stopActions.add(stop);
        installShutdownHook();
        if (isInterrupted) {
            stop.run();
        }
    }

    /** Makes Ctrl-C during this work wait for the command to return. The work must watch {@link #isInterrupted}. */
    public <T> T watchingInterrupt(Supplier<T> work) {
        Runnable nothing = () -> {};
        onInterrupt(nothing);
        try {
            return work.get();
        } finally {
            stopActions.remove(nothing);
        }
    }

    /**
     * Runs work that needs no clean-up, such as a simulation. If it has not returned by the end of the {@link GracePeriod}
     * after Ctrl-C, the process exits without its result. That covers every phase that does not poll.
     */
    public <T> T expendable(Supplier<T> work) {
        isExpendable = true;
        try {
            return work.get();
        } finally {
            isExpendable = false;
        }
    }

    /** Like {@link #expendable}, without the grace period: an unfinished figure has no partial result to wait for. */
    <T> T drawing(Supplier<T> work) {
        isDrawing = true;
        try {
            return work.get();
        } finally {
            isDrawing = false;
        }
    }

    public boolean isInterrupted() {
        return isInterrupted;
    }

    /** Makes this the session of one run of {@code --watch}, which handles Ctrl-C and calls {@link #abandon}. */
    void partOf(WatchedRun run) {
        watched = run;
    }

    /** Returns whether this is a run of {@code --watch}, whose arguments lack that option. */
    public boolean isWatched() {
        return watched != null;
    }

    /** Under {@code --watch}, checks that the resolved scenario can be watched. Otherwise does nothing. */
    public void requireWatchable(Scenario scenario) {
        if (watched != null) {
            watched.requireWatchable(scenario, this::warn);
        }
    }

    /** Stops a watched command without partial results. Called on another thread. */
    void abandon() {
        isInterrupted = true;
        stopActions.forEach(Runnable::run);
    }

    boolean isAbandoned() {
        return watched != null && isInterrupted;
    }

    /** Throws a {@link CancellationException} if {@code --watch} no longer needs the result. */
    public void requireNotAbandoned() {
        if (isAbandoned()) {
            throw new CancellationException("abandoned");
        }
    }

    private void installShutdownHook() {
        if (shutdownHook == null && watched == null) {
            shutdownHook = new Thread(this::interrupt, "interruption");
            Runtime.getRuntime().addShutdownHook(shutdownHook);
        }
    }

    private void interrupt() {
        isInterrupted = true;
        if (stopActions.isEmpty()) {
            reportUnfinished();
            return;
        }
        stopActions.forEach(Runnable::run);
        awaitClose(GracePeriod.start());
    }

    /** Waits until an interrupted process may exit. */
    void awaitClose(GracePeriod grace) {
        long startNanos = System.nanoTime();
        while (!Uninterruptibles.awaitUninterruptibly(closed, SHUTDOWN_POLL_MILLIS, TimeUnit.MILLISECONDS)) {
            if (isDrawing || (grace.isOver() && isExpendable)) {
                reportUnfinished();
                return;
            } else if (System.nanoTime() - startNanos > TimeUnit.SECONDS.toNanos(SHUTDOWN_TIMEOUT_SECONDS)) {
                warn("the command did not stop within " + SHUTDOWN_TIMEOUT_SECONDS + " s and was terminated");
                return;
            }
        }
    }

    /** Reports that the command was interrupted. */
    public void reportUnfinished() {
        // on a terminal, start below the progress line
        err().println((isInteractive() ? "\n" : "") + "interrupted: the command did not finish");
    }

    /** Records the exit code and returns it. After an internal error the session stays incomplete in the database. */
    int finish(int ofRuns) {
        int exitCode = reports.exitCode(ofRuns);
        if (exitCode != ExitCode.DEFECT) {
            recorder.ended(StandardOutput.exitCode(exitCode, out()), fingerprint);
        }
        return exitCode;
    }

    /** Flushes all output, then lets an interrupted process exit. */
    void close() {
        outputLocks.values().forEach(DirectoryLock::close);
        recorder.close();
        out().flush();
        err().flush();
        closed.countDown();
        if (shutdownHook != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(shutdownHook);
            } catch (IllegalStateException shuttingDown) {
                isInterrupted = true;
            }
        }
    }

    private static final class JsonOption {
        @Option(names = "--json", description = "Print only JSON on standard output.")
        boolean enabled;
    }

    private static final class SummaryOption {
        @Option(names = "--summary", description = "Print only the verdict and the answer. This is the default.")
        boolean enabled;

        @Option(names = "--verbose", description = "Print all notes and tables after the summary.")
        boolean isVerbose;
    }

    private static final class HistoryOption {
        @Option(
                names = "--history",
                paramLabel = "FILE",
                description = "The run database, or 'none' to disable it. Default: the environment variable"
                        + " LOCKSTEP_HISTORY, or .lockstep/history.duckdb.")
        @Nullable
        String file;
    }
}
