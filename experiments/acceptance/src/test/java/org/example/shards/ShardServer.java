package org.example.shards;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A store on server 0, to which the others forward. The properties {@code fails}, {@code hangs}, {@code flaky} and {@code loses} are
 * patterns for the reads that do so, as {@code SERVER KEY}. The server in {@code throws} fails at its first start.
 */
public final class ShardServer {
    private static final int PORT = 7312;
    private static final String ERROR = "error";

    private final Map<String, String> data = new ConcurrentHashMap<>();
    private final Random random = new Random(1);
    private final String id;

    private ShardServer(String id) {
        this.id = id;
    }

    public static void main(String[] arguments) throws IOException {
        if (has("throws", arguments[0]) && new File("started").createNewFile()) {
            throw new IllegalStateException("first start");
        }
        ShardServer server = new ShardServer(arguments[0]);
        try (ServerSocket listener = new ServerSocket()) {
            listener.bind(new InetSocketAddress("node-" + arguments[0], PORT));
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> server.serve(socket)).start();
            }
        }
    }

    private static boolean has(String defect, String subject) {
        return subject.matches(System.getProperty(defect, ""));
    }

    private void serve(Socket socket) {
        try (socket;
                Socket primary = id.equals("0") ? null : new Socket("node-0", PORT)) {
            while (true) {
                String request = new DataInputStream(socket.getInputStream()).readUTF();
                String read = id + " " + request;
                String response = primary == null ? execute(request.split("=", -1)) : call(primary, request);
                if (has("fails", read) || (has("flaky", read) && random.nextBoolean())) {
                    response = ERROR;
                }
                if (!has("hangs", read)) {
                    new DataOutputStream(socket.getOutputStream()).writeUTF(has("loses", read) ? "" : response);
                }
            }
        } catch (IOException e) {
            // the client reconnects
        }
    }

    private String execute(String[] words) {
        if (words.length > 1) {
            data.put(words[0], words[1]);
        }
        return data.getOrDefault(words[0], "");
    }

    private static String call(Socket socket, String request) throws IOException {
        new DataOutputStream(socket.getOutputStream()).writeUTF(request);
        String response = new DataInputStream(socket.getInputStream()).readUTF();
        if (response.equals(ERROR)) {
            throw new IOException(response);
        }
        return response;
    }

    /** A connection to the first server that it may use. */
    public static final class Client implements ServerClient {
        private final Socket socket = new Socket();

        @Override
        public void connect(ClientConfig config) throws IOException {
            socket.connect(new InetSocketAddress(config.hosts().get(0), PORT));
        }

        @Override
        public @Nullable String get(String key) throws IOException {
            String value = call(socket, key);
            return value.isEmpty() ? null : value;
        }

        @Override
        public void put(String key, String value) throws IOException {
            var unused = call(socket, key + "=" + value);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
