package dev.lockstep.cli;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.scenario.settings.ScenarioSchema;
import picocli.CommandLine.Command;

/** Implements {@code lockstep schema}. */
@Command(
        name = "schema",
        description = "Print the JSON Schema (2020-12) of scenario files, for editors and other tools.")
final class SchemaCommand extends Subcommand {

    SchemaCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        session.data().println(ScenarioSchema.create().toPrettyString());
        return ExitCode.HELD;
    }
}
