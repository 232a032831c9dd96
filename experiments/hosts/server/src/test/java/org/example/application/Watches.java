package org.example.application;

import dev.lockstep.application.Events;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** A publisher, and a subscriber that loses its watch if the read after a notification fails. The subscriber emits nothing before that read. */
public final class Watches {

    private static final int PORT = 2181;
    private static final Object CHANGE = new Object();
    private static volatile int version;

    private Watches() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        switch (arguments[0]) {
            case "publish" -> publish();
            case "spin" -> {
                while (System.nanoTime() > 0) {
                    // waits for a deadline that never comes
                }
            }
            default -> subscribe(arguments[0].equals("fixed"));
        }
    }

    private static void publish() throws IOException, InterruptedException {
        ServerSocket listener = new ServerSocket(PORT);
        new Thread(() -> serve(listener)).start();
        for (int next = 1; ; next++) {
            Thread.sleep(1_000);
            synchronized (CHANGE) {
                version = next;
                Events.emit("published", "version", next);
                CHANGE.notifyAll();
            }
        }
    }

    private static void serve(ServerSocket listener) {
        while (true) {
            try (Socket socket = listener.accept()) {
                synchronized (CHANGE) {
                    for (int known = version; version == known; ) {
                        CHANGE.wait();
                    }
                }
                socket.getOutputStream().write(0);
                if (socket.getInputStream().read() == 0) {
                    socket.getOutputStream().write(version);
                }
            } catch (IOException | InterruptedException e) {
                // the subscriber connects again
            }
        }
    }

    private static void subscribe(boolean isFixed) throws InterruptedException {
        boolean isNotified = false;
        while (isFixed || !isNotified) {
            Thread.sleep(100);
            try (Socket socket = new Socket("publisher-0", PORT)) {
                isNotified = socket.getInputStream().read() == 0;
                socket.getOutputStream().write(0);
                Events.emit("applied", "version", socket.getInputStream().read());
                isNotified = false;
            } catch (IOException e) {
                // a watch that has not fired survives its connection
            }
        }
        Thread.sleep(Long.MAX_VALUE);
    }
}
