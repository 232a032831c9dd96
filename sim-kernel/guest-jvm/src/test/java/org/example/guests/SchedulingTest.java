package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestProgram;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TimerTask;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads, monitors and {@code java.util.concurrent} in virtual time. */
@Tag("golden") // so that CI also runs it on the second JDK
class SchedulingTest {
    static final class Sleeps extends Script {
        @Override
        void run() throws Exception {
            long start = System.nanoTime();
            Thread.sleep(100);
            TimeUnit.MINUTES.sleep(1);
            LockSupport.parkNanos(2_000_000);
            synchronized (this) {
                wait(3);
            }
            say((System.nanoTime() - start) + " " + Instant.now() + " " + LocalDate.now(Clock.systemUTC()) + " "
                    + System.currentTimeMillis());
        }
    }

    @Test
    void everyWayToWaitTakesVirtualTime() {
        assertThat(Stage.run(Sleeps.class).timed)
                .containsExactly("60105ms 60105000000 2020-01-01T00:01:00.105Z 2020-01-01 1577836860105");
    }

    static final class Pools extends Script {
        @Override
        void run() throws Exception {
            ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
            say(timer.schedule(() -> "scheduled", 5, TimeUnit.SECONDS).get());
            say(new CompletableFuture<String>()
                    .completeOnTimeout("timed out", 1, TimeUnit.SECONDS)
                    .thenApplyAsync(text -> text + " async")
                    .get());
            say(ForkJoinPool.commonPool()
                    .submit(() -> IntStream.range(0, 100).parallel().sum())
                    .get());
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            ExecutorService single = Executors.newSingleThreadExecutor();
            single.execute(() -> say(Thread.currentThread().getName()));
            Future<String> taken = single.submit(queue::take);
            queue.put("handed over");
            say(taken.get());
            CountDownLatch fired = new CountDownLatch(1);
            new java.util.Timer()
                    .schedule(
                            new TimerTask() {
                                @Override
                                public void run() {
                                    fired.countDown();
                                }
                            },
                            1000);
            fired.await();
            timer.shutdownNow();
            single.shutdown();
            say(timer.awaitTermination(1, TimeUnit.DAYS) && single.awaitTermination(1, TimeUnit.DAYS));
        }
    }

    @Test
    void poolsFuturesQueuesAndTimersOfTheJdkWork() {
        assertThat(Stage.run(Pools.class).timed)
                .containsExactly(
                        "5000ms scheduled",
                        "6000ms timed out async",
                        "6000ms 4950",
                        "6000ms pool-2-thread-1",
                        "6000ms handed over",
                        "7000ms true");
    }

    static final class Notifies extends Script {
        private final List<Integer> buffer = new ArrayList<>();

        synchronized int take() throws InterruptedException {
            synchronized (this) {
                while (buffer.isEmpty()) {
                    wait();
                }
                return buffer.remove(0);
            }
        }

        @Override
        void run() throws Exception {
            Thread consumer = fork("consumer", () -> {
                say(take() + take());
                try {
                    take();
                } catch (InterruptedException e) {
                    say("interrupted, holds " + Thread.holdsLock(this));
                }
            });
            for (int i = 1; i <= 2; i++) {
                Thread.sleep(10);
                synchronized (this) {
                    buffer.add(i);
                    notifyAll();
                    Thread.sleep(5);
                    say(consumer.getState());
                }
            }
            consumer.join(100);
            consumer.interrupt();
            consumer.join();
            try {
                notify();
            } catch (IllegalMonitorStateException e) {
                say("not owner");
            }
        }
    }

    @Test
    void monitorsAreReentrantAndReleasedByWait() {
        assertThat(Stage.run(Notifies.class).timed)
                .containsExactly(
                        "15ms BLOCKED", "30ms BLOCKED", "30ms 3", "130ms interrupted, holds false", "130ms not owner");
    }

    static final class IteratesUnderLock extends Script {
        @Override
        void run() throws Exception {
            List<Integer> list = Collections.synchronizedList(new ArrayList<>(List.of(1, 2)));
            Thread adder;
            synchronized (list) {
                adder = fork("adder", () -> list.add(3));
                for (int element : list) {
                    Thread.sleep(element);
                }
            }
            adder.join();
            say(list);
        }
    }

    @Test
    void synchronizedCollectionsUseTheSimulatedMonitor() {
        assertThat(Stage.run(IteratesUnderLock.class).said).containsExactly("[1, 2, 3]");
    }

    static final class Races extends Script {
        private int counter;

        synchronized int read() {
            return counter;
        }

        synchronized void write(int value) {
            counter = value;
        }

        @Override
        void run() throws Exception {
            StringBuilder order = new StringBuilder();
            List<Thread> threads = new ArrayList<>();
            for (String name : List.of("a", "b", "c", "d")) {
                threads.add(fork(name, () -> {
                    write(read() + 1);
                    order.append(name);
                }));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            say(order);
            say(counter);
        }
    }

    private static List<List<String>> races(int preemptOneIn) {
        return LongStream.range(0, 20)
                .mapToObj(seed -> Stage.run(seed, GuestProgram.of(Races.class).withPreemption(preemptOneIn)).said)
                .toList();
    }

    @Test
    void theSeedDecidesTheOrderOfThreads() {
        assertThat(races(2)).isEqualTo(races(2));
        assertThat(races(0).stream().distinct()).hasSizeGreaterThan(5);
    }

    @Test
    void onlyPreemptionLosesAnUpdateBetweenTwoLocks() {
        assertThat(races(0)).allMatch(said -> said.get(1).equals("4"));
        assertThat(races(2)).anyMatch(said -> !said.get(1).equals("4"));
    }

    static final class BusyWaits extends Script {
        private volatile boolean isSet;

        @Override
        void run() {
            fork("setter", () -> {
                Thread.sleep(20);
                isSet = true;
            });
            while (!isSet) {
                Thread.onSpinWait();
            }
            long end = System.nanoTime() + 10_000_000;
            while (System.nanoTime() < end) {
                Thread.yield();
            }
            say("done");
        }
    }

    @Test
    void timePassesWhileAThreadBusyWaits() {
        assertThat(Stage.run(BusyWaits.class).timed).singleElement().asString().matches("3[01]ms done");
    }

    static final class KeepsLocals extends Script {
        @Override
        void run() throws Exception {
            ThreadLocal<String> own = ThreadLocal.withInitial(() -> "initial");
            ThreadLocal<String> inherited = new InheritableThreadLocal<>();
            own.set("parent");
            inherited.set("parent");
            fork("first", () -> {
                        say(own.get() + " " + inherited.get());
                        own.set("first");
                    })
                    .join();
            fork("second", () -> say(own.get())).join();
            say(own.get());
        }
    }

    @Test
    void threadLocalsBelongToSimulatedThreads() {
        assertThat(Stage.run(KeepsLocals.class).said).containsExactly("initial parent", "initial", "parent");
    }

    static final class CleansUp extends Script {
        @Override
        void run() {
            say("boot");
            fork("stubborn", () -> {
                while (true) {
                    try {
                        synchronized (this) {
                            Thread.sleep(600);
                        }
                    } catch (Throwable anything) {
                        say("caught");
                    } finally {
                        say("finally");
                    }
                }
            });
        }
    }

    @Test
    void aCrashRunsNoCatchOrFinallyBlock() {
        Stage stage = new Stage(1, GuestProgram.of(CleansUp.class), 1);
        stage.simulation.runUntil(1_000_000_000);
        stage.simulation.crash(0, DiskFate.KEEP);
        stage.simulation.restart(0);
        stage.simulation.runUntil(1_500_000_000);
        stage.simulation.close();
        assertThat(stage.timed).containsExactly("0ms boot", "600ms finally", "1000ms boot");
    }

    static final class Talks extends Script {
        private final BlockingQueue<Note> inbox = new LinkedBlockingQueue<>();

        enum Mood {
            CALM
        }

        record Note(int from, Mood mood, List<Script.Said> parts) implements Message {
            @Override
            public int sizeBytes() {
                return 1;
            }
        }

        @Override
        void run() throws Exception {
            services.send(1 - services.id(), new Note(services.id(), Mood.CALM, List.of(new Said("hello"))));
            Thread.sleep(services.id() * 1000L);
            fork("reader", () -> {
                Note note = inbox.take();
                say(note.from() + " " + (note.mood() == Mood.CALM) + " "
                        + note.parts().get(0).text());
            });
        }

        @Override
        public void receive(int from, Message message) {
            inbox.add((Note) message);
        }
    }

    @Test
    void recordsCrossToTheHostAndBackAndWaitForTheEndOfStart() {
        assertThat(new Stage(1, GuestProgram.of(Talks.class), 2).run().timed)
                .containsExactly("0ms 1 true hello", "1000ms 0 true hello");
    }

    @Test
    void workersRunInParallelWithTheSameResults() throws Exception {
        ExecutorService workers = Executors.newFixedThreadPool(3);
        try {
            for (Future<List<List<String>>> result :
                    workers.invokeAll(Collections.<Callable<List<List<String>>>>nCopies(3, () -> races(2)))) {
                assertThat(result.get()).isEqualTo(races(2));
            }
        } finally {
            workers.shutdown();
        }
    }

    @Test
    void runsLeaveNoThreadsBehind() {
        Stage.run(Pools.class);
        long before = carriers();
        for (int i = 0; i < 20; i++) {
            Stage.run(Pools.class);
        }
        assertThat(carriers()).isEqualTo(before);
    }

    private static long carriers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("lockstep-carrier"))
                .count();
    }

    @Test
    void theCpuTimeOfCarriersIsAttributedToTheWorker() {
        long before = DelegatedCpu.nanos();
        Stage.run(BusyWaits.class);
        assertThat(DelegatedCpu.nanos() > before).isEqualTo(carriers() > 0);
    }

    static final class SleepsForASecond extends Script {
        @Override
        void run() throws InterruptedException {
            Thread.sleep(1000);
        }
    }

    @Test
    void theCallerOfASimulationKeepsItsMonitors() {
        Stage stage = new Stage(1, GuestProgram.of(SleepsForASecond.class), 1);
        synchronized (stage) {
            stage.simulation.runUntil(1_000_000);
            boolean isHeld = Thread.holdsLock(stage);
            stage.run();
            assertThat(isHeld).isTrue();
        }
    }

    static final class PollsItsOwnPort extends Script {
        @Override
        void run() throws IOException {
            try (ServerSocket listener = new ServerSocket(80);
                    Socket client = new Socket("localhost", 80);
                    Socket server = listener.accept()) {
                long start = System.nanoTime();
                for (int i = 0; i < 50; i++) {
                    client.getOutputStream().write(i);
                    server.getInputStream().read();
                }
                say((System.nanoTime() - start) / 1_000_000);
            }
        }
    }

    @Test
    void timePassesWhileAProcessTalksToItself() {
        assertThat(Stage.run(PollsItsOwnPort.class).said).containsExactly("5");
    }
}
