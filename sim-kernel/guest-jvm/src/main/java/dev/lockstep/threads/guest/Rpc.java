package dev.lockstep.threads.guest;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.RpcMessage;
import dev.lockstep.threads.RpcMessage.Type;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A request-response layer on the simulated network, for implementing a library's transport. Create one instance per
 * incarnation, and pass it every message that the guest receives.
 *
 * <p>A request is sent once and handled at most once, even if the network duplicates it. Handlers start in arrival
 * order, which equals send order on the default in-order links. Each handler runs on its own thread, so a blocked
 * handler does not delay later requests.
 */
public final class Rpc {

    /** Handles one kind of request. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Returns the response, and may block. If the handler throws an exception or completes the future with one, the
         * remote call fails. An {@link Error}, such as a failed assertion, fails this node instead.
         */
        CompletableFuture<byte[]> handle(int from, byte[] request) throws Exception;
    }

    /** The number of recent requests tracked for duplicate detection. */
    private static final int REMEMBERED_REQUESTS = 16_384;

    /**
     * Exceptions that JIT-compiled code may throw without a message. Including their message in a reply would make the
     * run nondeterministic.
     */
    private static final List<Class<?>> LOSE_THEIR_MESSAGE = List.of(
            NullPointerException.class,
            ArithmeticException.class,
            ArrayIndexOutOfBoundsException.class,
            ArrayStoreException.class,
            ClassCastException.class);

    private record Call(int peer, long id) {}

    private final GuestServices services;
    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
    private final Map<Call, CompletableFuture<byte[]>> pending = new ConcurrentHashMap<>();
    private final Set<Call> handled = new LinkedHashSet<>();
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, task -> daemon("rpc-timer", task));

    /** Starts at a random value, so that a reply to an earlier incarnation does not match a call of the current one. */
    private final AtomicLong nextId = new AtomicLong(new Random().nextLong());

    /** Creates an endpoint with no handlers. */
    public Rpc(GuestServices services) {
        this.services = services;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Sets or replaces the handler for a kind of request. A request without a handler fails at the caller. */
    public void handle(String kind, Handler handler) {
        handlers.put(kind, handler);
    }

    /**
     * Sends a request.
     *
     * @param kind selects the handler and names the messages in reports: {@code Vote}, then {@code VoteReply} or
     *     {@code VoteError}
     * @return a future for the response; it fails with a {@link TimeoutException}, or with an {@link IOException} that
     *     describes the handler's exception
     * @throws IllegalArgumentException if the timeout is not positive
     */
    public CompletableFuture<byte[]> call(int to, String kind, byte[] request, Duration timeout) {
        if (timeout.isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout=" + timeout + " must be positive");
        }
        Call call = new Call(to, nextId.getAndIncrement());
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        pending.put(call, response);
        services.send(to, new RpcMessage(Type.REQUEST, call.id(), kind, request));
        Future<?> expiry = timer.schedule(() -> expire(call, kind, timeout), timeout.toNanos(), TimeUnit.NANOSECONDS);
        var _ = response.whenComplete((bytes, failure) -> {
            pending.remove(call);
            expiry.cancel(false);
        });
        return response;
    }

    /**
     * Dispatches a request to its handler, or completes the call that a reply belongs to, on the current thread.
     *
     * @return false if the message is not an RPC message
     */
    public boolean receive(int from, Message message) {
        if (!(message instanceof RpcMessage rpc)) {
            return false;
        }
        Call call = new Call(from, rpc.callId());
        if (rpc.type() != Type.REQUEST) {
            complete(call, rpc);
        } else if (isNew(call)) {
            serve(call, rpc);
        }
        return true;
    }

    /** Fails the call on a new thread, because the caller's callbacks may block and must not delay other timeouts. */
    private void expire(Call call, String kind, Duration timeout) {
        CompletableFuture<byte[]> response = pending.remove(call);
        if (response != null) {
            String text = kind + " to node " + call.peer() + " timed out after " + timeout.toMillis() + " ms";
            daemon("rpc-timeout", () -> response.completeExceptionally(new TimeoutException(text)))
                    .start();
        }
    }

    private void complete(Call call, RpcMessage reply) {
        CompletableFuture<byte[]> response = pending.remove(call);
        if (response == null) {
            return;
        }
        if (reply.type() == Type.REPLY) {
            response.complete(reply.payload());
        } else {
            response.completeExceptionally(new IOException(
                    reply.method() + " failed on node " + call.peer() + ": " + new String(reply.payload(), UTF_8)));
        }
    }

    private synchronized boolean isNew(Call call) {
        if (handled.size() > REMEMBERED_REQUESTS) {
            handled.remove(handled.iterator().next());
        }
        return handled.add(call);
    }

    private void serve(Call call, RpcMessage request) {
        String kind = request.method();
        Handler handler = handlers.get(kind);
        if (handler == null) {
            reply(call, Type.ERROR, kind, "no handler".getBytes(UTF_8));
            return;
        }
        try {
            var _ = handler.handle(call.peer(), request.payload())
                    .thenAccept(response -> reply(call, Type.REPLY, kind, response))
                    .exceptionally(failure -> {
                        fail(call, kind, failure);
                        return null;
                    });
        } catch (Exception e) {
            fail(call, kind, e);
        }
    }

    private void fail(Call call, String kind, Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof Error error) {
            // Rethrow on a new thread: here, the error would only fail a future that is never read.
            daemon("rpc-" + kind, () -> {
                        throw error;
                    })
                    .start();
        } else {
            String text = LOSE_THEIR_MESSAGE.contains(cause.getClass())
                    ? cause.getClass().getName()
                    : cause.toString();
            reply(call, Type.ERROR, kind, text.getBytes(UTF_8));
        }
    }

    private void reply(Call call, Type type, String kind, byte[] payload) {
        services.send(call.peer(), new RpcMessage(type, call.id(), kind, payload));
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
