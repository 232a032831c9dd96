package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.DurationText;
import dev.lockstep.debug.Debugger;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep debug}. */
@Command(
        name = "debug",
        description = "Step forward and backward through a failed run, and see what changes without a fault or"
                + " message. Reads commands from standard input; 'help' lists them.%n",
        footer = {"", "Exit codes: 0 after 'quit' or end of input, 2 bad input."})
public final class DebugCommand extends Subcommand {

    private static final String PROMPT = "> ";

    @Parameters(paramLabel = "CAPSULE", description = "The capsule (reproduction file) written by a failed run.")
    private Path file = Path.of("");

    public DebugCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        Capsule capsule = Capsule.read(file);
        capsule.classDifference().ifPresent(difference -> session.messages().println("note: " + difference));
        PrintStream out = session.out();
        Violation violation = capsule.violation();
        Debugger debugger = Debugger.of(capsule);
        out.println("seed " + capsule.seed() + "   scenario "
                + capsule.resolvedScenario().name());
        out.println(
                "the failure is at event " + violation.event() + ", " + DurationText.formatNanos(violation.timeNanos())
                        + " of virtual time: 'end' jumps to it, 'help' lists the commands");
        DebugConsole console = new DebugConsole(debugger, violation, session);
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (debugger) {
            prompt();
            for (String line = lines.readLine(); line != null && console.execute(line); line = lines.readLine()) {
                prompt();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("standard input cannot be read", e);
        }
        return ExitCode.HELD;
    }

    private void prompt() {
        if (session.isInteractive()) {
            session.out().print(PROMPT);
        }
        session.out().flush();
    }
}
