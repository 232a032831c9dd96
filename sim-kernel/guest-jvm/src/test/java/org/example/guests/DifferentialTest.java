package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import com.google.common.reflect.ClassPath;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.example.guests.programs.LanguagePrograms;
import org.example.guests.programs.Program;
import org.example.guests.programs.SocketCases;
import org.example.guests.programs.VaryingObservations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs each program on a real JVM and as a guest. {@code -Dprograms=PREFIX} selects classes of programs. */
@Tag("golden")
class DifferentialTest {
    private static final String PREFIX = System.getProperty("programs", "");
    private static final long TIMEOUT_MINUTES = 5;

    private static final List<String> OTHER_MACHINE = List.of(
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:hashCode=3",
            "-Duser.language=tr",
            "-Duser.country=TR",
            "-Duser.timezone=Pacific/Chatham",
            "-Dfile.encoding=ISO-8859-1",
            "-Dprograms=" + PREFIX);

    static final class RunsProgram extends Script {
        private final String className;
        private final String name;

        RunsProgram(String className, String name) {
            this.className = className;
            this.name = name;
        }

        @Override
        void run() throws Exception {
            say(Program.run(className, name));
        }
    }

    private record Case(Class<?> programs, String name) {
        static Stream<Case> allIn(Class<?> programs) {
            return Program.namesIn(programs).stream().map(name -> new Case(programs, name));
        }

        GuestProgram guest() {
            return GuestProgram.of(RunsProgram.class, programs.getName(), name);
        }

        String resultAsGuest() {
            List<String> said = Stage.run(1, guest()).said;
            assertThat(said).as("the result of " + this).hasSize(1);
            return said.get(0);
        }

        @Override
        public String toString() {
            return programs.getSimpleName() + "." + name;
        }
    }

    /** Runs all programs as guests, in reverse order, and stores their results in the file {@code arguments[0]}. */
    static final class SecondJvm {
        private SecondJvm() {}

        public static void main(String[] arguments) throws IOException {
            Properties results = new Properties();
            for (Case program : Lists.reverse(allCases())) {
                try {
                    results.setProperty(program.toString(), program.resultAsGuest());
                } catch (RuntimeException | AssertionError e) {
                    results.setProperty(program.toString(), Throwables.getStackTraceAsString(e));
                }
            }
            try (OutputStream out = Files.newOutputStream(Path.of(arguments[0]))) {
                results.store(out, null);
            }
            Runtime.getRuntime().halt(0);
        }
    }

    @BeforeAll
    static void requireASupportedJdk() {
        assumeTrue(JdkInternals.isSupported(Runtime.version().feature()), "this JDK is not supported");
    }

    @Tag("ci")
    @TestFactory
    Stream<DynamicTest> guestsAgreeWithARealJvm(@TempDir Path directory) {
        // the simulated sockets are those of Linux
        return classesEndingIn("Programs")
                .filter(programs -> OS.LINUX.isCurrentOs() || !SocketCases.class.isAssignableFrom(programs))
                .flatMap(programs -> {
                    List<String> command = java(List.of(), Program.class, programs.getName());
                    Properties real = resultsOf(command, directory.resolve(programs.getSimpleName()), "");
                    return Case.allIn(programs).map(program -> comparison(program, real.getProperty(program.name)));
                });
    }

    /** The date differs only if {@code faketime} is installed. Without it, {@code MachinePrograms} still detects the machine's clock. */
    @TestFactory
    @Tag("slow")
    @Tag("full")
    Stream<DynamicTest> guestsRepeatOnAnotherMachine(@TempDir Path directory) {
        List<String> command =
                new ArrayList<>(isInstalled("faketime") ? List.of("faketime", "-m", "-f", "+4000d") : List.of());
        command.addAll(java(OTHER_MACHINE, SecondJvm.class));
        Properties other = resultsOf(command, directory, "the machine's input\n");
        return allCases().stream().map(program -> comparison(program, other.getProperty(program.toString())));
    }

    @Tag("ci")
    @TestFactory
    Stream<DynamicTest> guestsRepeatOnAJvmWithoutContinuations(@TempDir Path directory) {
        List<String> options =
                List.of("-XX:+UnlockExperimentalVMOptions", "-XX:-VMContinuations", "-Dprograms=Language");
        Properties other = resultsOf(java(options, SecondJvm.class), directory, "");
        return Case.allIn(LanguagePrograms.class)
                .map(program -> comparison(program, other.getProperty(program.toString())));
    }

    @TestFactory
    Stream<DynamicTest> unspecifiedValuesVaryWithTheSeedTheNodeAndTheIncarnation() {
        return classesEndingIn(VaryingObservations.class.getSimpleName())
                .flatMap(Case::allIn)
                .map(program -> dynamicTest(program.toString(), () -> {
                    Stage stage = new Stage(2, program.guest(), 2);
                    stage.simulation.schedule(1_000_000, host -> stage.simulation.kill(0));
                    stage.simulation.schedule(2_000_000, host -> host.restart(0));
                    List<String> results = new ArrayList<>(stage.run().said);
                    results.add(program.resultAsGuest());
                    assertThat(results).as(program.toString()).hasSize(4).doesNotHaveDuplicates();
                }));
    }

    private static DynamicTest comparison(Case program, String expected) {
        return dynamicTest(
                program.toString(),
                () -> assertThat(program.resultAsGuest()).as(program.toString()).isEqualTo(expected));
    }

    private static List<Case> allCases() {
        return Stream.concat(classesEndingIn("Programs"), classesEndingIn("Observations"))
                .flatMap(Case::allIn)
                .toList();
    }

    private static Stream<Class<?>> classesEndingIn(String suffix) {
        return Classes.ALL.stream().filter(type -> type.getSimpleName().endsWith(suffix));
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .anyMatch(directory -> new File(directory, program).canExecute());
    }

    private static List<String> java(List<String> options, Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(options);
        command.add(main.getName());
        command.addAll(List.of(arguments));
        return command;
    }

    /** Runs a command whose last argument is to be the file for its results. */
    private static Properties resultsOf(List<String> command, Path directory, String input) {
        try {
            Path work = Files.createDirectories(directory.resolve("work"));
            Path results = directory.resolve("results");
            Path output = directory.resolve("output");
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command))
                    .directory(work.toFile())
                    .redirectInput(
                            Files.writeString(directory.resolve("input"), input).toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile());
            builder.command().add(results.toString());
            // otherwise faketime ends the JVM's timed waits at once
            builder.environment().put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
            builder.environment().put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
            Process jvm = builder.start();
            if (!jvm.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                jvm.descendants().forEach(ProcessHandle::destroyForcibly);
                jvm.destroyForcibly();
            }
            assertThat(jvm.waitFor())
                    .as("the status of a JVM that printed: %s", new String(Files.readAllBytes(output), UTF_8))
                    .isZero();
            Properties loaded = new Properties();
            try (InputStream in = Files.newInputStream(results)) {
                loaded.load(in);
            }
            return loaded;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Scans the class path once. */
    private static final class Classes {
        static final List<Class<?>> ALL = scan();

        private static List<Class<?>> scan() {
            try {
                return ClassPath.from(Program.class.getClassLoader())
                        .getTopLevelClasses(Program.class.getPackageName())
                        .stream()
                        .filter(type -> type.getSimpleName().startsWith(PREFIX))
                        .sorted(Comparator.comparing(ClassPath.ClassInfo::getName))
                        .<Class<?>>map(ClassPath.ClassInfo::load)
                        .toList();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
