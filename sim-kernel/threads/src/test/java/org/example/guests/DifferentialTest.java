package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.reflect.ClassPath;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Properties;
import java.util.stream.Stream;
import org.example.guests.programs.Program;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Runs each program on a real JVM and as a guest. {@code -Dprograms=PREFIX} selects classes of programs. */
class DifferentialTest {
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

    @TestFactory
    Stream<DynamicTest> guestsAgreeWithARealJvm(@TempDir Path directory) throws IOException {
        return ClassPath.from(Program.class.getClassLoader())
                .getTopLevelClasses(Program.class.getPackageName())
                .stream()
                .filter(type -> type.getSimpleName().endsWith("Programs"))
                .filter(type -> type.getSimpleName().startsWith(System.getProperty("programs", "")))
                .sorted(Comparator.comparing(ClassPath.ClassInfo::getName))
                .flatMap(type -> testsOf(type.load(), directory.resolve(type.getSimpleName())));
    }

    private static Stream<DynamicTest> testsOf(Class<?> programs, Path directory) {
        Properties real = onRealJvm(programs, directory);
        return Program.namesIn(programs).stream()
                .map(name -> dynamicTest(
                        programs.getSimpleName() + "." + name,
                        () -> assertThat(Stage.run(RunsProgram.class, programs.getName(), name).said)
                                .as(name)
                                .containsExactly(real.getProperty(name))));
    }

    private static Properties onRealJvm(Class<?> programs, Path directory) {
        try {
            Path results = directory.resolve("results");
            Path output = directory.resolve("output");
            Path work = Files.createDirectories(directory.resolve("work"));
            Process jvm = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-XX:+UseSerialGC",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Program.class.getName(),
                            programs.getName(),
                            results.toString())
                    .directory(work.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            jvm.getOutputStream().close();
            assertThat(jvm.waitFor())
                    .as(() -> programs.getName() + " on a real JVM: " + read(output))
                    .isZero();
            Properties real = new Properties();
            try (InputStream in = Files.newInputStream(results)) {
                real.load(in);
            }
            return real;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
