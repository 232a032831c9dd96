package org.example.guests.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Socket programs that run both on the real loopback interface and in a guest. Each public method of a subclass is a
 * case, and connects only to ports that it has bound itself.
 */
public abstract class SocketCases {
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    static final InetSocketAddress FREE_PORT = new InetSocketAddress(LOOPBACK, 0);

    private final List<String> seen = new ArrayList<>();
    private final List<AutoCloseable> resources = new ArrayList<>();

    /** Runs a case, and returns what it observed. */
    static List<String> run(Class<?> type, String name) throws Exception {
        SocketCases cases =
                type.asSubclass(SocketCases.class).getDeclaredConstructor().newInstance();
        try {
            cases.getClass().getMethod(name).invoke(cases);
            return cases.seen;
        } finally {
            for (AutoCloseable resource : cases.resources) {
                resource.close();
            }
        }
    }

    interface Body {
        void run() throws Exception;
    }

    public static String receive(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[70_000], 70_000);
        socket.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), UTF_8);
    }

    <T extends AutoCloseable> T open(T resource) {
        resources.add(resource);
        return resource;
    }

    /** Starts a call. In a guest, it has blocked when this returns; on real threads, the result must not depend on that. */
    static FutureTask<Object> inBackground(Callable<Object> call) {
        FutureTask<Object> task = new FutureTask<>(call);
        new Thread(task).start();
        for (int i = 0; i < 20; i++) {
            Thread.yield();
        }
        return task;
    }

    void attempt(Body body) {
        see(() -> {
            body.run();
            return "done";
        });
    }

    /** Records a result or the class of an exception, whose message differs between JDKs. */
    void see(Callable<?> call) {
        try {
            seen.add(String.valueOf(call.call()));
        } catch (Exception e) {
            seen.add((e instanceof ExecutionException ? e.getCause() : e)
                    .getClass()
                    .getSimpleName());
        }
    }
}
