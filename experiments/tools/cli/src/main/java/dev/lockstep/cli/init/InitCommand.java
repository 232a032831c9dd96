package dev.lockstep.cli.init;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.data.InvalidInputException;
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
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code lockstep init} command. */
@Command(
        name = "init",
        description = {
            "Create a Maven or Gradle project for your experiments, protocol, server or application.",
            "By default, it contains a quorum register in one file, a scenario, step tests, a property and an experiment.",
            "The project, its Java package and any protocol are named after the directory."
        })
public final class InitCommand extends Subcommand {

    @Parameters(paramLabel = "DIR", description = "A new or empty directory.")
    private Path directory = Path.of("");

    @Option(names = "--gradle", description = "Build the project with Gradle instead of Maven.")
    private boolean usesGradle;

    @Option(
            names = "--template",
            paramLabel = "KIND",
            description = "experiment (to study Raft, PBFT and gossip),"
                    + " replicated-log (Multi-Paxos, to start a leader-based protocol from), protocol (a quorum register),"
                    + " bft (Tendermint and HotStuff, to start a Byzantine fault-tolerant protocol from),"
                    + " server (a small server with sockets and files, and its client)"
                    + " or application (workers that use a lock in ZooKeeper). Default: protocol.")
    private ProjectKind kind = ProjectKind.PROTOCOL;

    /** Creates a command that prints to the given terminal. */
    public InitCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        Path absolute = directory.toAbsolutePath().normalize();
        ProjectTemplate project = ProjectTemplate.forDirectory(Objects.toString(absolute.getFileName(), ""))
                .withKind(kind);
        BuildTool tool = usesGradle ? BuildTool.GRADLE : BuildTool.MAVEN;
        LocalRepository local = LocalRepository.find(System.getProperties(), System.getenv());
        Optional<BundledRepository> bundled = findBundled(Installation.current().library(), local);
        Map<String, String> files = project.files(tool, bundled);
        NewDirectory.write(directory, files);

        PrintStream out = session.out();
        out.println("Created the " + kind.noun() + " " + project.name() + " in " + absolute + ":");
        files.keySet().forEach(file -> out.println("  " + file));
        if (bundled.isPresent()) {
            out.println();
            out.println("It builds against " + bundled.get().root() + ".");
            out.println("If you move that directory, update its location in " + tool.files.get(0) + ".");
        } else {
            local.problem().ifPresent(this::printInstallation);
        }
        out.println();
        out.println("Next (README.md has more):");
        // in cmd, cd does not change the drive
        boolean isOnThisDrive =
                Objects.equals(absolute.getRoot(), Path.of("").toAbsolutePath().getRoot());
        out.println("  " + ShellWords.join(List.of(isOnThisDrive ? "cd" : "pushd", absolute.toString())));
        printBuild(tool, bundled.isPresent() ? List.of() : local.gradleOptions(System.getProperty("user.home")));
        return ExitCode.HELD;
    }

    /**
     * Returns the repository bundled with the given jar, or empty if the project must use the local repository.
     *
     * @throws InvalidInputException if the bundled repository is unusable and this build is not installed locally
     *     either
     */
    static Optional<BundledRepository> findBundled(Path jar, LocalRepository local) {
        try {
            return BundledRepository.locate(jar).map(BundledRepository::open);
        } catch (InvalidInputException e) {
            if (local.problem().isPresent()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void printBuild(BuildTool tool, List<String> gradleOptions) {
        PrintStream out = session.out();
        if (tool == BuildTool.MAVEN) {
            out.println("  " + maven("test"));
            out.println("  " + maven("-q", "compile", "exec:java", "-Dexec.args=run scenario.yaml"));
        } else {
            String gradle = ShellWords.join(
                    Stream.concat(Stream.of("gradle"), gradleOptions.stream()).toList());
            out.println("  " + gradle + " test");
            out.println("  " + gradle + " -q run \"--args=run scenario.yaml\"");
        }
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
            out.println("A project created by bin/lockstep from Lockstep's unpacked zip needs no installation.");
            out.println("For this one, install Lockstep first. In a clone of its Git repository, run:");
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
