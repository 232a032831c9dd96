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
import dev.lockstep.cli.run.CalibrateCommand;
import dev.lockstep.cli.run.PredictCommand;
import dev.lockstep.cli.run.RealCommand;
import dev.lockstep.cli.run.RunCommand;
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
import dev.lockstep.node.Internal;
import dev.lockstep.store.LockstepVersion;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;

/** The command line of Lockstep. */
@Command(
        name = "lockstep",
        description = "Runs consensus protocols in virtual time over a modeled network,"
                + " bit-for-bit reproducible from a seed.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "First steps:",
            "  lockstep list                         what there is to run",
            "  lockstep run raft-across-regions      run it; add --seed 7 --set nodes=7 --set network.loss=0.01",
            "  lockstep run my.yaml --json           your own scenario, one JSON object as output",
            "  lockstep sweep raft-across-regions --set nodes=3,5 --seeds 1..5",
            "  lockstep compare my.yaml --arm nodes=7  what differs, with the same seeds",
            "  lockstep bench --quick                a suite of cases, graded",
            "  lockstep saturate my.yaml             the highest rate at which it keeps its bounds",
            "  lockstep diagnose my.yaml             what holds it back",
            "  lockstep tune my.yaml --maximize throughput   a better setting, by search",
            "  lockstep real raft-on-threads         the same nodes on threads, beside virtual time",
            "  lockstep history                      what has been run so far",
            "  lockstep serve                        the same in a browser, with runs to start and to watch",
            "",
            "Exit codes: 0 no check failed, 1 a check failed, 2 bad input, 3 a defect of Lockstep or a protocol,",
            "130 ended by Ctrl-C."
        })
public final class Lockstep {

    @Mixin
    private final AddedProtocols added = new AddedProtocols();

    private Lockstep() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        String noColor = Objects.requireNonNullElse(System.getenv("NO_COLOR"), "");
        boolean isColored = VerdictColors.areWanted(Terminal.isConsole(), noColor);
        OutputStream shown = isColored ? new VerdictColors(System.out) : System.out;
        PrintStream out = new PrintStream(shown, false, StandardCharsets.UTF_8);
        PrintStream err = new PrintStream(System.err, true, StandardCharsets.UTF_8);
        Thread.setDefaultUncaughtExceptionHandler(new LostRuns(new Terminal(out, err)));
        int exitCode = execute(args, out, err);
        out.flush();
        System.exit(exitCode);
    }

    /** Runs a command, printing to these streams, and returns its exit code. */
    public static int execute(String[] args, PrintStream out, PrintStream err) {
        Terminal terminal = new Terminal(out, err);
        // to read the options of all commands takes longer than many a run
        CommandLine commandLine = args.length > 0 && args[0].equals("run")
                ? commandLine(terminal, root -> root.addSubcommand(new RunCommand(terminal)))
                : commandLine(terminal);
        if (args.length == 0) {
            commandLine.usage(out);
            return ExitCode.BAD_INPUT;
        }
        try {
            return commandLine.execute(args);
        } catch (Error e) {
            // such as a stack overflow of a protocol, or too little memory; picocli sees to exceptions only
            return Failures.defect(e, terminal);
        }
    }

    /** All commands. */
    static CommandLine commandLine(Terminal terminal) {
        return commandLine(
                terminal,
                root -> root.addSubcommand(new RunCommand(terminal))
                        .addSubcommand(new ExploreCommand(terminal))
                        .addSubcommand(new SweepCommand(terminal))
                        .addSubcommand(new MergeCommand(terminal))
                        .addSubcommand(new CompareCommand(terminal))
                        .addSubcommand(new BenchCommand(terminal))
                        .addSubcommand(new CommandLine(new BaselineCommand())
                                .addSubcommand(new BaselineSaveCommand(terminal))
                                .addSubcommand(new BaselineCompareCommand(terminal))
                                .addSubcommand(new BaselineListCommand(terminal)))
                        .addSubcommand(new SaturateCommand(terminal))
                        .addSubcommand(new DiagnoseCommand(terminal))
                        .addSubcommand(new TuneCommand(terminal))
                        .addSubcommand(new RealCommand(terminal))
                        .addSubcommand(new CalibrateCommand(terminal))
                        .addSubcommand(new PredictCommand(terminal))
                        .addSubcommand(new CommandLine(new HistoryCommand(terminal))
                                .addSubcommand(new HistoryShowCommand(terminal))
                                .addSubcommand(new HistoryTrendsCommand(terminal))
                                .addSubcommand(new HistoryExportCommand(terminal))
                                .addSubcommand(new HistorySqlCommand(terminal))
                                .addSubcommand(new HistoryPruneCommand(terminal)))
                        .addSubcommand(new ServeCommand(terminal))
                        .addSubcommand(new ReplayCommand(terminal))
                        .addSubcommand(new ShrinkCommand(terminal))
                        .addSubcommand(new ExplainCommand(terminal))
                        .addSubcommand(new DebugCommand(terminal))
                        .addSubcommand(new CommandLine(new ListCommand(terminal))
                                .addSubcommand(new ListMetricsCommand(terminal)))
                        .addSubcommand(new SchemaCommand(terminal))
                        .addSubcommand(new DiffCommand(terminal))
                        .addSubcommand(new DoctorCommand(terminal))
                        .addSubcommand(new CheckCommand(terminal))
                        .addSubcommand(new CompletionCommand(terminal))
                        .addSubcommand(new CommandLine.HelpCommand()));
    }

    private static CommandLine commandLine(Terminal terminal, UnaryOperator<CommandLine> withCommands) {
        Lockstep lockstep = new Lockstep();
        return NumberConverters.addTo(withCommands.apply(new CommandLine(lockstep)))
                .setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8))
                .setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setUsageHelpAutoWidth(false)
                .setUsageHelpWidth(110)
                .setExecutionStrategy(lockstep.added)
                .setParameterExceptionHandler(new BadInput(terminal))
                .setExecutionExceptionHandler(new Failures(terminal));
    }

    /** The version for {@code --version}. */
    @Internal
    public static final class Version implements IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {
                "lockstep " + LockstepVersion.current() + " on JDK " + Runtime.version() + " of "
                        + System.getProperty("java.vendor")
            };
        }
    }
}
