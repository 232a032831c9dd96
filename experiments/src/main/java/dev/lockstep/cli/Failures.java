package dev.lockstep.cli;

import com.google.common.base.Throwables;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.InvalidSweepException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.ParseResult;

/** Tells of input that cannot be used in one line, and of defects with all that helps to find them. */
@Internal
public final class Failures implements IExecutionExceptionHandler {

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    private final Terminal terminal;

    Failures(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine commandLine, ParseResult parsed) {
        terminal.out().flush();
        if (e instanceof InvalidInputException) {
            terminal.err().println("lockstep: " + oneLine(String.valueOf(e.getMessage())));
            return ExitCode.BAD_INPUT;
        }
        if (e instanceof InvalidSweepException sweep) {
            return refused(sweep.problems(), terminal);
        }
        return defect(e, terminal);
    }

    /** Tells of everything that is wrong with the input, and returns the exit code. */
    static int refused(List<String> problems, Terminal terminal) {
        if (problems.size() == 1) {
            terminal.err().println("lockstep: " + oneLine(problems.get(0)));
        } else {
            terminal.err().println("lockstep: nothing was run, as there are " + problems.size() + " mistakes:");
            problems.forEach(problem -> terminal.err().println("  " + oneLine(problem)));
        }
        return ExitCode.BAD_INPUT;
    }

    /** Tells where the capsule of a run lies in which a check failed, how to replay it, and what tells and draws it. */
    public static void printReplay(PrintStream stream, Path capsule) {
        stream.println("capsule  " + capsule);
        stream.println("explain  " + CommandLines.explain(capsule));
        stream.println("replay   " + CommandLines.replay(capsule));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s*\\R\\s*", " ");
    }

    /** Tells of a defect, or of too little memory, and returns the exit code for both. */
    public static int defect(Throwable failure, Terminal terminal) {
        terminal.out().flush();
        if (Throwables.getRootCause(failure) instanceof LinkageError misfit
                && !AddedProtocols.inUse().isEmpty()
                && FailedCode.isMisfit(misfit)) {
            // whoever has opened the places knows what does not fit
            throw misfit;
        }
        if (Throwables.getRootCause(failure) instanceof OutOfMemoryError) {
            long megabytes = Runtime.getRuntime().maxMemory() / BYTES_PER_MEGABYTE;
            terminal.err()
                    .println("lockstep: out of memory, as the heap may have " + megabytes
                            + " MB only: give it more (with exec:java, MAVEN_OPTS=-Xmx4g; else,"
                            + " java -Xmx4g), or run less");
        } else {
            terminal.err().println("lockstep: a defect of Lockstep or of the protocol: " + failure.getMessage());
        }
        failure.printStackTrace(terminal.err());
        return ExitCode.DEFECT;
    }
}
