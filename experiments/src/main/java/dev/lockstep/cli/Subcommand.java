package dev.lockstep.cli;

import dev.lockstep.cli.CommandSession.SharedOption;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.SweepFailedException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The base of every command: runs it inside a {@link CommandSession}. */
@Internal
@Command(
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        abbreviateSynopsis = true)
public abstract class Subcommand implements Callable<Integer> {

    protected final CommandSession session;
    private final List<SharedOption> options;

    /** A command that accepts these options in addition to its own. */
    protected Subcommand(Terminal terminal, SharedOption... options) {
        this.session = new CommandSession(terminal);
        this.options = List.of(options);
    }

    /** Does the work and returns the {@link ExitCode}. */
    protected abstract int execute() throws InterruptedException;

    @Override
    public final Integer call() throws InterruptedException {
        try {
            return session.finish(execute());
        } catch (SweepFailedException e) {
            return session.defect(e);
        } finally {
            session.close();
        }
    }

    /** The parser of this command and its subcommands. */
    final CommandLine parser(Subcommand... subcommands) {
        CommandLine parser = new CommandLine(this);
        session.attach(parser, options);
        for (Subcommand subcommand : subcommands) {
            parser.addSubcommand(subcommand.parser());
        }
        return parser;
    }
}
