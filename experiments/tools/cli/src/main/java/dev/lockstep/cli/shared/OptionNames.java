package dev.lockstep.cli.shared;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi.Text;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Presents options that have aliases. An option declares its primary name first, but picocli would list the shortest
 * name first, and report errors under the longest.
 */
public final class OptionNames {

    private static final int NAME_COLUMN = 3;

    private OptionNames() {}

    /** Returns the long names of an option: the primary name, then its aliases. */
    static List<String> of(OptionSpec option) {
        return Stream.of(option.names()).filter(name -> name.startsWith("--")).toList();
    }

    /** Creates the help of a command, with the names of each option in the order of their declaration. */
    public static Help help(CommandSpec command, Help.ColorScheme colors) {
        return new Help(command, colors) {
            @Override
            public IOptionRenderer createDefaultOptionRenderer() {
                IOptionRenderer standard = super.createDefaultOptionRenderer();
                return (option, labels, scheme) -> {
                    Text[][] rows = standard.render(option, labels, scheme);
                    rows[0][NAME_COLUMN] = scheme.optionText(String.join(", ", of(option)))
                            .concat(labels.renderParameterLabel(option, scheme.ansi(), scheme.optionParamStyles()));
                    return rows;
                };
            }
        };
    }

    /** Returns the message of an error, with its option named as in the arguments. */
    static String message(ParameterException error, String[] arguments) {
        String message = String.valueOf(error.getMessage());
        if (!(error.getArgSpec() instanceof OptionSpec option)) {
            return message;
        }
        return Stream.of(arguments)
                .map(argument -> argument.split("=", 2)[0])
                .filter(of(option)::contains)
                .findFirst()
                .map(typed -> message.replace("'" + option.longestName() + "'", "'" + typed + "'"))
                .orElse(message);
    }
}
