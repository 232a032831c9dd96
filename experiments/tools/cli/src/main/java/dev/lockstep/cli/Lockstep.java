package dev.lockstep.cli;

import dev.lockstep.cli.failure.CheckCommand;
import dev.lockstep.cli.failure.DebugCommand;
import dev.lockstep.cli.failure.DiffCommand;
import dev.lockstep.cli.failure.DoctorCommand;
import dev.lockstep.cli.failure.ExplainCommand;
import dev.lockstep.cli.failure.ExploreCommand;
import dev.lockstep.cli.failure.ReplayCommand;
import dev.lockstep.cli.failure.ShrinkCommand;
import dev.lockstep.cli.history.HistoryCommand;
import dev.lockstep.cli.history.HistoryExportCommand;
import dev.lockstep.cli.history.HistoryPruneCommand;
import dev.lockstep.cli.history.HistoryShowCommand;
import dev.lockstep.cli.history.HistorySqlCommand;
import dev.lockstep.cli.history.HistoryTrendsCommand;
import dev.lockstep.cli.history.ServeCommand;
import dev.lockstep.cli.init.InitCommand;
import dev.lockstep.cli.run.CalibrateCommand;
import dev.lockstep.cli.run.PredictCommand;
import dev.lockstep.cli.run.RealCommand;
import dev.lockstep.cli.run.RunCommand;
import dev.lockstep.cli.shared.AddedProtocols;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Failures;
import dev.lockstep.cli.shared.FatalErrorHandler;
import dev.lockstep.cli.shared.ListCommand;
import dev.lockstep.cli.shared.OptionNames;
import dev.lockstep.cli.shared.OptionValues;
import dev.lockstep.cli.shared.StandardOutput;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cli.shared.VersionText;
import dev.lockstep.cli.shared.WatchedRun;
import dev.lockstep.cli.study.BaselineCommand;
import dev.lockstep.cli.study.BaselineCompareCommand;
import dev.lockstep.cli.study.BaselineListCommand;
import dev.lockstep.cli.study.BaselineSaveCommand;
import dev.lockstep.cli.study.BenchCommand;
import dev.lockstep.cli.study.CompareCommand;
import dev.lockstep.cli.study.DiagnoseCommand;
import dev.lockstep.cli.study.MergeCommand;
import dev.lockstep.cli.study.SaturateCommand;
import dev.lockstep.cli.study.SweepCommand;
import dev.lockstep.cli.study.TuneCommand;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.library.Libraries;
import dev.lockstep.library.OutdatedLibraryException;
import dev.lockstep.store.ConsoleText;
import java.io.File;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The entry point of the {@code lockstep} command line.
 *
 * <p>The exit code is 0 if no check failed, 1 if a check failed, 2 for bad input, 3 for an internal error and 130 after
 * an interrupt.
 */
@Command(
        name = "lockstep",
        description = "Deterministic discrete-event simulation of consensus protocols, with fault injection.",
        mixinStandardHelpOptions = true,
        versionProvider = VersionText.class,
        customSynopsis = "lockstep [--with PATH] COMMAND [OPTIONS]    (also: --help, --version)",
        footer = {
            "",
            "First steps: 'lockstep list', 'lockstep run raft-across-regions', 'lockstep help TOPIC'.",
            "--with PATH loads your own protocol from a jar, class directory or project.",
            "Exit codes: 0 passed, 1 failed, 2 bad input, 3 internal error, 4 undecided, 130 interrupted."
        })
public final class Lockstep {

    /** The width of help texts and lists, in columns. */
    static final int WIDTH = 100;

    private static final List<String> DESCRIBE_OTHER_COMMANDS = List.of("help", "completion");
    private static final List<String> VERSION_OPTIONS = List.of("--version", "-V");
    private static final List<String> HELP_OPTIONS = List.of("--help", "-h");

    @Mixin
    private final AddedProtocols added = new AddedProtocols();

    private Lockstep() {}

    /**
     * Runs a command and terminates the JVM with its exit code. Use
     * {@link #execute(String[], PrintStream, PrintStream)} to keep the JVM alive.
     */
    public static void main(String[] args) {
        // no command opens a window, and a figure must not depend on a display
        System.getProperties().putIfAbsent("java.awt.headless", "true");
        boolean isInteractive = Terminal.isStandardOutputTerminal();
        StandardOutput stdout = StandardOutput.ofProcess();
        PrintStream out = new PrintStream(stdout, false, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        if (!isOnly(args, VERSION_OPTIONS)) {
            Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler(new Terminal(out, err)));
        }
        Terminal terminal = Terminal.of(
                ConsoleText.forConsole(out, "stdout", isInteractive),
                ConsoleText.forConsole(err, "stderr", isInteractive),
                isInteractive,
                System.getenv());
        String training = System.getProperty(Training.PROPERTY);
        int exitCode = training == null ? execute(args, terminal) : Training.execute(training, terminal);
        System.exit(StandardOutput.finish(exitCode, terminal, stdout::failure));
    }

    /**
     * Runs a command in this JVM.
     *
     * @param args the command and its options, such as {@code "run", "raft-election"}
     * @param out the stream for results
     * @param err the stream for warnings and errors
     * @return the exit code
     */
    public static int execute(String[] args, PrintStream out, PrintStream err) {
        Terminal terminal = new Terminal(out, err);
        return StandardOutput.finish(execute(args, terminal), terminal, () -> null);
    }

    static int execute(String[] args, Terminal terminal) {
        return execute(args, terminal, null);
    }

    /** Runs a command, as one run of {@code --watch} unless {@code watched} is null. */
    static int execute(String[] args, Terminal terminal, @Nullable WatchedRun watched) {
        if (isOnly(args, VERSION_OPTIONS)) {
            terminal.out().println(new VersionText().getVersion()[0]);
            return ExitCode.HELD;
        }
        if (args.length == 0 || isOnly(args, HELP_OPTIONS)) {
            rootParser(new Lockstep(), groups(terminal), List.of()).usage(terminal.out());
            return args.length == 0 ? ExitCode.BAD_INPUT : ExitCode.HELD;
        }
        try {
            Libraries.CORE.require();
        } catch (OutdatedLibraryException e) {
            return Failures.defect(e, terminal);
        }
        CommandLine commandLine = commandLine(terminal, firstAfterProtocols(args), watched);
        try {
            return commandLine.setExpandAtFiles(false).execute(ArgumentFiles.expand(args));
        } catch (InvalidInputException e) {
            return Failures.reportInvalidInput(List.of(String.valueOf(e.getMessage())), terminal);
        } catch (Error e) {
            // picocli handles only exceptions, not errors such as a protocol's stack overflow or an exhausted heap
            return Failures.defect(e, terminal);
        }
    }

    private static boolean isOnly(String[] args, List<String> options) {
        return args.length == 1 && options.contains(args[0]);
    }

    /** Returns the first argument after any {@code --with PATH}, or an empty string. */
    private static String firstAfterProtocols(String[] args) {
        int index = 0;
        while (index < args.length && (args[index].equals("--with") || args[index].startsWith("--with="))) {
            index += args[index].equals("--with") ? 2 : 1;
        }
        return index < args.length ? args[index] : "";
    }

    /** A command and its line in {@code --help}. */
    private record Entry(String name, String summary, Supplier<CommandLine> parser) {}

    /** A group of related commands in {@code --help}. */
    private record Group(String heading, List<Entry> entries) {}

    private static CommandLine parser(Subcommand command, Subcommand... subcommands) {
        return command.parser(Lockstep::command, subcommands);
    }

    private static List<Entry> runCommands(Terminal terminal) {
        return List.of(
                new Entry(
                        "run",
                        "Simulate a scenario in virtual time and check its properties",
                        () -> parser(new RunCommand(terminal))),
                new Entry(
                        "real",
                        "Run it on real threads and compare with the simulation",
                        () -> parser(new RealCommand(terminal))),
                new Entry(
                        "calibrate",
                        "Measure the CPU and disk costs of a protocol on this machine",
                        () -> parser(new CalibrateCommand(terminal))),
                new Entry(
                        "predict",
                        "Predict real-thread performance and report the prediction error",
                        () -> parser(new PredictCommand(terminal))));
    }

    private static List<Entry> studyCommands(Terminal terminal) {
        return List.of(
                new Entry(
                        "sweep",
                        "Run parameter combinations over many seeds, with confidence intervals",
                        () -> parser(new SweepCommand(terminal))),
                new Entry(
                        "merge",
                        "Combine the shards of a sweep or exploration",
                        () -> parser(new MergeCommand(terminal))),
                new Entry(
                        "compare",
                        "Compare protocols on a scorecard, or scenarios in paired runs",
                        () -> parser(new CompareCommand(terminal))),
                new Entry(
                        "saturate",
                        "Find the highest offered load that meets your thresholds",
                        () -> parser(new SaturateCommand(terminal))),
                new Entry("diagnose", "Find the bottleneck", () -> parser(new DiagnoseCommand(terminal))),
                new Entry("tune", "Search for better parameter values", () -> parser(new TuneCommand(terminal))),
                new Entry(
                        "bench",
                        "Run a benchmark suite and grade the results",
                        () -> parser(new BenchCommand(terminal))),
                new Entry(
                        "baseline",
                        "Save benchmark results and detect regressions",
                        () -> parser(
                                new BaselineCommand(terminal),
                                new BaselineSaveCommand(terminal),
                                new BaselineCompareCommand(terminal),
                                new BaselineListCommand(terminal))));
    }

    private static List<Entry> failureCommands(Terminal terminal) {
        return List.of(
                new Entry(
                        "explore",
                        "Search for bugs with random faults, workloads and options",
                        () -> parser(new ExploreCommand(terminal))),
                new Entry(
                        "replay",
                        "Reproduce a failure from its capsule (reproduction file)",
                        () -> parser(new ReplayCommand(terminal))),
                new Entry(
                        "shrink",
                        "Reduce a failure to a minimal counterexample",
                        () -> parser(new ShrinkCommand(terminal))),
                new Entry("explain", "Print the causal trace of a failure", () -> parser(new ExplainCommand(terminal))),
                new Entry(
                        "debug",
                        "Step forward and backward through a failed run",
                        () -> parser(new DebugCommand(terminal))),
                new Entry(
                        "diff",
                        "Find the first event at which two runs diverge",
                        () -> parser(new DiffCommand(terminal))),
                new Entry("doctor", "Find nondeterminism in a protocol", () -> parser(new DoctorCommand(terminal))),
                new Entry(
                        "check",
                        "Check a recorded operation history for linearizability",
                        () -> parser(new CheckCommand(terminal))));
    }

    private static List<Entry> historyCommands(Terminal terminal) {
        return List.of(
                new Entry(
                        "history",
                        "List, query and export past runs",
                        () -> parser(
                                new HistoryCommand(terminal),
                                new HistoryShowCommand(terminal),
                                new HistoryTrendsCommand(terminal),
                                new HistoryExportCommand(terminal),
                                new HistorySqlCommand(terminal),
                                new HistoryPruneCommand(terminal))),
                new Entry(
                        "serve",
                        "Browse, start and monitor runs in a web UI",
                        () -> parser(new ServeCommand(terminal))));
    }

    private static List<Entry> referenceCommands(Terminal terminal) {
        return List.of(
                new Entry(
                        "init",
                        "Create a project with a small protocol, tests and an experiment",
                        () -> parser(new InitCommand(terminal))),
                new Entry(
                        "list",
                        "List experiments, protocols, faults, Byzantine behaviours or metrics",
                        () -> ListCommand.withTopics(Lockstep::command, terminal)),
                new Entry(
                        "schema", "Print the JSON Schema of scenario files", () -> parser(new SchemaCommand(terminal))),
                new Entry(
                        "completion",
                        "Print a completion script for bash and zsh",
                        () -> parser(new CompletionCommand(terminal))),
                new Entry(
                        "help",
                        "Explain a command or topic: an option, fault, field, check or metric",
                        () -> parser(new HelpCommand(terminal)).setUnmatchedOptionsArePositionalParams(true)));
    }

    private static String overview(List<Group> groups) {
        StringBuilder text = new StringBuilder(System.lineSeparator());
        for (Group group : groups) {
            text.append(group.heading()).append(':').append(System.lineSeparator());
            for (Entry entry : group.entries()) {
                text.append(String.format(Locale.ROOT, "  %-12s%s%n", entry.name(), entry.summary()));
            }
        }
        return text.toString();
    }

    private static List<Group> groups(Terminal terminal) {
        return List.of(
                new Group("Run a scenario", runCommands(terminal)),
                new Group("Measure performance", studyCommands(terminal)),
                new Group("Find and debug failures", failureCommands(terminal)),
                new Group("Browse results", historyCommands(terminal)),
                new Group("Set up and look up", referenceCommands(terminal)));
    }

    /** Returns a parser for {@code entries}, whose help lists all commands of {@code groups}. */
    private static CommandLine rootParser(Lockstep lockstep, List<Group> groups, Collection<Entry> entries) {
        CommandLine root = new CommandLine(lockstep);
        entries.forEach(entry -> root.addSubcommand(entry.parser().get()));
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_OPTION_LIST);
        root.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        root.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> overview(groups));
        if (File.separatorChar == '\\' && !Terminal.isStandardOutputTerminal()) {
            // on Windows, picocli colours even redirected help if TERM is set, as it is in Git Bash
            root.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
        }
        return root.setHelpFactory(OptionNames::help)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(WIDTH);
    }

    /** Returns the arguments of a command, which is not going to be executed. */
    private static CommandSpec command(String name) {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return Objects.requireNonNull(commandLine(new Terminal(discarded, discarded), name, null)
                        .getSubcommands()
                        .get(name))
                .getCommandSpec();
    }

    /** Builds the parser for all commands. */
    static CommandLine commandLine(Terminal terminal) {
        return commandLine(terminal, "", null);
    }

    /**
     * Returns a parser for command lines that start with {@code firstArgument}. If that is a command, the parser omits
     * the other commands, because building all of them takes longer than a short run.
     */
    private static CommandLine commandLine(Terminal terminal, String firstArgument, @Nullable WatchedRun watched) {
        List<Group> groups = groups(terminal);
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Group group : groups) {
            for (Entry entry : group.entries()) {
                entries.put(entry.name(), entry);
            }
        }
        if (entries.containsKey(firstArgument) && !DESCRIBE_OTHER_COMMANDS.contains(firstArgument)) {
            entries.keySet().retainAll(List.of(firstArgument));
        }
        Lockstep lockstep = new Lockstep();
        CommandLine root = rootParser(lockstep, groups, entries.values());
        return OptionValues.registerConverters(root)
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionStrategy(parsed -> watched == null && Watch.isRequested(parsed)
                        ? Watch.execute(parsed, terminal)
                        : lockstep.added.execute(parsed, watched))
                .setParameterExceptionHandler(new Failures(terminal))
                .setExecutionExceptionHandler(new Failures(terminal));
    }
}
