package dev.lockstep.cli;

import dev.lockstep.node.Internal;
import java.io.PrintStream;
import picocli.CommandLine.Option;

/** The option of all commands whose result programs read, too. */
@Internal
public final class JsonOption {

    @Option(names = "--json", description = "Prints one JSON object and nothing else.")
    private boolean given;

    /** Whether the result is printed as JSON. */
    public boolean isGiven() {
        return given;
    }

    /** Where messages beside the result go: JSON has the standard output to itself. */
    public PrintStream messages(Terminal terminal) {
        return given ? terminal.err() : terminal.out();
    }
}
