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
 * Requests and responses over the simulated network, to implement a library's transport. Create one per incarnation, and pass it every
 * message that the guest receives.
 *
 * <p>A request is sent once and handled at most once, even if the network duplicates it. Handlers start in the order of arrival, which
 * on the default in-order links is the order of sending. Each has its own thread, so a later request overtakes one that blocks.
 */
public final class Rpc {

    /** Serves the requests of one kind. */
    @FunctionalInterface
    public interface Handler {
        /**
         * Returns the response, and may block. An exception, thrown or in the future, fails the call at the caller. An {@link Error},
         * such as a failed assertion, fails this node instead.
         */
        CompletableFuture<byte[]> handle(int from, byte[] request) throws Exception;
    }

    /** How many of the latest requests are recognized if they arrive again. */
    private static final int REMEMBERED_REQUESTS = 16_384;

    /** Optimized code throws these without a message, so a message in a reply would make the run depend on the JIT compiler. */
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

    /** Starts at random, so that a reply to an earlier incarnation matches no call of this one. */
    private final AtomicLong nextId = new AtomicLong(new Random().nextLong());

    /** An endpoint without handlers. */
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
     * @param kind selects the handler and names the messages in reports: {@code Vote}, then {@code VoteReply} or {@code VoteError}
     * @return the response; or a {@link TimeoutException}, or an {@link IOException} that describes the handler's exception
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
        var unused = response.whenComplete((bytes, failure) -> {
            pending.remove(call);
            expiry.cancel(false);
        });
        return response;
    }

    /** Runs the handler or completes the call on the current thread, and returns false for a message that is not part of a call. */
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

    /** Uses a new thread, because the caller's callbacks may block and must not delay other timeouts. */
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
            var unused = handler.handle(call.peer(), request.payload())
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
            // thrown here, it would only fail a future that nothing reads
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
