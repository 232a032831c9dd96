package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The interrupt of a test's time limit ends a replay or an exploration, and all their threads. */
@Timeout(120)
class InterruptedTestsTest {

    private static volatile Runnable onEvent = () -> {};
    private static volatile long lastEventNanos;

    @TempDir
    private Path directory;

    private final Thread test = Thread.currentThread();
    private final Set<Thread> workers = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean hasInterrupted = new AtomicBoolean();
    private final CountDownLatch returned = new CountDownLatch(1);

    /** Lets a test act from within a run. */
    public static final class Hook implements Invariant {

        @Override
        public String name() {
            return "hook";
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            lastEventNanos = timeNanos;
            onEvent.run();
        }
    }

    @AfterEach
    void reset() {
        onEvent = () -> {};
        Thread.interrupted();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplayEnds(boolean isOfAssertion) {
        onEvent = InterruptedTestsTest::violate;
        Run run = Runner.prepare(endless(), 1);
        RunResult result = run.execute(ProgressListener.NONE);
        Capsule capsule = isOfAssertion ? Capsule.ofAssertion(run, result, "wrong") : Capsule.of(run, result);
        Path file = capsule.write(directory, "");
        onEvent = this::interruptOnce;

        assertThatThrownBy(() -> Simulations.replay(file)).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void anExplorationEndsWithItsRunsInFlight() throws InterruptedException {
        onEvent = this::interruptOnce;

        assertEnds(exploration().set("duration=2400h"));
        // left alone, the run settles after more than a minute
        assertThat(Duration.ofNanos(lastEventNanos)).isLessThan(Duration.ofSeconds(30));
    }

    @Test
    void anExplorationEndsWhileItShrinksAndKeepsTheOriginalCapsule() throws InterruptedException {
        Path original = directory.resolve("capsule-endless-original-seed-1.json");
        onEvent = () -> {
            if (hasInterrupted.get() || original.toFile().exists()) {
                interruptOnce();
            } else {
                violate();
            }
        };

        assertThat(assertEnds(exploration())).hasMessageContaining("while shrinking violation of hook");
        assertThat(original).exists();
    }

    private Throwable assertEnds(Exploration exploration) throws InterruptedException {
        Throwable thrown = catchThrowable(exploration::check);
        returned.countDown();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(thrown).isInstanceOf(CancellationException.class);
        assertThat(workers).isNotEmpty().doesNotContain(test);
        for (Thread worker : workers) {
            worker.join();
        }
        return thrown;
    }

    private Exploration exploration() {
        return Exploration.of(endless()).runs(2).jobs(1).saveTo(directory);
    }

    private void interruptOnce() {
        workers.add(Thread.currentThread());
        if (!hasInterrupted.getAndSet(true)) {
            test.interrupt();
        }
        if (!test.equals(Thread.currentThread())) {
            Uninterruptibles.awaitUninterruptibly(returned);
        }
    }

    private static void violate() {
        throw new InvariantViolation("hook", "wrong");
    }

    private static Scenario endless() {
        return Scenario.fromYaml("{name: endless, protocol: echo, nodes: 3, options: {breakAfter: 2000000000}}")
                .toBuilder()
                .duration(Duration.ofDays(100))
                .checks(Checks.defaults().withInvariant(Hook.class))
                .build();
    }
}
