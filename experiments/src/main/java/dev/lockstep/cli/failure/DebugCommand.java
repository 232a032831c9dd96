package dev.lockstep.cli.failure;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.Terminal;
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
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lockstep debug}. */
@Command(
        name = "debug",
        description = "Walks through the failed run of a capsule, event by event, forward and backward, and tells what"
                + " would have been without a fault or a message. Commands are read line by line; 'help' lists them.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        footer = {"", "Exit codes: 0 ended by 'quit' or the end of the input, 2 bad input."})
public final class DebugCommand implements Callable<Integer> {

    private static final String PROMPT = "> ";

    private final Terminal terminal;

    @Parameters(paramLabel = "CAPSULE", description = "The file that a failed run has written.")
    private Path file = Path.of("");

    public DebugCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Capsule capsule = Capsule.read(file);
        PrintStream out = terminal.out();
        Violation violation = capsule.violation();
        Debugger debugger = Debugger.of(capsule);
        out.println("seed " + capsule.seed() + "   scenario "
                + capsule.resolvedScenario().name());
        out.println("the failure is at event " + violation.event() + ", "
                + DurationText.formatNanos(violation.timeNanos()) + " of virtual time: 'end' goes there, 'help' lists"
                + " what else there is");
        DebugConsole console = new DebugConsole(debugger, violation, terminal);
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try {
            prompt();
            for (String line = lines.readLine(); line != null && console.obey(line); line = lines.readLine()) {
                prompt();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("standard input cannot be read", e);
        }
        return ExitCode.HELD;
    }

    private void prompt() {
        if (terminal.isInteractive()) {
            terminal.out().print(PROMPT);
        }
        terminal.out().flush();
    }
}
