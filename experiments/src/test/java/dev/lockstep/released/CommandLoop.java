package dev.lockstep.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.cli.Lockstep;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;

/**
 * Executes each line of its input as a command, writes the command's streams to the two files that its arguments name, and prints
 * the exit code. It runs on the class path of any release, so it uses no other test class.
 */
public final class CommandLoop {
    private CommandLoop() {}

    public static void main(String[] files) throws IOException {
        PrintStream exitCodes = System.out;
        System.setOut(System.err);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String command = commands.readLine(); command != null; command = commands.readLine()) {
            int exitCode;
            try (PrintStream out = new PrintStream(files[0], UTF_8);
                    PrintStream err = new PrintStream(files[1], UTF_8)) {
                exitCode = Lockstep.execute(command.split(" ", -1), out, err);
            }
            exitCodes.println(exitCode);
        }
    }
}
