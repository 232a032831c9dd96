package org.example.toyserver;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/** Logs what it sees of its machine, and then runs a {@link ToyServer}. The third argument is a data directory. */
public final class InspectingServer {
    private InspectingServer() {}

    public static void main(String[] arguments) throws Exception {
        Path data = Files.createDirectories(Path.of(arguments[2]));
        Files.writeString(data.resolve("nio"), "");
        new FileOutputStream(data + "/partial").close();
        new RandomAccessFile(data + "/random", "rw").close();
        if (!new File(data + "/partial").renameTo(new File(data + "/stream"))) {
            throw new IOException("cannot rename");
        }
        try (ServerSocket wildcard = new ServerSocket(0);
                Socket self = new Socket("localhost", wildcard.getLocalPort());
                Socket accepted = wildcard.accept()) {
            InetAddress own = InetAddress.getLocalHost();
            LoggerFactory.getLogger("toy")
                    .info(
                            "{} listens on its address: {}",
                            own.getHostName(),
                            own.isLoopbackAddress() && own.equals(accepted.getLocalAddress()));
        }
        InetAddress peer = InetAddress.getByName("node-1");
        try {
            new ServerSocket(0, 1, peer).close();
        } catch (BindException e) {
            java.util.logging.Logger.getLogger("toy").warning(e.getMessage());
        }
        if (Boolean.getBoolean("udp")) {
            try (DatagramSocket socket = new DatagramSocket(ToyServer.PORT)) {
                socket.send(new DatagramPacket(new byte[1], 1, peer, ToyServer.PORT));
            }
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> System.out.println("stopping")));
        System.out.println("release " + System.getProperty("release"));
        ToyServer.main(arguments);
    }
}
