package dev.lockstep.server.guest;

import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.OperationFailedException;
import dev.lockstep.server.ServerClient;
import dev.lockstep.threads.scheduler.GapTracker;
import java.lang.reflect.Constructor;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Executes operations with a timeout, each on a connection that no other operation uses at the time. */
final class ConnectionPool {
    /** Fills a value to its size. The values of generated workloads do not contain it. */
    private static final String PADDING = "~";

    private static final String TIMEOUT = "timeout";
    private static final int MAX_CAUSES = 10;
    private static final int MAX_MESSAGE_LENGTH = 120;

    private final Constructor<? extends ServerClient> constructor;
    private final ClientConfig config;
    private final Semaphore permits;
    private final Deque<ServerClient> idle = new ConcurrentLinkedDeque<>();

    ConnectionPool(Constructor<? extends ServerClient> constructor, ClientConfig config, int size) {
        this.constructor = constructor;
        this.config = config;
        permits = new Semaphore(size, true);
    }

    /**
     * Returns how the operation completed. Its timeout begins when it has a connection, because under overload nothing
     * would otherwise succeed.
     */
    ClientEvent execute(long id, KeyValueOperation operation) throws InterruptedException {
        if (!permits.tryAcquire(config.timeout().toNanos(), TimeUnit.NANOSECONDS)) {
            return new ClientEvent.Failed(id, "no free connection");
        }
        try {
            Call call = new Call(id, operation, idle.pollFirst());
            Thread thread = new Thread(call, "operation");
            thread.start();
            TimeUnit.NANOSECONDS.timedJoin(thread, config.timeout().toNanos());
            ClientEvent result = call.finish();
            if (thread.isAlive()) {
                thread.interrupt();
            }
            return result;
        } finally {
            permits.release();
        }
    }

    /**
     * Reads a key, and repeats the read once if it throws an exception. Probes are rare, so their connection may have
     * broken in a fault that the workload's connections recovered from long ago.
     */
    ClientEvent probe(long id, String key) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + config.timeout().toNanos();
        KeyValueOperation read = new KeyValueOperation.Get(key);
        ClientEvent result = execute(id, read);
        boolean hasThrown = result instanceof ClientEvent.Abandoned && System.nanoTime() - deadlineNanos < 0;
        return hasThrown ? execute(id, read) : result;
    }

    private static Outcome apply(ServerClient client, KeyValueOperation operation) throws Exception {
        String key = operation.key();
        switch (operation) {
            case KeyValueOperation.Get _ -> {
                return new Outcome(true, decode(client.get(key)));
            }
            case KeyValueOperation.CompareAndSet swap -> {
                String expected = swap.expected() == null ? null : encode(swap.expected());
                String previous = client.compareAndSet(key, expected, encode(swap.update()));
                return new Outcome(Objects.equals(previous, expected), decode(previous));
            }
            case KeyValueOperation.Put put -> client.put(key, encode(put.value()));
            case KeyValueOperation.Append append -> client.append(key, encode(append.value()));
            case KeyValueOperation.Delete _ -> client.delete(key);
        }
        return Outcome.DONE;
    }

    private static String encode(Value value) {
        if (value.text().contains(PADDING)) {
            throw new OperationFailedException("a value must not contain " + PADDING);
        }
        return value.text() + PADDING.repeat(value.sizeBytes() - value.length());
    }

    private static @Nullable Value decode(@Nullable String stored) {
        return stored == null ? null : new Value(stored.replace(PADDING, ""), stored.length());
    }

    /** Returns the message and the root cause of an exception in parentheses, or nothing if it has neither. */
    private static String detailsOf(Exception thrown) {
        Throwable root = thrown.getCause();
        for (int depth = 0; root != null && root.getCause() != null && depth < MAX_CAUSES; depth++) {
            root = root.getCause();
        }
        String message = Objects.requireNonNullElse(thrown.getMessage(), "");
        if (root == null) {
            return message.isBlank() ? "" : " (" + shortened(message) + ")";
        }
        // a wrapper without a message of its own repeats its cause
        boolean isOwn = !message.isBlank() && !message.equals(String.valueOf(thrown.getCause()));
        String cause = root.getClass().getSimpleName()
                + (root.getMessage() == null ? "" : ": " + shortened(root.getMessage()));
        return " (" + (isOwn ? shortened(message) + ", " : "") + "caused by " + cause + ")";
    }

    private static String shortened(String message) {
        String line = message.replaceAll("[\\s\\p{Cntrl}]+", " ").strip();
        return line.length() > MAX_MESSAGE_LENGTH ? line.substring(0, MAX_MESSAGE_LENGTH) + "..." : line;
    }

    /** Closes in the background, because closing can block for as long as the network is down. */
    private static void discard(ServerClient client) {
        new Thread(
                        () -> {
                            try {
                                client.close();
                            } catch (Exception e) {
                                System.err.println("close failed: " + e);
                            }
                        },
                        "close")
                .start();
    }

    /** One operation, on a thread of its own so that the caller can abandon it. */
    private final class Call implements Runnable {
        private final long id;
        private final KeyValueOperation operation;
        private @Nullable ServerClient client;
        private @Nullable ClientEvent result;
        private boolean isConnected;
        private boolean isReusable;
        private boolean isFinished;

        Call(long id, KeyValueOperation operation, @Nullable ServerClient client) {
            this.id = id;
            this.operation = operation;
            this.client = client;
            isConnected = client != null;
        }

        @Override
        public void run() {
            try {
                ServerClient connection = connect();
                if (connection != null) {
                    complete(new ClientEvent.Succeeded(id, apply(connection, operation)), true);
                }
            } catch (OperationFailedException e) {
                GapTracker.rejectIfCauseOf(e);
                complete(new ClientEvent.Failed(id, String.valueOf(e.getMessage())), isConnected);
            } catch (Exception e) {
                GapTracker.rejectIfCauseOf(e);
                System.err.println(
                        (isConnected ? operation.kind() + " " + operation.key() : "connect") + " failed: " + e);
                complete(
                        unsuccessful(e.getClass().getSimpleName(), detailsOf(e)),
                        isConnected && client != null && client.isUsable());
            }
        }

        /** Returns the connection, or null if the operation timed out before it could be sent. */
        private @Nullable ServerClient connect() throws Exception {
            ServerClient connection = client;
            if (connection == null) {
                connection = constructor.newInstance();
                client = connection;
                connection.connect(config);
            }
            synchronized (this) {
                isConnected = true;
                return isFinished ? null : connection;
            }
        }

        private synchronized void complete(ClientEvent event, boolean isUsable) {
            result = event;
            isReusable = isUsable;
        }

        private ClientEvent unsuccessful(String reason, String details) {
            return isConnected
                    ? new ClientEvent.Abandoned(id, reason + details)
                    : new ClientEvent.Failed(id, reason + " in connect" + details);
        }

        /** Returns the result so far, and releases the connection. */
        synchronized ClientEvent finish() {
            isFinished = true;
            if (client != null && isReusable) {
                idle.addFirst(client);
            } else if (client != null) {
                discard(client);
                // What broke this connection has probably broken the idle ones. Each would otherwise fail a request
                // long
                // after the fault, when a burst first needs it.
                for (ServerClient stale = idle.pollFirst(); stale != null; stale = idle.pollFirst()) {
                    discard(stale);
                }
            }
            return result != null ? result : unsuccessful(TIMEOUT, "");
        }
    }
}
