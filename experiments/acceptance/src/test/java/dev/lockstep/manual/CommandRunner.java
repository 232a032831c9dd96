package dev.lockstep.manual;

import dev.lockstep.cli.Lockstep;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs command lines one after the other in a process of its own, so that the files that they name are those of its working folder. For
 * command number n of {@code commands.txt} it writes {@code n.out}, {@code n.err} and {@code n.code}.
 */
final class CommandRunner {

    static final String COMMANDS = "commands.txt";

    private CommandRunner() {}

    /** Runs what the working folder names. */
    public static void main(String[] args) throws IOException {
        List<String> commands = Files.readAllLines(Path.of(COMMANDS));
        for (int number = 0; number < commands.size(); number++) {
            try (PrintStream out = stream(number + ".out");
                    PrintStream err = stream(number + ".err")) {
                String[] words = ManualCommand.words(commands.get(number)).toArray(new String[0]);
                Files.writeString(Path.of(number + ".code"), String.valueOf(Lockstep.execute(words, out, err)));
            }
        }
    }

    private static PrintStream stream(String file) throws IOException {
        return new PrintStream(Files.newOutputStream(Path.of(file)), false, StandardCharsets.UTF_8);
    }
}
