package org.example.application;

import dev.lockstep.application.Events;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Two servers that pass a lock back and forth. Its arguments are the id and a mistake to make with the fourth token. */
public final class TokenRing {

    private static final int PORT = 7311;
    private static final int TOKENS = 6;

    private TokenRing() {}

    public static void main(String[] arguments) throws Exception {
        int id = Integer.parseInt(arguments[0]);
        Events.emit("booted");
        Events.sometimes(id == 1, "second-server");
        try (ServerSocket listener = new ServerSocket(PORT)) {
            for (int token = id; token < TOKENS; token += 2) {
                if (token > 0) {
                    listener.accept().close();
                }
                hold(token, token == 3 ? arguments[1] : "");
                pass("node-" + (1 - id));
            }
            Thread.sleep(Long.MAX_VALUE);
        }
    }

    private static void hold(int token, String mistake) {
        Events.emit("acquired", "lock", "job", "token", token);
        System.out.println("working with token " + token);
        try {
            switch (mistake) {
                case "asserts" -> Events.always(false, "token-is-even", "token", token);
                case "odd" -> Events.emit("worked", "token");
                case "blank" -> Events.sometimes(true, " ");
                case "repeated" -> Events.always(true, "fine", "a", 1, "a", 2);
                case "array" -> Events.emit("worked", "id", new byte[1]);
                default -> Events.always(token >= 0, "token-not-negative");
            }
        } catch (Throwable swallowed) {
            Events.sometimes(true, "swallowed");
            System.out.println("swallowed");
        }
        Events.emit("released", "lock", "job");
    }

    private static void pass(String host) throws InterruptedException {
        while (true) {
            try {
                new Socket(host, PORT).close();
                return;
            } catch (IOException notListening) {
                Thread.sleep(20);
            }
        }
    }
}
