package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.node.ThreadDelay;
import dev.lockstep.threads.GuestProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the scheduler holds a slow thread, and when it releases it early. */
class HeldThreadsTest {
    private static final long SECOND = 1_000_000_000;

    private final List<Long> ranAtSeconds = new ArrayList<>();
    private final ThreadDelay delay = new ThreadDelay(1, 0, "slow-\\d+", 1_000_000 * SECOND, 1);
    private final Simulation simulation = Simulation.builder()
            .seed(1)
            .timeLimit(Duration.ofMinutes(1))
            .observer((timeNanos, node, event) -> {
                if (event instanceof Script.Said) {
                    ranAtSeconds.add(timeNanos / SECOND);
                }
            })
            .build();

    /** After two seconds, starts a slow thread and waits for it in the given way. */
    static final class Waiter extends Script {
        private final String how;
        private boolean hasRun;

        Waiter(String how) {
            this.how = how;
        }

        @Override
        void run() {
            fork("waiter", () -> {
                Thread.sleep(2000);
                Thread slow = fork("slow-1", () -> {
                    hasRun = true;
                    say("ran");
                });
                switch (how) {
                    case "join" -> slow.join();
                    case "spin" -> {
                        while (!hasRun) {}
                    }
                    case "poll" -> {
                        while (!hasRun) {
                            Thread.yield();
                        }
                    }
                    default -> wakeEachOther();
                }
            });
        }

        private void wakeEachOther() throws InterruptedException {
            Semaphore ping = new Semaphore(0);
            Semaphore pong = new Semaphore(0);
            fork("partner", () -> {
                while (true) {
                    ping.acquire();
                    pong.release();
                }
            });
            while (!hasRun) {
                ping.release();
                pong.acquire();
            }
        }
    }

    private void start(String how) {
        GuestProgram program = GuestProgram.of(Waiter.class, how).withSpinLimit(Duration.ofSeconds(1));
        simulation.addNode(context -> program.node());
        simulation.schedule(0, host -> host.threadDelays(0).add(delay));
    }

    private List<Long> run() {
        try (simulation) {
            var unused = simulation.run();
        }
        return ranAtSeconds;
    }

    @ParameterizedTest
    @ValueSource(strings = {"spin", "wake each other"})
    void threadsThatNeverRestReleaseAHeldThread(String how) {
        start(how);

        assertThat(run()).containsExactly(2L);
        assertThat(delay.held()).containsExactly("slow-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"join", "poll"})
    void aDelaySurvivesARestartAndItsEndReleasesTheThread(String how) {
        start(how);
        simulation.schedule(3 * SECOND, host -> host.kill(0));
        simulation.schedule(4 * SECOND, host -> host.restart(0));
        simulation.schedule(9 * SECOND, host -> {
            host.threadDelays(0).remove(delay);
            host.input(0, new ThreadDelay.ReleaseThreads());
        });

        assertThat(run()).containsExactly(9L);
    }

    @Test
    void thePatternOfANameIgnoresOnlyItsNumbers() {
        String pattern = ThreadDelay.patternOf("Peer[id=1](/10.0.0.1)$");

        assertThat("Peer[id=23](/10.0.0.7)$").matches(pattern);
        assertThat("Peer[id=1](/10x0.0.1)$").doesNotMatch(pattern);
    }
}
