package dev.lockstep.cli;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.HelpTopics;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep help}. */
@Command(
        name = "help",
        description = "Show the options of a command, or explain a topic.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep help baseline save",
            "  lockstep help --seeds",
            "  lockstep help crash",
            "  lockstep help network.loss",
            "  lockstep help latency.p99"
        })
final class HelpCommand extends Subcommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "TOPIC",
            description = "A command, command-line option, fault, Byzantine behaviour, scenario field, protocol"
                    + " option, check, metric, protocol or experiment. Default: list the commands.")
    private String first = "";

    @Parameters(index = "1..*", hidden = true)
    private List<String> rest = new ArrayList<>();

    HelpCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        CommandLine root = session.command().root().commandLine();
        String topic = (first + " " + String.join(" ", rest)).strip();
        HelpTopics.commands(root)
                .filter(command -> HelpTopics.name(command).equalsIgnoreCase(topic))
                .findFirst()
                .ifPresentOrElse(
                        command -> command.usage(root.getOut()),
                        () -> new HelpTopics(root).explain(topic).forEach(session.out()::println));
        return ExitCode.HELD;
    }
}
