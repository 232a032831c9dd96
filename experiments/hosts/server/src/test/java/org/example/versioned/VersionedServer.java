package org.example.versioned;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** A durable store for {@code ToyClient}. The class {@code Release} on its class path names its data files. */
public final class VersionedServer {
    private VersionedServer() {}

    public static void main(String[] args) throws Exception {
        String suffix = (String) Class.forName("Release").getField("SUFFIX").get(null);
        Path config = Path.of("config");
        System.out.println(suffix + " " + args[0] + " " + Files.readString(config));
        Files.writeString(config, "+", StandardOpenOption.APPEND);
        try (ServerSocket listener = new ServerSocket(7000)) {
            while (true) {
                Socket socket = listener.accept();
                new Thread(() -> serve(socket, suffix)).start();
            }
        }
    }

    private static void serve(Socket socket, String suffix) {
        try (socket) {
            while (true) {
                String[] request =
                        new DataInputStream(socket.getInputStream()).readUTF().split(" ", 3);
                new DataOutputStream(socket.getOutputStream()).writeUTF(execute(request, suffix));
            }
        } catch (IOException e) {
            // the client reconnects
        }
    }

    private static synchronized String execute(String[] request, String suffix) throws IOException {
        Path file = Path.of(request[1] + suffix);
        String value = Files.exists(file) ? Files.readString(file) : "";
        if (!request[0].equals("get")) {
            Path next = Files.writeString(Path.of("next"), (request[0].equals("put") ? "" : value) + request[2]);
            sync(next);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
        sync(Path.of("."));
        return value;
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
