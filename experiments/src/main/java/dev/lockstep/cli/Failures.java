package dev.lockstep.cli;

import com.google.common.base.Throwables;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.library.OutdatedLibraryException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.report.SweepLines;
import dev.lockstep.sweep.InvalidSweepException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports bad input in one line, and internal errors with a stack trace. */
@Internal
public final class Failures implements IExecutionExceptionHandler, IParameterExceptionHandler {

    private static final Pattern UNKNOWN_PROTOCOL = Pattern.compile("\\bprotocol=\\S+ must be one of: ");

    private final Terminal terminal;

    Failures(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine commandLine, ParseResult parsed) {
        terminal.out().flush();
        if (e instanceof InvalidInputException) {
            String message = assignmentAsOperand(commandLine, parsed).orElse(String.valueOf(e.getMessage()));
            // the log of a server that did not start keeps its lines
            terminal.err()
                    .println("lockstep: "
                            + (e.getCause() instanceof RunRejectedException ? message : describe(message)));
            return ExitCode.BAD_INPUT;
        }
        if (e instanceof InvalidSweepException sweep) {
            return reportInvalidInput(sweep.problems(), terminal);
        }
        return defect(e, terminal);
    }

    /** Prints all input errors and returns the exit code. */
    static int reportInvalidInput(List<String> problems, Terminal terminal) {
        if (problems.size() == 1) {
            terminal.err().println("lockstep: " + describe(problems.get(0)));
        } else {
            terminal.err().println("lockstep: nothing was run because of " + problems.size() + " errors:");
            problems.forEach(problem -> terminal.err().println("  " + describe(problem)));
        }
        return ExitCode.BAD_INPUT;
    }

    /** Returns lines with the path of a capsule and the commands that explain and replay it. */
    public static List<String> replayLines(Path capsule) {
        return SweepLines.replay(capsule, CommandLines::withProtocols);
    }

    /** Returns an input error as one line, with any advice that applies only to the command line. */
    private static String describe(String problem) {
        String line = problem.replaceAll("\\s*\\R\\s*", " ");
        return UNKNOWN_PROTOCOL.matcher(line).find() && AddedProtocols.inUse().isEmpty()
                ? line + "; to load your own protocol, add --with PATH, such as --with . in its compiled project"
                : line;
    }

    /** Reports an internal error, an outdated library or memory exhaustion, and returns the exit code. */
    public static int defect(Throwable failure, Terminal terminal) {
        terminal.out().flush();
        if (Throwables.getRootCause(failure) instanceof OutdatedLibraryException outdated) {
            terminal.err().println("lockstep: " + outdated.getMessage());
            return ExitCode.BAD_INPUT;
        }
        if (Throwables.getRootCause(failure) instanceof LinkageError linkageError
                && !AddedProtocols.inUse().isEmpty()
                && FailedCode.isLinkageFailure(linkageError)) {
            // AddedProtocols catches this and names the incompatible jars
            throw linkageError;
        }
        OutOfMemoryError exhausted = FailedCode.outOfMemory(failure);
        if (exhausted != null) {
            return new OutOfMemory(terminal, CommandSpec.create()).report(exhausted);
        }
        terminal.err().println("lockstep: internal error in Lockstep or the protocol: " + failure.getMessage());
        failure.printStackTrace(terminal.err());
        return ExitCode.DEFECT;
    }

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        String message =
                OptionNames.message(e, args).lines().findFirst().orElse("").replaceFirst("^Error: ", "");
        Optional<String> unknownCommand = unknownCommand(e);
        Optional<String> advice = Optional.empty();
        if (e instanceof UnmatchedArgumentException unmatched) {
            if (unknownCommand.isPresent()) {
                message = unknownCommand.get();
                advice = CorrectedCommand.adviceToSave(
                        e.getCommandLine(),
                        List.of(args),
                        unmatched.getUnmatched().get(0));
            } else {
                CorrectedCommand corrected = new CorrectedCommand(e.getCommandLine(), List.of(args));
                if (!corrected.mistakes().isEmpty()) {
                    message = String.join("; ", corrected.mistakes());
                    advice = corrected.advice();
                }
            }
        }
        String help = CommandLines.mention((HelpTopics.name(e.getCommandLine()) + " --help").strip());
        terminal.err()
                .println("lockstep: " + message + advice.map(use -> "; " + use).orElse(" (see " + help + ")"));
        return ExitCode.BAD_INPUT;
    }

    /** Returns the message for an assignment that the parser took for a scenario, as in {@code compare raft pbft nodes=4}. */
    private static Optional<String> assignmentAsOperand(CommandLine command, ParseResult parsed) {
        if (command.getCommandSpec().positionalParameters().stream()
                .flatMap(operand -> operand.stringValues().stream())
                .noneMatch(operand -> operand.contains("="))) {
            return Optional.empty();
        }
        CorrectedCommand corrected = new CorrectedCommand(command, List.copyOf(parsed.originalArgs()));
        return corrected.mistakes().isEmpty()
                ? Optional.empty()
                : corrected.advice().map(use -> String.join("; ", corrected.mistakes()) + "; " + use);
    }

    /** Returns the message for an unknown command name, or empty if the error has another cause. */
    private static Optional<String> unknownCommand(ParameterException e) {
        List<String> commands = List.copyOf(e.getCommandLine().getSubcommands().keySet());
        if (commands.isEmpty() || !(e instanceof UnmatchedArgumentException unmatched)) {
            return Optional.empty();
        }
        String word = unmatched.getUnmatched().get(0);
        return word.startsWith("-")
                ? Optional.empty()
                : Optional.of((e.getCommandLine().getCommand() instanceof ListCommand ? "topic=" : "command=")
                        + Suggestions.unknown(word, commands));
    }
}
