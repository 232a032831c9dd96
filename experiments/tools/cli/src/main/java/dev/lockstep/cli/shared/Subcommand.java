package dev.lockstep.cli.shared;

import dev.lockstep.check.FailedCode;
import dev.lockstep.cli.shared.CommandSession.SharedOption;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.TextFiles;
import dev.lockstep.experiment.Verb;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.sweep.SweepFailedException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** The base of every command: runs it inside a {@link CommandSession}. */
@Internal
@Command(
        mixinStandardHelpOptions = true,
        versionProvider = VersionText.class,
        sortOptions = false,
        abbreviateSynopsis = true)
public abstract class Subcommand implements Callable<Integer> {

    protected final CommandSession session;
    private final Terminal terminal;
    private final List<SharedOption> options;
    private @Nullable ExperimentOptions experiment;

    /** Replaces the likely cause that is reported if this command exhausts the heap. */
    protected Consumer<String> memoryCause = cause -> {};

    /** Creates a command that accepts the given shared options in addition to its own. */
    protected Subcommand(Terminal terminal, SharedOption... options) {
        this.session = new CommandSession(terminal);
        this.terminal = terminal;
        this.options = List.of(options);
    }

    /** Gives a measuring command the arguments that describe an experiment. Called once, while the command is constructed. */
    protected final ExperimentOptions accept(Verb verb) {
        ExperimentOptions accepted = new ExperimentOptions(verb, session);
        experiment = accepted;
        return accepted;
    }

    /** Runs the command and returns its {@link ExitCode}. */
    protected abstract int execute() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        OutOfMemory outOfMemory = new OutOfMemory(terminal, session.command());
        memoryCause = outOfMemory::blame;
        if (Thread.getDefaultUncaughtExceptionHandler() instanceof FatalErrorHandler process) {
            process.watchHeap(outOfMemory);
        }
        try {
            session.validate();
            return session.finish(executeUnlessAbandoned());
        } catch (CancellationException e) {
            if (!session.isInterrupted()) {
                throw e;
            }
            session.reportUnfinished();
            return session.finish(ExitCode.INTERRUPTED);
        } catch (InvalidInputException e) {
            throw e;
        } catch (RuntimeException | Error e) {
            OutOfMemoryError exhausted = FailedCode.outOfMemory(e);
            if (exhausted != null) {
                // as after an internal error, the session stays incomplete in the run database
                return outOfMemory.report(exhausted);
            }
            RunRejectedException unsupported = FailedCode.rejection(e);
            if (unsupported != null) {
                throw new InvalidInputException(String.valueOf(unsupported.getMessage()), unsupported);
            }
            if (!(e instanceof SweepFailedException)) {
                throw e;
            }
            if (e.getCause() instanceof InvalidInputException rejected) {
                throw rejected;
            }
            return session.defect(e);
        } finally {
            session.close();
        }
    }

    /** An abandoned command reports no error, because its input changed while it ran. */
    private int executeUnlessAbandoned() throws InterruptedException {
        session.files().addArguments(session);
        Runnable stopTracking = TextFiles.startTracking(session.files()::reads);
        try {
            if (experiment != null) {
                experiment.rejectRefused();
            }
            return execute();
        } catch (RuntimeException | Error | InterruptedException e) {
            if (session.isAbandoned()) {
                return ExitCode.INTERRUPTED;
            }
            throw e;
        } finally {
            stopTracking.run();
        }
    }

    /**
     * Builds the parser for this command and its subcommands.
     *
     * @param commands returns the arguments of any command, by its name
     */
    public final CommandLine parser(Function<String, CommandSpec> commands, Subcommand... subcommands) {
        CommandLine parser = new CommandLine(this);
        if (experiment != null) {
            experiment.addTo(parser.getCommandSpec());
        }
        session.attach(parser, options, commands);
        for (Subcommand subcommand : subcommands) {
            parser.addSubcommand(subcommand.parser(commands));
        }
        return parser;
    }
}
