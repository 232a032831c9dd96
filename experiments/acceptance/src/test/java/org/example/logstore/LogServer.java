package org.example.logstore;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.OperationFailedException;
import dev.lockstep.server.ServerClient;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** The {@link LogStore} as a whole server. The other servers forward requests to server 0. */
public final class LogServer {
    private static final int PORT = 7311;

    private LogServer() {}

    /** The arguments are the server's id and the settings of the store. */
    public static void main(String[] arguments) throws IOException {
        LogStore store = new LogStore(arguments[1]);
        try (ServerSocket listener = new ServerSocket(PORT)) {
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> serve(socket, store, !arguments[0].equals("0"))).start();
            }
        }
    }

    private static void serve(Socket socket, LogStore store, boolean forwards) {
        try (socket;
                Socket primary = forwards ? new Socket("node-0", PORT) : null) {
            while (true) {
                String request = new DataInputStream(socket.getInputStream()).readUTF();
                String response = forwards ? call(primary, request) : store.execute(request);
                if (!response.equals(LogStore.NO_RESPONSE)) {
                    new DataOutputStream(socket.getOutputStream()).writeUTF(response);
                }
            }
        } catch (IOException e) {
            // the client reconnects
        }
    }

    private static String call(Socket socket, String request) throws IOException {
        new DataOutputStream(socket.getOutputStream()).writeUTF(request);
        return new DataInputStream(socket.getInputStream()).readUTF();
    }

    /** A connection to the first server that it may use. */
    public static final class Client implements ServerClient {
        private final Socket socket = new Socket();
        private int id;

        @Override
        public void connect(ClientConfig config) throws IOException {
            id = config.id();
            socket.connect(new InetSocketAddress(config.hosts().get(0), PORT));
        }

        @Override
        public String get(String key) throws IOException {
            String value = execute("get " + key);
            return value.isEmpty() ? null : value;
        }

        @Override
        public void put(String key, String value) throws IOException {
            var unused = execute("put " + key + " " + value);
        }

        @Override
        public void append(String key, String value) throws IOException {
            var unused = execute("append " + key + " " + value);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }

        private String execute(String operation) throws IOException {
            String response = call(socket, id + " " + operation);
            return switch (response) {
                case LogStore.ERROR -> throw new IOException(response);
                case LogStore.REJECTED -> throw new OperationFailedException(response);
                default -> response;
            };
        }
    }
}
