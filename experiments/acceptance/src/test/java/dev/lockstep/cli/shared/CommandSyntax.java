package dev.lockstep.cli.shared;

import dev.lockstep.cli.AllCommands;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParseResult;

/** Parses command lines with the real parser, without executing them. */
public final class CommandSyntax {

    private final CommandLine root;

    public CommandSyntax() {
        PrintStream discarded = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        root = AllCommands.parser(new Terminal(discarded, discarded));
        HelpTopics.commands(root)
                .forEach(command -> command.getCommandSpec().parser().collectErrors(true));
    }

    public boolean isCommand(String name) {
        return root.getSubcommands().containsKey(name);
    }

    /** Whether any command has this option. */
    public boolean isOption(String name) {
        return HelpTopics.commands(root)
                .anyMatch(command -> command.getCommandSpec().optionsMap().containsKey(name)
                        || command.getCommandSpec().negatedOptionsMap().containsKey(name));
    }

    /** Each command, such as {@code baseline save}, and each of its options, such as {@code bench --growth}. */
    public List<String> commandsAndOptions() {
        List<String> all = new ArrayList<>();
        HelpTopics.commands(root).skip(1).map(CommandLine::getCommandSpec).forEach(command -> {
            String name =
                    command.qualifiedName().substring(root.getCommandName().length() + 1);
            all.add(name);
            command.options()
                    .forEach(option ->
                            all.add(name + " " + OptionNames.of(option).get(0)));
        });
        return all;
    }

    /** The lines below the options in the help of every command. */
    public List<String> footers() {
        return HelpTopics.commands(root)
                .flatMap(command -> command.getHelp().footer().lines())
                .toList();
    }

    /** What is wrong with a complete command line. */
    public List<String> errors(List<String> words) {
        return errors(words, error -> true);
    }

    /** The same for a mention in prose, which may leave out required arguments and the values of options. */
    public List<String> errorsOfFragment(List<String> words) {
        return errors(words, error -> !(error instanceof MissingParameterException));
    }

    private List<String> errors(List<String> words, Predicate<Exception> counts) {
        List<String> errors = new ArrayList<>();
        // the shell, or on Windows the java launcher, expands a wildcard in a file name
        String[] expanded = words.stream().map(word -> word.replace("*.", "1.")).toArray(String[]::new);
        for (ParseResult result = root.parseArgs(expanded); result != null; result = result.subcommand()) {
            result.errors().stream().filter(counts).forEach(error -> errors.add(error.getMessage()));
            // with --help, picocli raises no error for these
            result.unmatched().forEach(word -> errors.add("unknown: " + word));
        }
        return errors;
    }
}
