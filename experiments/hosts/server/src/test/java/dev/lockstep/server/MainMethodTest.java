package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server starts with any method that the {@code java} launcher accepts. */
@Tag("ci")
final class MainMethodTest {
    private static final String COMPACT = """
            import module java.base;

            final ScopedValue<Integer> id = ScopedValue.newInstance();

            void main() throws InterruptedException {
                List<Integer> order = new CopyOnWriteArrayList<>();
                try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    IntStream.range(0, 12).forEach(i -> threads.execute(
                            () -> ScopedValue.where(id, i).run(() -> order.add(id.get()))));
                }
                IO.println(order.stream().gather(Gatherers.windowFixed(4)).toList());
                Thread.sleep(Duration.ofHours(1));
            }
            """;

    private static final String FORMS = """
            class Base {
                static void say(String text) {
                    IO.println(text);
                    java.util.concurrent.locks.LockSupport.parkNanos(3_600_000_000_000L);
                }
            }
            class Static extends Base { static void main() { say("static"); } }
            class Instance extends Base {
                final String creator = Thread.currentThread().getName();
                protected void main(String[] arguments) { say(creator + " " + arguments[0]); }
                public static void main() { say("without arguments"); }
            }
            class Heir extends Instance {}
            interface Program { default void main() { Base.say("default"); } }
            class Implementer implements Program {}
            class Fallback extends Base { private static void main(String[] arguments) {} void main() { say("fallback"); } }
            class Private { private static void main(String[] arguments) {} }
            class Returning { public static int main(String[] arguments) { return 0; } }
            class Singleton { private Singleton() {} void main() {} }
            class Configured { Configured(int port) {} void main() {} }
            abstract class Abstract { void main() {} }
            class Throwing { Throwing() { throw new IllegalStateException("no port"); } void main() {} }
            """;

    @TempDir
    private static Path classes;

    @BeforeAll
    static void compile() throws IOException {
        String[] arguments = {
            "-proc:none",
            Files.writeString(classes.resolve("Compact.java"), COMPACT).toString(),
            Files.writeString(classes.resolve("Forms.java"), FORMS).toString()
        };
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
    }

    private static LoggedRun run(String mainClass) {
        return LoggedRun.of(Scenario.fromYaml("""
                protocol: server
                nodes: 1
                clients: 0
                options: {jars: ['%s'], mainClass: %s, arguments: [first]}
                duration: 1s
                """.formatted(classes, mainClass)));
    }

    @Test
    void aCompactSourceFileWithVirtualThreadsRunsTheSameWayTwice() {
        LoggedRun first = run("Compact");
        LoggedRun second = run("Compact");

        assertThat(first.result().status())
                .as("without clients, only a failure has a verdict")
                .isEqualTo(CheckStatus.NOT_RUN);
        assertThat(first.lines()).singleElement().asString().matches("\\[(\\[(\\d+(, )?){4}](, )?){3}]");
        assertThat(second.lines()).isEqualTo(first.lines());
        assertThat(second.result().fingerprint()).isEqualTo(first.result().fingerprint());
    }

    @ParameterizedTest
    @CsvSource({
        "Static, static",
        "Instance, main first",
        "Heir, main first",
        "Implementer, default",
        "Fallback, fallback"
    })
    void theMethodIsChosenAsByTheLauncher(String mainClass, String output) {
        assertThat(run(mainClass).lines()).containsExactly(output);
    }

    @ParameterizedTest
    @CsvSource({
        "Base, must have a method",
        "Private, must have a method",
        "Returning, must have a method",
        "Singleton, has a main method that is not static",
        "Configured, has a main method that is not static",
        "Abstract, has a main method that is not static"
    })
    void aClassThatTheLauncherRejectsIsBadInput(String mainClass, String reason) {
        assertThatThrownBy(() -> run(mainClass))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContaining("mainClass=" + mainClass + " " + reason);
    }

    @Test
    void anExceptionOfTheConstructorEndsTheProcess() {
        assertThat(run("Throwing").result().violations().getFirst().detail()).contains("no port");
    }
}
