package dev.lockstep.cli;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Terminal;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands from which the launcher creates its AOT cache. The cache holds the classes that they load, and marks the
 * methods that they execute often. A marked method starts in the first compiler's fast code, and is profiled for the
 * optimizing compiler only once it has proved hot. Any other method is profiled at once, which slows it down.
 *
 * <p>Every command pays a little for each cached class, so this list has only what people wait for most often.
 */
final class Training {

    /** The launcher sets this property to a directory for the files of the commands, which it deletes afterwards. */
    static final String PROPERTY = "lockstep.training";

    private Training() {}

    /** Executes the commands, and returns the exit code of the first that fails. */
    static int execute(String directory, Terminal terminal) {
        for (String[] command : commands(directory)) {
            int exitCode = Lockstep.execute(command, terminal);
            if (exitCode != ExitCode.HELD) {
                return exitCode;
            }
        }
        return ExitCode.HELD;
    }

    private static List<String[]> commands(String directory) {
        return List.of(
                // SVG is the only format that needs no fonts
                command("run raft --history none --duration 3s --plot", directory + "/figure.svg"),
                command("run raft-across-regions --history none --duration 6s --set faults=[] --json"),
                command("run pbft --history none --duration 2s"),
                command("run gossip --history none --duration 2s"),
                command("explore raft --seeds 12 --out", directory + "/raft"),
                command("explore pbft --seeds 3 --out", directory + "/pbft"));
    }

    private static String[] command(String words, String... paths) {
        List<String> command = new ArrayList<>(List.of(words.split(" ")));
        command.addAll(List.of(paths));
        command.addAll(List.of("--parallel", "1"));
        return command.toArray(String[]::new);
    }
}
