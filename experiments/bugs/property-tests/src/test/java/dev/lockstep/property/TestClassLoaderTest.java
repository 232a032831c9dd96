package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.lifecycle.BeforeTry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class TestClassLoaderTest {

    @Simulated(protocol = "echo", kinds = FaultKind.CRASH, set = "duration=4s")
    private static final class Brief {}

    /** jqwik uses the common pool only with more than two processors. */
    static class Failing {
        static final List<ClassLoader> LOADERS = new CopyOnWriteArrayList<>();

        @BeforeTry
        void recordLoader() {
            LOADERS.add(Thread.currentThread().getContextClassLoader());
        }

        @Property(seed = "1")
        boolean isSmall(@ForAll int number) {
            return number < 100;
        }
    }

    @Test
    void aScenarioShrinksOnAThreadThatCannotSeeItsProtocol() {
        Shrinkable<Scenario> scenario = ScenarioSpace.of(Brief.class.getAnnotation(Simulated.class))
                .scenarios()
                .generator(1)
                .next(new Random(1));
        List<Shrinkable<Scenario>> expected = scenario.shrink().toList();

        CompletableFuture<List<Shrinkable<Scenario>>> elsewhere =
                CompletableFuture.supplyAsync(() -> scenario.shrink().toList(), task -> {
                    Thread thread = new Thread(task);
                    thread.setContextClassLoader(ClassLoader.getPlatformClassLoader());
                    thread.start();
                });

        assertThat(elsewhere.join()).isNotEmpty().isEqualTo(expected);
    }

    @Test
    void shrinkingAttemptsHaveTheLoaderOfTheTest(@TempDir Path directory) throws IOException {
        try (URLClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
            PropertyRun run = new TestClassLoader(loader).call(() -> PropertyRun.of(Failing.class, directory));

            assertThat(run.failure()).isPresent();
            assertThat(Failing.LOADERS).hasSizeGreaterThan(2).containsOnly(loader);
        }
    }
}
