package dev.lockstep.cli.failure;

import dev.lockstep.cli.shared.AddedProtocols;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.PluginClassLoader;
import dev.lockstep.cli.shared.SeedOption;
import dev.lockstep.cli.shared.SetOption;
import dev.lockstep.cli.shared.Subcommand;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.cost.JvmClassPath;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.doctor.ChildFailedException;
import dev.lockstep.doctor.ChildJvmRun;
import dev.lockstep.doctor.ChildProcess;
import dev.lockstep.doctor.ComparedRun;
import dev.lockstep.doctor.DeterminismCheck;
import dev.lockstep.doctor.JvmProfile;
import dev.lockstep.doctor.LoadedClasses;
import dev.lockstep.probe.CallLocation;
import dev.lockstep.probe.CallScanner;
import dev.lockstep.probe.Probes;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.server.ServerOptions;
import dev.lockstep.store.Installation;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code lockstep doctor}. */
@Command(
        name = "doctor",
        description = "Check determinism by running a scenario in differently configured JVMs. If the runs"
                + " diverge, show the first differing event, its causes, and suspicious calls in the"
                + " protocol and its libraries. For a server or a library with threads, also list what its"
                + " class path uses that cannot be simulated.%n",
        footer = {
            "",
            "Examples:",
            "  lockstep --with . doctor my.yaml",
            "  lockstep --with their.jar doctor my.yaml --seed 7 --set duration=10s",
            "  lockstep --with . doctor my.yaml --jdk /usr/lib/jvm/jdk-25",
            "",
            "Exit codes: 0 the runs are the same, 1 they differ, 2 bad input."
        })
public final class DoctorCommand extends Subcommand {
    private static final int OLDEST_JDK = 25;

    @Parameters(paramLabel = "SCENARIO", description = "A YAML file or a name from 'lockstep list experiments'.")
    private String scenario = "";

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(names = "--jdk", paramLabel = "DIR", description = "Home directory of a different JDK for the second JVM.")
    private @Nullable Path jdk;

    @Option(
            names = "--all",
            description = "List all suspicious calls in the protocol and its libraries, including those that were"
                    + " not executed, and all likely gaps.")
    private boolean all;

    public DoctorCommand(Terminal terminal) {
        super(terminal);
    }

    @Override
    protected int execute() {
        Scenario changed = changes.changed(scenario, seed);
        Optional<JvmProfile> machine = ChildProcess.machine();
        if (machine.isPresent()) {
            Probes probes = pluginLoader().map(PluginClassLoader::probes).orElseGet(() -> new Probes(0));
            ChildProcess.run(changed, seed.value(), machine.get(), probes);
            return ExitCode.HELD;
        }
        if (jdk != null && !Files.isDirectory(jdk.resolve("bin"))) {
            throw new InvalidInputException("--jdk " + jdk + " must be a JDK home directory, but has no bin directory");
        }
        if (jdk != null) {
            requireComparable(jdk, changed);
        }
        session.out().println("seed " + seed.value() + "   scenario " + changed.name());
        session.notes(List.of(changed));
        session.out().flush();
        try (LoadedClasses loaded = new LoadedClasses()) {
            return diagnose(changed, loaded);
        }
    }

    private int diagnose(Scenario changed, LoadedClasses loaded) {
        List<Path> thirdPartyPaths = thirdPartyPaths(changed);
        try {
            DeterminismCheck.Finding finding = examine(changed, loaded);
            if (finding.first().hostsThreads()) {
                printGaps(changed, loaded);
            }
            List<CallLocation> suspects = finding.first().hostsThreads() ? List.of() : CallScanner.in(thirdPartyPaths);
            new DoctorReport(session.out(), !thirdPartyPaths.isEmpty(), suspects, all).print(finding);
            if (jdk != null && !finding.agrees() && finding.first().hostsThreads()) {
                session.out()
                        .println(
                                "A threaded guest runs the JDK's java.util.concurrent, which may differ between updates: repeat this without --jdk.");
            }
            return finding.agrees() ? ExitCode.HELD : ExitCode.FAILED;
        } catch (ChildFailedException e) {
            if (changed.options() instanceof ServerOptions || e.errors().contains("cannot be simulated")) {
                printGaps(changed, loaded);
            }
            session.out().flush();
            boolean isBadInput = e.exitCode() == ExitCode.BAD_INPUT;
            session.err().println(isBadInput ? e.errors() : "lockstep: " + e.getMessage());
            return isBadInput ? ExitCode.BAD_INPUT : ExitCode.DEFECT;
        }
    }

    private void printGaps(Scenario changed, LoadedClasses loaded) {
        LikelyGaps.of(changed, thirdPartyPaths(changed))
                .print(session.out(), loaded.names(JvmClassPath.ofLockstep()), all);
    }

    /**
     * Rejects a JDK that cannot load Lockstep's classes. If the run depends on the JDK, also rejects another feature version,
     * because the difference would be mistaken for nondeterminism.
     */
    private static void requireComparable(Path jdk, Scenario scenario) {
        int own = Runtime.version().feature();
        int other = ChildJvmRun.featureVersion(jdk).orElse(own);
        if (other != own && Runner.dependsOnJdk(scenario)) {
            throw new InvalidInputException("--jdk " + jdk + " must be a JDK " + own + ", but is a JDK " + other
                    + ": a library with its own threads runs differently on each feature version");
        }
        if (other < OLDEST_JDK) {
            throw new InvalidInputException(
                    "--jdk " + jdk + " must be a JDK " + OLDEST_JDK + " or newer, but is a JDK " + other);
        }
    }

    private DeterminismCheck.Finding examine(Scenario changed, LoadedClasses loaded) {
        List<String> classPath = new ArrayList<>(JvmClassPath.ofLockstep());
        onClassPath(changed)
                .ifPresent(added -> classPath.removeIf(place -> absolute(place).equals(absolute(added))));
        List<ComparedRun> sides = ChildJvmRun.start(
                List.of(JvmProfile.values()),
                jdk == null ? ChildJvmRun.ownJdk() : jdk,
                String.join(File.pathSeparator, classPath),
                "dev.lockstep.cli.DoctorProcess",
                childArguments(changed),
                loaded);
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            return new DeterminismCheck(sides, changed.duration().toNanos()).examine(progress);
        } finally {
            sides.forEach(ComparedRun::close);
        }
    }

    private static Path absolute(String place) {
        return Path.of(place).toAbsolutePath().normalize();
    }

    /** Returns the command-line arguments for a child JVM. */
    private List<String> childArguments(Scenario changed) {
        List<String> childArguments = new ArrayList<>();
        List<String> added = onClassPath(changed).map(List::of).orElseGet(AddedProtocols::inUse);
        added.forEach(place -> childArguments.addAll(List.of(AddedProtocols.OPTION, place)));
        childArguments.addAll(List.of("doctor", scenario, "--seed", String.valueOf(seed.value())));
        changes.assignments().forEach(assignment -> childArguments.addAll(List.of("--set", assignment)));
        return childArguments;
    }

    /**
     * Returns the location of a third-party protocol that is on the class path, as under Maven, where it cannot be
     * instrumented.
     */
    private static Optional<String> onClassPath(Scenario scenario) {
        Class<?> protocol = Protocols.named(scenario.protocol()).getClass();
        Path location = Installation.locationOf(protocol);
        boolean isBundled = protocol.getName().startsWith("dev.lockstep.")
                || location.equals(Installation.current().library());
        return isBundled || protocol.getClassLoader() instanceof PluginClassLoader
                ? Optional.empty()
                : Optional.of(location.toString());
    }

    /** Returns the jars and directories that contain third-party classes. */
    private static List<Path> thirdPartyPaths(Scenario changed) {
        return onClassPath(changed)
                .map(List::of)
                .orElseGet(() -> pluginLoader().map(JvmClassPath::places).orElse(List.of()))
                .stream()
                .map(Path::of)
                .toList();
    }

    private static Optional<PluginClassLoader> pluginLoader() {
        return Thread.currentThread().getContextClassLoader() instanceof PluginClassLoader added
                ? Optional.of(added)
                : Optional.empty();
    }
}
