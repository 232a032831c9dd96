package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.google.common.base.Throwables;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.threads.GuestProgram;
import java.io.FileOutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where threads are preempted, and guests that can never continue. */
@Tag("golden") // so that CI also runs it on the second JDK
class RacesTest {
    private static final int SEEDS = 60;

    private static Stream<InvariantViolation> violations(GuestProgram program) {
        return LongStream.range(0, SEEDS).boxed().flatMap(seed -> {
            Stage stage = new Stage(seed, program, 1);
            try {
                stage.run();
                return Stream.empty();
            } catch (InvariantViolation violation) {
                return Stream.of(violation);
            }
        });
    }

    private static GuestProgram textbook(String bug, boolean isFixed) {
        return GuestProgram.of(TextbookBugs.class, bug, isFixed).withPreemption(2);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "checkThenActOnConcurrentMap, node-failed",
        "checkThenActOnHashtable, node-failed",
        "checkThenActOnSynchronizedList, node-failed",
        "checkThenActOnStringBuffer, node-failed",
        "pollAfterIsEmpty, node-failed",
        "lostUpdateOnVolatile, node-failed",
        "lostUpdateOnStaticVolatile, node-failed",
        "getThenSetOnAtomic, node-failed",
        "getThenSetOnFieldUpdater, node-failed",
        "getThenSetOnVarHandle, node-failed",
        "limitOnAdder, node-failed",
        "initializationAfterStart, node-failed",
        "initializationAfterComplete, node-failed",
        "initializationAfterExecute, node-failed",
        "initializationAfterUnpark, node-failed",
        "initializationAfterInterrupt, node-failed",
        "readAfterUnlock, node-failed",
        "readAfterMonitorExit, node-failed",
        "doubleCheckedInitialization, node-failed",
        "ifInsteadOfWhile, node-failed",
        "lostWakeUp, deadlock",
        "missedNotify, deadlock",
        "lockOrder, deadlock",
        "poolStarvation, deadlock",
        "latchNeverCountedDown, deadlock",
        "leakedPermit, deadlock"
    })
    void aTextbookBugIsReportedAndItsFixPasses(String bug, String check) {
        InvariantViolation first = violations(textbook(bug, false)).findFirst().orElseThrow();

        assertThat(first.invariant()).isEqualTo(check);
        if (check.equals("deadlock")) {
            assertThat(first.detail()).contains("TextbookBugs.java", bug);
        } else {
            assertThat(Throwables.getRootCause(first)).hasMessage(TextbookBugs.WRONG);
        }
        assertThat(violations(textbook(bug, true))).isEmpty();
    }

    @Test
    void withoutPreemptionThreadsDoNotSwitchAtRacePoints() {
        assertThat(violations(textbook("lostUpdateOnVolatile", false).withPreemption(0)))
                .isEmpty();
    }

    static final class CallsBackUnderLocks extends Script {
        private volatile int counter;

        @SuppressWarnings("NonAtomicVolatileUpdate")
        private synchronized int increment(int unused) {
            return counter++;
        }

        @Override
        @SuppressWarnings("JdkObsolete")
        void run() throws Exception {
            AtomicInteger inside = new AtomicInteger();
            List<Thread> threads = new ArrayList<>();
            for (Map<Integer, Integer> map : List.<Map<Integer, Integer>>of(
                    new Hashtable<>(), new ConcurrentHashMap<>(), Collections.synchronizedMap(new Hashtable<>()))) {
                for (int i = 0; i < 2; i++) {
                    threads.add(fork(
                            "computer",
                            () -> map.compute(1, (key, value) -> {
                                say(inside.incrementAndGet());
                                return increment(key) + inside.decrementAndGet();
                            })));
                }
            }
            for (Thread thread : threads) {
                thread.join();
            }
        }
    }

    @Test
    void aThreadIsNotPreemptedInACriticalSectionOfTheJdk() {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(Stage.run(
                                    seed,
                                    GuestProgram.of(CallsBackUnderLocks.class).withPreemption(1))
                            .said)
                    .hasSize(6)
                    .containsOnly("1");
        }
    }

    static final class Spins extends Script {
        private volatile boolean isSet;

        @Override
        void run() throws Exception {
            for (int i = 0; i < 3; i++) {
                fork("spinner", () -> {
                    while (!isSet) {
                        Thread.onSpinWait();
                    }
                    say("done");
                });
            }
            Thread.sleep(2);
            isSet = true;
        }
    }

    @Test
    void timePassesWhileThreadsSpinOnAVolatileField() {
        assertThat(Stage.run(1, GuestProgram.of(Spins.class).withPreemption(1)).said)
                .hasSize(3);
    }

    static final class ServesNoClient extends Script {
        @Override
        void run() throws Exception {
            ServerSocket listener = new ServerSocket(7000);
            fork(
                    "reader",
                    () -> say(new Socket("localhost", 7000).getInputStream().read()));
            fork("selector", () -> say(Selector.open().select()));
            fork("acceptor", () -> say(List.of(listener.accept(), listener.accept())))
                    .join();
        }
    }

    @Test
    void threadsThatWaitForSocketsAreNotHung() {
        assertThat(Stage.run(ServesNoClient.class).said).isEmpty();
    }

    static final class WaitsInStart extends Script {
        private final boolean isWoken;

        WaitsInStart(boolean isWoken) {
            this.isWoken = isWoken;
        }

        @Override
        void run() throws Exception {
            CountDownLatch recovered = new CountDownLatch(1);
            Executors.newSingleThreadExecutor().submit(() -> 0).get();
            fork("recovery", () -> {
                Thread.sleep(60_000);
                try (FileOutputStream out = new FileOutputStream("/log")) {
                    out.getFD().sync();
                }
                if (isWoken) {
                    recovered.countDown();
                }
            });
            recovered.await();
            say("started");
        }
    }

    @Test
    void startMayWaitForTimersAndSyncs() {
        assertThat(Stage.run(WaitsInStart.class, true).said).containsExactly("started");
    }

    @Test
    void startFailsOnceNothingCanWakeIt() {
        InvariantViolation violation =
                catchThrowableOfType(InvariantViolation.class, () -> Stage.run(WaitsInStart.class, false));

        assertThat(violation.timeNanos()).isGreaterThanOrEqualTo(60_000_000_000L);
        assertThat(violation.facts().rule()).endsWith("WaitsInStart.run");
        assertThat(violation.detail())
                .contains("never returns from start", "\"main\" waits", "CountDownLatch.await")
                .doesNotContain("pool-1");
    }
}
