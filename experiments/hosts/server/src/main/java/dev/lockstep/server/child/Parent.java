package dev.lockstep.server.child;

import dev.lockstep.hosting.ApplicationEvent;
import dev.lockstep.hosting.AssertionEvent;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.server.child.Frame.Kind;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.jdk.Logging;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A child's pipes to Lockstep. The child halts when either of them closes. */
final class Parent implements GuestServices {
    private final DataOutputStream out;
    private final DataInputStream in;
    private final Frame machine;
    private final AtomicLong requests = new AtomicLong();
    private final Map<Long, CompletableFuture<Frame>> replies = new ConcurrentHashMap<>();

    /** Opens the pipes, which are not the standard streams because the JVM and the server use those. */
    Parent() {
        try {
            out = new DataOutputStream(new BufferedOutputStream(new FileOutputStream("/proc/self/fd/3")));
            in = new DataInputStream(new BufferedInputStream(new FileInputStream("/proc/self/fd/4")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        machine = read();
    }

    NodeMachine machine() {
        List<String> shared = machine.fields().subList(3, machine.fields().size());
        return new NodeMachine(
                this,
                machine.integer(1),
                new Subnet(machine.integer(2)),
                new NodeRoot(System.getProperty("user.dir"), shared));
    }

    Frame read() {
        try {
            return Frame.read(in);
        } catch (IOException e) {
            throw halt();
        }
    }

    synchronized void write(Frame frame) {
        try {
            frame.write(out);
        } catch (IOException e) {
            throw halt();
        }
    }

    /** Returns where to connect in order to reach a port of a node. */
    InetSocketAddress route(int node, int port) {
        Frame route = request(Kind.CONNECT, List.of(node, port));
        return new InetSocketAddress(route.text(1), route.integer(2));
    }

    private Frame request(Kind kind, List<?> fields) {
        long request = requests.incrementAndGet();
        CompletableFuture<Frame> reply = new CompletableFuture<>();
        replies.put(request, reply);
        write(Frame.of(kind, request, fields));
        return reply.join();
    }

    void replied(Frame reply) {
        Objects.requireNonNull(replies.remove(reply.number(0))).complete(reply);
    }

    @Override
    public int id() {
        return machine.integer(0);
    }

    /** Waits for an application's event to be recorded, so that it precedes all that the application causes afterwards. */
    @Override
    public void emit(ProtocolEvent event) {
        Frame frame = Frames.of(event);
        if (event instanceof ApplicationEvent || event instanceof AssertionEvent) {
            request(Kind.ORDERED_EVENT, frame.fields());
        } else {
            write(frame);
        }
    }

    @Override
    public void abort(Throwable cause) {
        try {
            String thread = "thread " + Thread.currentThread().getName();
            write(
                    cause instanceof UnsupportedGuestException
                            ? Frame.of(Kind.UNSUPPORTED, String.valueOf(cause.getMessage()))
                            : Frame.of(Kind.UNCAUGHT, Logging.text(LogLine.Level.ERROR, thread, cause)));
        } finally {
            // the heap may be too full for the report
            Runtime.getRuntime().halt(1);
        }
    }

    @Override
    public void send(int to, Message message) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void emitWhenDurable(ProtocolEvent event) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void charge(CpuWork work, int times) {
        throw new UnsupportedOperationException();
    }

    /** Only explorations report these assertions, and they are simulated. */
    @Override
    public void sometimes(boolean condition, String name) {}

    @Override
    public void onLoggedException(Consumer<Throwable> listener) {
        throw new UnsupportedOperationException();
    }

    private static IllegalStateException halt() {
        Runtime.getRuntime().halt(1);
        return new IllegalStateException("halt returned");
    }
}
