package dev.lockstep.cli.shared;

import com.google.common.base.Throwables;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.Suggestions;
import dev.lockstep.library.OutdatedLibraryException;
import dev.lockstep.node.Internal;
import dev.lockstep.node.RunRejectedException;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.sweep.InvalidSweepException;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports bad input in one line, and internal errors with a stack trace. */
@Internal
public final class Failures implements IExecutionExceptionHandler, IParameterExceptionHandler {

    private static final Pattern UNKNOWN_PROTOCOL = Pattern.compile("\\bprotocol=\\S+ must be one of: ");

    private final Terminal terminal;

    public Failures(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine commandLine, ParseResult parsed) {
        terminal.out().flush();
        if (e instanceof InvalidInputException) {
            String message = assignmentAsOperand(commandLine).orElse(String.valueOf(e.getMessage()));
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
    public static int reportInvalidInput(List<String> problems, Terminal terminal) {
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
        if (e instanceof UnmatchedArgumentException unmatched) {
            message = unknownCommand(unmatched)
                    .or(() -> unknownArgument(unmatched))
                    .orElse(message);
        }
        String help = CommandLines.mention((HelpTopics.name(e.getCommandLine()) + " --help").strip());
        terminal.err().println("lockstep: " + message + " (see " + help + ")");
        return ExitCode.BAD_INPUT;
    }

    /** Returns the message for the first unknown option or surplus operand, if it is a field or resembles an option. */
    private static Optional<String> unknownArgument(UnmatchedArgumentException e) {
        String word = e.getUnmatched().get(0);
        return fieldWithoutSet(e.getCommandLine(), word)
                .or(() -> e.isUnknownOption() && !e.getSuggestions().isEmpty()
                        ? Optional.of(didYouMean(word, e.getSuggestions()))
                        : Optional.empty());
    }

    /** Returns the message for an assignment that the parser took for a scenario, as in {@code compare raft pbft nodes=4}. */
    private static Optional<String> assignmentAsOperand(CommandLine command) {
        return command.getCommandSpec().positionalParameters().stream()
                .flatMap(operand -> operand.stringValues().stream())
                .filter(operand -> operand.contains("=") && !new File(operand).exists())
                .flatMap(operand -> fieldWithoutSet(command, operand).stream())
                .findFirst();
    }

    /** Returns a pointer to {@code --set} for a word such as {@code --nodes} or {@code nodes=4}. */
    private static Optional<String> fieldWithoutSet(CommandLine command, String word) {
        OptionSpec set = command.getCommandSpec().findOption("--set");
        if (set == null || set.hidden() || !(word.startsWith("-") || word.contains("="))) {
            return Optional.empty();
        }
        List<String> options = FieldNames.paths(word.split("=", 2)[0]).stream()
                .map(path -> "--set " + path + "=...")
                .toList();
        return options.isEmpty() ? Optional.empty() : Optional.of(didYouMean(word, options));
    }

    private static String didYouMean(String word, List<String> options) {
        return word + " is unknown; did you mean " + String.join(" or ", options) + "?";
    }

    /** Returns the message for an unknown command name, or empty if the error has another cause. */
    private static Optional<String> unknownCommand(UnmatchedArgumentException e) {
        List<String> commands = List.copyOf(e.getCommandLine().getSubcommands().keySet());
        if (commands.isEmpty()) {
            return Optional.empty();
        }
        String word = e.getUnmatched().get(0);
        return word.startsWith("-")
                ? Optional.empty()
                : Optional.of((e.getCommandLine().getCommand() instanceof ListCommand ? "topic=" : "command=")
                        + Suggestions.unknown(word, commands));
    }
}
