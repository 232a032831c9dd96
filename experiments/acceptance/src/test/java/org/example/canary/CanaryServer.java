package org.example.canary;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The canary store as a whole server. Server 0 stores each key in a file, and the others forward requests to it. The
 * system properties {@code symptom} and {@code scope} select the defect.
 */
public final class CanaryServer {
    static final int PORT = 7000;
    static final String UNAVAILABLE = "unavailable";

    /** A client is under load if it sends this many requests within {@link #BURST_NANOS}. */
    private static final int BURST = 6;

    private static final long BURST_NANOS = 50_000_000;

    private final String symptom = System.getProperty("symptom");
    private final int servers = Integer.getInteger("servers");
    private final boolean isPrimary = Integer.getInteger("id") == 0;
    private final long startNanos = System.nanoTime();
    private final Map<Integer, Deque<Long>> recentNanos = new ConcurrentHashMap<>();
    private volatile boolean wasLoaded;

    private CanaryServer() {}

    public static void main(String[] arguments) throws IOException {
        sync(Path.of(".")); // a killed process may have left a rename that is not durable
        CanaryServer server = new CanaryServer();
        try (ServerSocket listener = new ServerSocket(PORT)) {
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> server.serve(socket)).start();
            }
        }
    }

    private void serve(Socket socket) {
        boolean forwards = !isPrimary && !symptom.equals("DIVERGES");
        try (socket;
                Socket primary = forwards ? new Socket("node-0", PORT) : null) {
            while (true) {
                String request = new DataInputStream(socket.getInputStream()).readUTF();
                String response = forwards ? CanaryClient.call(primary, request) : respond(request.split(" ", 3));
                new DataOutputStream(socket.getOutputStream()).writeUTF(response);
            }
        } catch (IOException | InterruptedException e) {
            // the client reconnects
        }
    }

    /** A request consists of the client, the key and, for a write, the value. */
    private String respond(String[] request) throws InterruptedException {
        boolean isRead = request.length == 2;
        if (isAffected(Integer.parseInt(request[0]), request[1], isRead)) {
            switch (symptom) {
                case "WRONG" -> {
                    return isRead ? "garbage" : "";
                }
                case "FAILS" -> {
                    return UNAVAILABLE;
                }
                case "SILENT" -> Thread.sleep(Integer.MAX_VALUE);
                case "SLOW" -> Thread.sleep(40);
                default -> {}
            }
        }
        try {
            return isRead ? read(Path.of(request[1])) : write(Path.of(request[1]), request[2]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isAffected(int client, String key, boolean isRead) {
        boolean isLoaded = isLoaded(client);
        String scope = System.getProperty("scope");
        return switch (scope) {
            case "ALL" -> true;
            case "READS" -> isRead;
            case "WRITES" -> !isRead;
            case "ONE_CLIENT" -> client == servers + 1;
            case "SOME_KEYS" -> key.hashCode() % 2 != 0;
            case "ONE_SIZE" -> servers == Integer.getInteger("defectiveSize");
            case "DURING_LOAD" -> isLoaded;
            case "FROM_LOAD_ON" -> wasLoaded;
            case "LATE" -> System.nanoTime() - startNanos > Long.getLong("lateMillis") * 1_000_000;
            default -> throw new IllegalArgumentException("scope=" + scope + " must be implemented");
        };
    }

    private boolean isLoaded(int client) {
        Deque<Long> recent = recentNanos.computeIfAbsent(client, unused -> new ArrayDeque<>());
        synchronized (recent) {
            recent.add(System.nanoTime());
            boolean isLoaded = recent.size() == BURST && System.nanoTime() - recent.remove() < BURST_NANOS;
            if (isLoaded) {
                wasLoaded = true;
            }
            return isLoaded;
        }
    }

    private synchronized String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file) : "";
    }

    private synchronized String write(Path file, String value) throws IOException {
        Path draft = Files.writeString(Path.of("draft"), value);
        sync(draft);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        sync(Path.of("."));
        return "";
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
