package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.logging.SocketHandler;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Deadlocks, uncaught exceptions, and guests that cannot be simulated. */
@Tag("golden") // so that CI also runs it on the second JDK
class FailuresTest {
    private static InvariantViolation violationOf(Class<? extends Script> script, Object... arguments) {
        return catchThrowableOfType(InvariantViolation.class, () -> Stage.run(script, arguments));
    }

    static final class LocksInBothOrders extends Script {
        private final Object monitor = new Object();
        private final ReentrantLock lock = new ReentrantLock();
        private final boolean hasTimeout;

        LocksInBothOrders(boolean hasTimeout) {
            this.hasTimeout = hasTimeout;
        }

        void monitorFirst() throws InterruptedException {
            synchronized (monitor) {
                Thread.sleep(10);
                if (hasTimeout) {
                    say(lock.tryLock(1, TimeUnit.MINUTES));
                } else {
                    lock.lock();
                }
            }
        }

        void lockFirst() throws InterruptedException {
            lock.lock();
            Thread.sleep(10);
            synchronized (monitor) {
                say("through");
            }
        }

        @Override
        void run() {
            fork("appender", this::monitorFirst);
            fork("elector", this::lockFirst);
        }
    }

    @Test
    void aDeadlockIsAViolationWithStacksAndOwners() {
        InvariantViolation violation = violationOf(LocksInBothOrders.class, false);
        assertThat(violation.invariant()).isEqualTo("deadlock");
        assertThat(violation.timeNanos()).isEqualTo(10_000_000);
        assertThat(violation.detail())
                .contains(
                        "\"appender\" waits for a java.util.concurrent.locks.ReentrantLock, held by \"elector\"",
                        "\"elector\" waits for the monitor of a java.lang.Object, held by \"appender\"",
                        "LocksInBothOrders.monitorFirst(FailuresTest.java:",
                        "LocksInBothOrders.lockFirst(FailuresTest.java:")
                .doesNotContain("dev.lockstep");
    }

    @Test
    void aCycleWithATimeoutIsNoDeadlock() {
        assertThat(Stage.run(LocksInBothOrders.class, true).said).containsExactly("false", "through");
    }

    static final class UpgradesReadLock extends Script {
        @Override
        void run() {
            ReadWriteLock lock = new ReentrantReadWriteLock();
            lock.readLock().lock();
            lock.readLock().unlock();
            lock.writeLock().lock();
            lock.writeLock().unlock();
            lock.readLock().lock();
            lock.writeLock().lock();
        }
    }

    static final class JoinsUnderMonitor extends Script {
        @Override
        synchronized void run() throws Exception {
            fork("worker", this::run).join();
        }
    }

    @Test
    void readLocksAndJoinsArePartOfCycles() {
        assertThat(violationOf(UpgradesReadLock.class).detail())
                .contains("ReentrantReadWriteLock, held for reading by \"main\"");
        assertThat(violationOf(JoinsUnderMonitor.class).detail()).contains("\"main\" waits for the end of \"worker\"");
    }

    static final class JoinsItself extends Script {
        private final String name;

        JoinsItself(String name) {
            this.name = name;
        }

        @Override
        void run() throws Exception {
            fork(name, () -> Thread.currentThread().join());
            Thread.sleep(10);
        }
    }

    @Test
    void onlyAMainThreadMayJoinItself() {
        assertThat(violationOf(JoinsItself.class, "worker").detail()).contains("waits for itself");
        assertThat(violationOf(JoinsItself.class, "main")).isNull();
    }

    static final class AbortsAtLoggedException extends Script {
        @Override
        void run() {
            services.onLoggedException(services::abort);
            var log = org.slf4j.LoggerFactory.getLogger("library");
            log.error("no exception");
            log.debug("hidden", new IllegalStateException("below INFO"));
            log.warn("ignored", new IllegalStateException("precondition"));
        }
    }

    @Test
    void aGuestCanAbortAtAnExceptionThatItsLibraryOnlyLogs() {
        InvariantViolation violation = violationOf(AbortsAtLoggedException.class);
        assertThat(violation.invariant()).isEqualTo("node-failed");
        assertThat(violation.facts().rule()).isEqualTo("java.lang.IllegalStateException");
        assertThat(violation.detail()).contains("IllegalStateException: precondition", "FailuresTest.java");
    }

    static final class Throws extends Script {
        private final boolean hasHandler;

        Throws(boolean hasHandler) {
            this.hasHandler = hasHandler;
        }

        @Override
        void run() {
            if (hasHandler) {
                Thread.setDefaultUncaughtExceptionHandler(
                        (thread, thrown) -> say(thread.getName() + " " + thrown.getMessage()));
            }
            fork("worker", () -> {
                assert System.nanoTime() < 0 : "broken";
            });
        }
    }

    @Test
    void anUncaughtExceptionFailsTheNodeUnlessTheGuestHandlesIt() {
        InvariantViolation violation = violationOf(Throws.class, false);
        assertThat(violation.invariant()).isEqualTo("node-failed");
        assertThat(violation.detail()).contains("AssertionError: broken", "FailuresTest.java");
        assertThat(Stage.run(Throws.class, true).said).containsExactly("worker broken");
    }

    static final class Misbehaves extends Script {
        private final String how;

        Misbehaves(String how) {
            this.how = how;
        }

        @Override
        void run() {
            try {
                misbehave();
            } catch (Throwable swallowed) {
                say("swallowed");
            }
        }

        void misbehave() throws Exception {
            switch (how) {
                case "socket" -> new SocketHandler().close();
                case "channel" -> ((Callable<?>) SocketHandler::new).call();
                case "reflection" -> SocketHandler.class.getConstructor().newInstance();
                case "threads" -> IntStream.range(0, 6_000).forEach(i -> new Thread().start());
                case "missing" -> Thread.currentThread().getThreadGroup().list();
                case "loop" -> {
                    while (how != null) {
                        Thread.onSpinWait();
                    }
                }
                case "yield" -> {
                    while (how != null) {
                        Thread.yield();
                    }
                }
                default -> throw new IllegalArgumentException(how);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "socket, opens a socket that is not simulated (new java.util.logging.SocketHandler)",
        "channel, opens a socket that is not simulated (new java.util.logging.SocketHandler)",
        "reflection, opens a socket that is not simulated (new java.util.logging.SocketHandler)",
        "threads, has more than 5000 threads",
        "missing, does not implement 'void ThreadGroup.list()'"
    })
    void whatCannotBeSimulatedIsNamedWithItsCallSiteEvenIfTheGuestCatchesEverything(String how, String reason) {
        GuestProgram program = GuestProgram.of(Misbehaves.class, how);
        assertThatThrownBy(() -> Stage.run(1, program))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageContainingAll(
                        "node 0 cannot be simulated", reason, "Misbehaves.misbehave(FailuresTest.java:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"loop", "yield"})
    void anEndlessSpinFailsTheNodeAtItsCallSite(String how) {
        GuestProgram program = GuestProgram.of(Misbehaves.class, how).withSpinLimit(Duration.ofMillis(20));
        InvariantViolation violation = catchThrowableOfType(InvariantViolation.class, () -> Stage.run(1, program));
        assertThat(violation.invariant()).isEqualTo("node-failed");
        assertThat(violation.detail())
                .contains("thread \"main\" spins for more than 20 ms", "misbehave(FailuresTest.java:");
    }

    static final class StartsSuccessors extends Script {
        @Override
        void run() {
            fork("successor", this::run);
        }
    }

    static final class PassesATokenForEver extends Script {
        @Override
        void run() throws Exception {
            SynchronousQueue<String> queue = new SynchronousQueue<>();
            fork("taker", () -> {
                while (true) {
                    queue.take();
                }
            });
            while (true) {
                queue.put("");
            }
        }
    }

    @Test
    void threadsThatNeverLetTimePassFailTheNode() {
        assertThat(violationOf(StartsSuccessors.class).detail()).contains("keep starting threads while no time passes");
        assertThat(violationOf(PassesATokenForEver.class).detail())
                .contains("keep waking each other while no time passes");
    }

    static final class InitializesInBothOrders extends Script {
        static final class First {
            static int value;

            static {
                LockSupport.parkNanos(1_000_000);
                value = Second.value;
            }
        }

        static final class Second {
            static int value;

            static {
                LockSupport.parkNanos(1_000_000);
                value = First.value;
            }
        }

        @Override
        void run() {
            fork("other", () -> say(First.value));
            say(Second.value);
        }
    }

    @Test
    void classInitializersArePartOfCycles() {
        assertThat(violationOf(InitializesInBothOrders.class).detail())
                .contains("waits for the initialization of", "$First by \"other\"", "$Second by \"main\"");
    }

    @Test
    void anUntestedJdkIsRejected() {
        assertThatThrownBy(() -> JdkInternals.requireSupported(26)).hasMessageContainingAll("JDK 26", "to JDK 25");
    }

    static final class EmitsAnObject extends Script {
        static final class Mutable implements ProtocolEvent {}

        @Override
        void run() {
            services.emit(new Mutable());
        }
    }

    @Test
    void anEventThatObserversWouldNotRecognizeIsAnError() {
        assertThat(violationOf(EmitsAnObject.class).detail()).contains("Mutable cannot pass between guest and host");
    }

    @Test
    void argumentsMustFitAConstructor() {
        assertThatThrownBy(() -> GuestProgram.of(Throws.class, "text"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("one constructor that takes (String)");
    }
}
