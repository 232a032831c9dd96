package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.DiskFate;
import dev.lockstep.threads.GuestProgram;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What shrinking needs from the thread runtime: choices that survive removals, and exits that can be distinguished. */
class ShrinkingSupportTest {
    /** Starts some unrelated threads, then a race at 1 s, and samples a random number at 2 s. */
    static final class Race extends Script {
        private final int unrelated;

        Race(Integer unrelated) {
            this.unrelated = unrelated;
        }

        @Override
        void run() throws Exception {
            for (int i = 0; i < unrelated; i++) {
                fork("unrelated", () -> Thread.sleep((long) (Math.random() * 100)));
            }
            Thread.sleep(1000 - System.currentTimeMillis() % 1000);
            for (int i = 0; i < 8; i++) {
                fork("racer-" + i, () -> say(Thread.currentThread().getName()));
            }
            Thread.sleep(1000);
            say(Math.random());
        }
    }

    @Test
    void unrelatedThreadsChangeNeitherTheScheduleNorRandomNumbers() {
        assertThat(race(1, 5).run().said).hasSize(9).isEqualTo(race(1, 0).run().said);
    }

    @Test
    void theScheduleDependsOnTheSeedButNotOnEarlierRestarts() {
        Stage restarted = race(1, 0);
        restarted.simulation.runUntil(500_000_000);
        restarted.simulation.crash(0, DiskFate.KEEP);
        restarted.simulation.restart(0);

        assertThat(order(restarted)).isEqualTo(order(race(1, 0))).isNotEqualTo(order(race(2, 0)));
    }

    static final class Exits extends Script {
        private final String cause;

        Exits(String cause) {
            this.cause = cause;
        }

        @Override
        void run() {
            try {
                switch (cause) {
                    case "one caller", "other status" -> giveUp();
                    case "other caller" -> giveUp();
                    case "corrupt log" -> throw new IllegalStateException(cause);
                    default -> throw new IllegalStateException("no epoch " + cause);
                }
            } catch (IllegalStateException e) {
                giveUp();
            }
        }

        private void giveUp() {
            System.exit(cause.equals("other status") ? 2 : 1);
        }
    }

    @Test
    void exitsThroughOneHelperDifferByCallerStatusAndHandledException() {
        assertThat(Stream.of("one caller", "other caller", "other status", "corrupt log", "7")
                        .map(ShrinkingSupportTest::exitSite))
                .doesNotHaveDuplicates();
        assertThat(exitSite("7")).isEqualTo(exitSite("8"));
    }

    private static String exitSite(String cause) {
        Stage stage = new Stage(1, GuestProgram.of(Exits.class, cause), 1);
        return catchThrowableOfType(InvariantViolation.class, stage::run)
                .facts()
                .site();
    }

    private static Stage race(long seed, int unrelated) {
        return new Stage(seed, GuestProgram.of(Race.class, unrelated), 1);
    }

    private static List<String> order(Stage stage) {
        return stage.run().said.subList(0, 8);
    }
}
