package org.example.guests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestProgram;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A thread that polls for input is told apart from one that spins. */
class PollingTest {
    static final class Polls extends Script {
        private final String how;
        private final AtomicBoolean hasInput = new AtomicBoolean();
        private final Queue<String> queue = new ConcurrentLinkedQueue<>();

        Polls(String how) {
            this.how = how;
        }

        @Override
        void run() throws Exception {
            ServerSocket listener = new ServerSocket(0);
            SocketChannel channel = SocketChannel.open(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), listener.getLocalPort()));
            channel.configureBlocking(false);
            Socket peer = listener.accept();
            Selector selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ | SelectionKey.OP_WRITE);
            if (how.equals("each other")) {
                fork("second", this::awaitFlag);
            } else {
                fork("peer", () -> {
                    Thread.sleep(100);
                    hasInput.set(true);
                    queue.add("input");
                    peer.getOutputStream().write(1);
                    peer.close();
                });
            }
            ByteBuffer buffer = ByteBuffer.allocate(2);
            switch (how) {
                case "read" -> until(() -> channel.read(buffer) > 0);
                case "select" -> until(() -> selector.select() >= 0 && channel.read(buffer) > 0);
                case "closed stream" -> until(() -> selector.select() >= 0 && channel.read(buffer) > 1);
                case "yield", "each other" -> awaitFlag();
                case "hint" -> {
                    while (!hasInput.get()) {
                        Thread.onSpinWait();
                    }
                }
                case "queue" -> until(() -> queue.poll() != null);
                case "empty queue" -> until(() -> !queue.isEmpty());
                case "blocking queue" -> {
                    Queue<String> idle = new LinkedBlockingQueue<>();
                    until(() -> !idle.isEmpty() || hasInput.get());
                }
                case "computing" -> until(() -> false);
                default -> throw new IllegalArgumentException(how);
            }
            say("done");
        }

        private void awaitFlag() {
            while (!hasInput.get()) {
                Thread.yield();
            }
        }

        private static void until(Callable<Boolean> condition) throws Exception {
            while (!condition.call()) {
                // busy wait
            }
        }
    }

    private static GuestProgram program(String how) {
        return GuestProgram.of(Polls.class, how).withSpinLimit(Duration.ofMillis(10));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "select", "yield", "hint", "queue", "empty queue", "blocking queue"})
    void pollingForInputMayExceedTheSpinLimit(String how) {
        assertThat(Stage.run(1, program(how)).timed).singleElement().asString().matches("10[0-2]ms done");
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed stream", "each other", "computing"})
    void spinningWithoutPossibleInputIsALivelock(String how) {
        assertThatThrownBy(() -> Stage.run(1, program(how)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("spins for more than 10 ms");
    }

    static final class Consumes extends Script {
        private volatile boolean hasMessage;

        @Override
        void run() {
            fork("consumer", () -> {
                while (!hasMessage) {
                    Thread.onSpinWait();
                }
                say("done");
            });
        }

        @Override
        public void receive(int from, Message message) {
            hasMessage = true;
        }
    }

    record Input() implements Message {
        @Override
        public int sizeBytes() {
            return 1;
        }
    }

    @Test
    void aLibraryWithoutSocketsOrTimersMayPollForItsNextMessage() {
        Stage stage = new Stage(1, GuestProgram.of(Consumes.class).withSpinLimit(Duration.ofMillis(10)), 1);
        stage.simulation.runUntil(100_000_000);
        stage.simulation.input(0, new Input());

        assertThat(stage.run().said).containsExactly("done");
    }

    @Test
    void aServerWhoseOnlyThreadPollsItsOwnMemorySpins() {
        GuestProgram server = GuestProgram.of(Consumes.class)
                .withSpinLimit(Duration.ofMillis(10))
                .withHosts(1);
        assertThatThrownBy(() -> Stage.run(1, server)).hasMessageContaining("spins for more than 10 ms");
    }

    static final class Retries extends Script {
        private final int threads;
        private final int timeoutMillis;

        Retries(int threads, int timeoutMillis) {
            this.threads = threads;
            this.timeoutMillis = timeoutMillis;
        }

        @Override
        void run() {
            long deadline = System.currentTimeMillis() + timeoutMillis;
            Semaphore turn = new Semaphore(0, true);
            for (int i = 0; i < threads; i++) {
                fork("retry", () -> {
                    while (System.currentTimeMillis() < deadline) {
                        turn.acquire();
                        turn.release();
                    }
                    say("timeout");
                });
            }
            fork("opener", () -> {
                Thread.sleep(1);
                turn.release();
            });
        }
    }

    private static GuestProgram retries(int threads, int timeoutMillis) {
        return GuestProgram.of(Retries.class, threads, timeoutMillis).withSpinLimit(Duration.ofMillis(10));
    }

    @Test
    void aBusyRetryReachesItsTimeout() {
        assertThat(Stage.run(1, retries(1, 100)).timed).containsExactly("100ms timeout");
    }

    @Test
    void aBusyRetryThatDoesNotEndIsALivelock() {
        assertThatThrownBy(() -> Stage.run(1, retries(1, 1_000))).hasMessageContaining("spins for more than 150 ms");
    }

    @Test
    @Tag("ci")
    void busyRetriesThatWakeEachOtherReachOnlyANearTimeout() {
        assertThat(Stage.run(1, retries(2, 100)).timed).containsExactly("100ms timeout", "100ms timeout");
        assertThatThrownBy(() -> Stage.run(1, retries(2, 100_000))).hasMessageContaining("Livelock");
    }
}
