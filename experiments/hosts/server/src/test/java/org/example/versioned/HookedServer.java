package org.example.versioned;

import java.io.File;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** Node 0 has two shutdown hooks that depend on each other. Node 1 logs what they send. */
public final class HookedServer {
    private HookedServer() {}

    private interface Body {
        void run() throws Exception;
    }

    public static void main(String[] args) throws Exception {
        if (args[0].equals("1")) {
            listen();
        } else if (args[1].equals("lockFile")) {
            File lock = new File("run/lock");
            System.out.println(lock.getParentFile().mkdir() && lock.createNewFile() ? "locked" : "stale lock");
            lock.getParentFile().deleteOnExit();
            lock.deleteOnExit();
            Thread.currentThread().join();
        } else if (Files.exists(Path.of("clean"))) {
            System.out.println("clean");
            Thread.currentThread().join();
        } else {
            run(args[1]);
        }
    }

    private static void listen() throws Exception {
        try (ServerSocket listener = new ServerSocket(7000)) {
            while (true) {
                System.out.println(
                        "received " + listener.accept().getInputStream().read());
            }
        }
    }

    private static void run(String mode) throws Exception {
        Thread main = Thread.currentThread();
        CountDownLatch stopped = new CountDownLatch(1);
        hook(() -> {
            stopped.await();
            if (mode.startsWith("main")) {
                main.join();
            }
            Thread.sleep(100);
            Files.createFile(Path.of("clean"));
        });
        hook(() -> {
            try (Socket peer = new Socket("node-1", 7000)) {
                peer.getOutputStream().write(7);
            }
            stopped.countDown();
            if (mode.equals("lateHook")) {
                hook(() -> {});
            }
        });
        Runtime.getRuntime().removeShutdownHook(hook(() -> System.out.println("removed")));
        Thread.sleep(100);
        switch (mode) {
            case "exit" -> System.exit(3);
            case "halt" -> Runtime.getRuntime().halt(3);
            default -> stopped.await();
        }
        if (mode.equals("mainThrows")) {
            throw new IllegalStateException("closed");
        } else if (mode.equals("mainAsserts")) {
            throw new AssertionError("unflushed entries");
        } else if (!mode.equals("mainReturns")) {
            System.exit(0);
        }
    }

    private static Thread hook(Body body) {
        Thread hook = new Thread(() -> {
            try {
                body.run();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        Runtime.getRuntime().addShutdownHook(hook);
        return hook;
    }
}
