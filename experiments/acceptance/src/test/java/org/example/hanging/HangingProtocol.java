package org.example.hanging;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Guests that wait for a latch in one of their calls. Clients never get a response. */
public final class HangingProtocol implements Protocol<HangingProtocol.Options> {
    /** The thread that waits. */
    public enum Waiter {
        START,
        RECEIVE,
        BACKGROUND,
        /** A background thread that reads the clock until a deadline instead of waiting for the latch. */
        BUSY
    }

    /** A guest that {@code ticks} has a periodic timer; one that {@code isReleased} gets a message that ends the wait. */
    public record Options(Waiter waiter, boolean ticks, boolean isReleased) {}

    public record Signal(boolean releases) implements RecordMessage {}

    @Override
    public String name() {
        return "hanging";
    }

    @Override
    public Options defaultOptions() {
        return new Options(Waiter.RECEIVE, false, false);
    }

    @Override
    public boolean servesReads() {
        return false;
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Guest.class, options)
                .withSpinLimit(Duration.ofMillis(10))
                .node();
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return GuestProgram.of(Guest.class, new Options(Waiter.BACKGROUND, false, false))
                .node();
    }

    public static final class Guest implements ThreadedGuest {
        private final Options options;
        private final CountDownLatch latch = new CountDownLatch(1);

        public Guest(Options options) {
            this.options = options;
        }

        @Override
        public void start(GuestServices services) throws InterruptedException {
            if (options.ticks()) {
                var unused =
                        Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 20, 20, TimeUnit.SECONDS);
            }
            if (options.waiter() == Waiter.START) {
                awaitLatch();
            } else if (options.waiter() == Waiter.RECEIVE) {
                services.send(services.id(), new Signal(false));
            } else if (options.waiter() == Waiter.BUSY) {
                new Thread(Guest::spin).start();
            } else {
                var unused = Executors.newSingleThreadExecutor().submit(this::awaitLatch);
            }
            if (options.isReleased()) {
                services.send(services.id(), new Signal(true));
            }
        }

        @Override
        public void receive(int from, Message message) throws InterruptedException {
            if (message instanceof Signal signal) {
                if (signal.releases()) {
                    latch.countDown();
                }
                awaitLatch();
            }
        }

        private static void spin() {
            long startNanos = System.nanoTime();
            while (System.nanoTime() - startNanos < TimeUnit.MILLISECONDS.toNanos(50)) {
                // a busy retry
            }
        }

        private boolean awaitLatch() throws InterruptedException {
            latch.await();
            return true;
        }
    }
}
