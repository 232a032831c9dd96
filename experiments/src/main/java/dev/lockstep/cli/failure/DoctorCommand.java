package dev.lockstep.cli.failure;

import dev.lockstep.cli.AddedPlaces;
import dev.lockstep.cli.AddedProtocols;
import dev.lockstep.cli.CommandForm;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.MavenForm;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.SeedOption;
import dev.lockstep.cli.SetOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.cost.JvmClassPath;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.doctor.Examination;
import dev.lockstep.doctor.JvmSide;
import dev.lockstep.doctor.Machine;
import dev.lockstep.doctor.Side;
import dev.lockstep.doctor.WitnessFailedException;
import dev.lockstep.doctor.WitnessProcess;
import dev.lockstep.probe.Place;
import dev.lockstep.probe.Probes;
import dev.lockstep.probe.Suspects;
import dev.lockstep.scenario.Scenario;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code lockstep doctor}. */
@Command(
        name = "doctor",
        description =
                "Runs a scenario in JVMs that differ in all that may differ, and tells whether it is the same run. If"
                        + " not, tells the first event that differs, what led to it, and which calls of the protocol and"
                        + " its libraries may be the reason.%n",
        mixinStandardHelpOptions = true,
        versionProvider = Lockstep.Version.class,
        sortOptions = false,
        footer = {
            "",
            "Examples:",
            "  lockstep --with . doctor my.yaml",
            "  lockstep --with their.jar doctor my.yaml --seed 7 --set duration=10s",
            "  lockstep --with . doctor my.yaml --jdk /usr/lib/jvm/jdk-25",
            "",
            "Exit codes: 0 the runs are the same, 1 they differ, 2 bad input."
        })
public final class DoctorCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(paramLabel = "SCENARIO", description = "A name out of 'lockstep list', or a YAML file.")
    private String scenario = "";

    @Mixin
    private final SeedOption seed = new SeedOption();

    @Mixin
    private final SetOption changes = new SetOption();

    @Option(names = "--jdk", paramLabel = "DIR", description = "The folder of another JDK, which runs the second JVM.")
    private @Nullable Path jdk;

    @Option(
            names = "--all",
            description =
                    "Lists each suspicious call of the protocol and its libraries, also those that the run did not"
                            + " make.")
    private boolean all;

    public DoctorCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Scenario changed = changes.changed(scenario);
        Optional<Machine> machine = WitnessProcess.machine();
        if (machine.isPresent()) {
            Probes probes = places().map(AddedPlaces::probes).orElseGet(() -> new Probes(0));
            WitnessProcess.testify(changed, seed.value(), machine.get(), probes);
            return ExitCode.HELD;
        }
        if (jdk != null && !Files.isDirectory(jdk.resolve("bin"))) {
            throw new InvalidInputException("--jdk " + jdk + " must be the folder of a JDK, but has no folder bin");
        }
        terminal.out().println("seed " + seed.value() + "   scenario " + changed.name());
        Notes.print(List.of(changed), terminal.out());
        terminal.out().flush();
        List<Path> foreign = foreign();
        List<Place> suspects = Suspects.in(foreign);
        try {
            Examination.Finding finding = examine(changed);
            new DoctorReport(terminal.out(), !foreign.isEmpty(), suspects, all).print(finding);
            return finding.agrees() ? ExitCode.HELD : ExitCode.FAILED;
        } catch (WitnessFailedException e) {
            terminal.out().flush();
            boolean isBadInput = e.exitCode() == ExitCode.BAD_INPUT;
            terminal.err().println(isBadInput ? e.errors() : "lockstep: " + e.getMessage());
            return isBadInput ? ExitCode.BAD_INPUT : ExitCode.DEFECT;
        }
    }

    private Examination.Finding examine(Scenario changed) {
        List<String> classPath = new ArrayList<>(JvmClassPath.ofLockstep());
        mavens().ifPresent(added -> classPath.removeIf(place -> absolute(place).equals(absolute(added))));
        List<Side> sides = JvmSide.start(
                List.of(Machine.values()),
                jdk == null ? JvmSide.ownJdk() : jdk,
                String.join(File.pathSeparator, classPath),
                DoctorProcess.class.getName(),
                words());
        try (ProgressDisplay progress = ProgressDisplay.ofRun(terminal, true)) {
            return new Examination(sides, changed.duration().toNanos()).examine(progress);
        } finally {
            sides.forEach(Side::close);
        }
    }

    private static Path absolute(String place) {
        return Path.of(place).toAbsolutePath().normalize();
    }

    /** The command line of a witness. */
    private List<String> words() {
        List<String> words = new ArrayList<>();
        List<String> added = mavens().map(List::of).orElseGet(AddedProtocols::inUse);
        added.forEach(place -> words.addAll(List.of(AddedProtocols.OPTION, place)));
        words.addAll(List.of("doctor", scenario, "--seed", String.valueOf(seed.value())));
        changes.assignments().forEach(assignment -> words.addAll(List.of("--set", assignment)));
        return words;
    }

    /** A protocol that Maven has put on the class path, where it cannot be watched. */
    private static Optional<String> mavens() {
        String property = System.getProperty(AddedProtocols.PROPERTY, "");
        return property.isEmpty() || !(CommandForm.current() instanceof MavenForm)
                ? Optional.empty()
                : Optional.of(property);
    }

    /** Where the classes are that are not of Lockstep. */
    private static List<Path> foreign() {
        return mavens()
                .map(List::of)
                .orElseGet(() -> places().map(JvmClassPath::places).orElse(List.of()))
                .stream()
                .map(Path::of)
                .toList();
    }

    private static Optional<AddedPlaces> places() {
        return Thread.currentThread().getContextClassLoader() instanceof AddedPlaces added
                ? Optional.of(added)
                : Optional.empty();
    }
}
