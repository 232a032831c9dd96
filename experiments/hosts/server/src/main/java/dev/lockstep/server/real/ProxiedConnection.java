package dev.lockstep.server.real;

import dev.lockstep.scenario.real.ProcessCluster;
import dev.lockstep.server.child.Subnet;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Forwards one connection. Its handshake, data, close and reset all take the link's delay, and wait while it is cut. */
final class ProxiedConnection {
    private static final int CHUNK_BYTES = 64 << 10;

    /** The bytes in flight in each direction, like Linux's largest send buffer. */
    private static final int WINDOW_BYTES = 4 << 20;

    private static final long RETRY_MILLIS = 10;

    /** Data that is in flight. It is empty at the end of the stream. */
    private record Chunk(byte[] bytes, boolean isReset, long arrivalNanos) {}

    private final LinkProxy.Route route;
    private final Socket caller;
    private final Socket callee = new Socket(java.net.Proxy.NO_PROXY);
    private final ProcessCluster.Links links;
    private final Consumer<ProxiedConnection> onClose;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicInteger openDirections = new AtomicInteger(2);

    ProxiedConnection(
            LinkProxy.Route route, Socket caller, ProcessCluster.Links links, Consumer<ProxiedConnection> onClose) {
        this.route = route;
        this.caller = caller;
        this.links = links;
        this.onClose = onClose;
    }

    void start(Subnet subnet) {
        spawn(() -> {
            sleepUntil(transmit(route.from(), route.to(), 0));
            sleepUntil(transmit(route.to(), route.from(), 0));
            Direction requests = new Direction(route.from(), caller, route.to(), callee);
            Direction responses = new Direction(route.to(), callee, route.from(), caller);
            long acceptedNanos = transmit(route.from(), route.to(), 0);
            spawn(requests::read);
            sleepUntil(acceptedNanos);
            if (connect(subnet)) {
                spawn(responses::read);
                spawn(responses::write);
                requests.write();
            }
        });
    }

    private boolean connect(Subnet subnet) {
        try {
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
            callee.bind(new InetSocketAddress(subnet.address(route.from()), 0));
            callee.connect(new InetSocketAddress(subnet.address(route.to()), route.port()));
            return true;
        } catch (IOException listenerHasGone) {
            reset(caller);
            return false;
        }
    }

    synchronized void close() {
        Background.close(caller);
        Background.close(callee);
        threads.forEach(Thread::interrupt);
        onClose.accept(this);
    }

    private void reset(Socket socket) {
        Background.close(() -> socket.setSoLinger(true, 0));
        close();
    }

    private synchronized void spawn(Background.Task task) {
        if (!caller.isClosed()) {
            threads.add(Background.start("proxy", task));
        }
    }

    /** Waits until the link carries the bytes, and returns when they arrive. */
    private long transmit(int from, int to, int bytes) throws InterruptedException {
        while (true) {
            OptionalLong arrival = links.arrivalNanos(from, to, bytes);
            if (arrival.isPresent()) {
                return arrival.getAsLong();
            }
            Thread.sleep(RETRY_MILLIS);
        }
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        Thread.sleep(Duration.ofNanos(nanos - System.nanoTime()));
    }

    /** One direction, with a reading and a writing thread so that delays overlap. */
    private final class Direction {
        private final int from;
        private final Socket source;
        private final int to;
        private final Socket target;
        private final BlockingQueue<Chunk> inFlight = new LinkedBlockingQueue<>();
        private final Semaphore window = new Semaphore(WINDOW_BYTES);

        Direction(int from, Socket source, int to, Socket target) {
            this.from = from;
            this.source = source;
            this.to = to;
            this.target = target;
        }

        void read() throws InterruptedException {
            byte[] buffer = new byte[CHUNK_BYTES];
            boolean isReset = false;
            try {
                InputStream in = source.getInputStream();
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    window.acquire(count);
                    inFlight.add(new Chunk(Arrays.copyOf(buffer, count), false, transmit(from, to, count)));
                }
            } catch (IOException e) {
                isReset = true;
            }
            inFlight.add(new Chunk(new byte[0], isReset, transmit(from, to, 0)));
        }

        /** If a write fails, the other direction notices too, and forwards that over its link. */
        void write() throws IOException, InterruptedException {
            try {
                Chunk chunk = next();
                for (; chunk.bytes.length > 0; chunk = next()) {
                    target.getOutputStream().write(chunk.bytes);
                    window.release(chunk.bytes.length);
                }
                if (chunk.isReset) {
                    reset(target);
                } else {
                    target.shutdownOutput();
                }
            } finally {
                if (openDirections.decrementAndGet() == 0) {
                    close();
                }
            }
        }

        private Chunk next() throws InterruptedException {
            Chunk chunk = inFlight.take();
            sleepUntil(chunk.arrivalNanos);
            return chunk;
        }
    }
}
