package dev.lockstep.cli.init;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Subcommand;
import dev.lockstep.cli.Terminal;
import dev.lockstep.store.Installation;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.ShellWords;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code lockstep init}. */
@Command(
        name = "init",
        description = {
            "Create a Maven project for your own protocol.",
            "It contains a quorum register in one file, a scenario, step tests, a property and an experiment.",
            "The protocol and its Java package are named after the directory."
        })
public final class InitCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
    private Path directory = Path.of("");

    /** A command that prints to this terminal. */
    public InitCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        Path absolute = directory.toAbsolutePath().normalize();
        ProjectTemplate project = ProjectTemplate.forDirectory(Objects.toString(absolute.getFileName(), ""));
        Map<String, String> files = project.files();
        NewDirectory.write(directory, files);

        PrintStream out = session.out();
        out.println("Created the protocol " + project.name() + " in " + absolute + ":");
        files.keySet().forEach(file -> out.println("  " + file));
        LocalRepository.find(System.getProperties(), System.getenv()).problem().ifPresent(this::printInstallation);
        out.println();
        out.println("Next (README.md has more):");
        out.println("  " + ShellWords.join(List.of("cd", absolute.toString())));
        out.println("  " + maven("test"));
        out.println("  " + maven("-q", "compile", "exec:java") + " -Dexec.args=\"run scenario.yaml\"");
        return ExitCode.HELD;
    }

    private void printInstallation(String problem) {
        PrintStream out = session.out();
        Optional<Path> checkout = Installation.current().checkout();
        out.println();
        out.println(problem);
        if (checkout.isPresent()) {
            out.println("Install it first, which takes a few minutes:");
            out.println(
                    "  " + maven("-q", "-f", checkout.get().resolve("pom.xml").toString(), "install", "-DskipTests"));
        } else {
            out.println("Install it first. In a clone of Lockstep's Git repository, run:");
            if (LockstepVersion.commit().matches("\\p{XDigit}+")) {
                out.println("  git checkout " + LockstepVersion.commit());
            }
            out.println("  " + maven("-q", "install", "-DskipTests"));
        }
    }

    private static String maven(String... arguments) {
        List<String> words = new ArrayList<>(List.of("mvn"));
        words.addAll(List.of(arguments));
        String repository = System.getProperty(LocalRepository.PROPERTY);
        if (repository != null) {
            words.add(
                    "-D" + LocalRepository.PROPERTY + "=" + Path.of(repository).toAbsolutePath());
        }
        return ShellWords.join(words);
    }
}
