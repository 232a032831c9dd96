package org.example.versioned;

import dev.lockstep.server.ClientConfig;
import dev.lockstep.server.ServerClient;
import java.io.IOException;
import java.util.concurrent.FutureTask;
import java.util.zip.CRC32;

/** Logs how it was started, and then does what the variable {@code MODE} says. It serves nothing. */
public final class LaunchedServer {
    private LaunchedServer() {}

    @SuppressWarnings("CatchAndPrintStackTrace") // as servers do
    public static void main(String[] arguments) throws Exception {
        System.out.println(System.getenv("NAME") + " " + System.getProperty("zone") + " "
                + Runtime.getRuntime().availableProcessors());
        switch (String.valueOf(System.getenv("MODE"))) {
            case "reflects" -> reflect();
            case "probes" -> {
                try {
                    reflect();
                } catch (RuntimeException e) {
                    e.printStackTrace();
                }
                throw new IllegalStateException("a bug");
            }
            case "swallows" -> {
                FutureTask<Boolean> start = new FutureTask<>(() -> {
                    reflect();
                    return true;
                });
                start.run();
            }
            case "spins" -> {
                long end = System.nanoTime() + 20_000_000;
                while (System.nanoTime() < end) {
                    // no hint that it waits
                }
            }
            default -> {}
        }
        Thread.sleep(Long.MAX_VALUE);
    }

    private static void reflect() throws NoSuchFieldException {
        CRC32.class.getDeclaredField("crc").setAccessible(true);
    }

    /** Fails every operation, with a message that differs each time. */
    public static final class Client implements ServerClient {
        private boolean reflects;

        @Override
        public void connect(ClientConfig config) {
            reflects = config.settings().containsKey("reflects");
        }

        @Override
        public String get(String key) throws Exception {
            if (reflects) {
                reflect();
            }
            throw new IOException("status 404\nat " + System.nanoTime(), new IllegalStateException("x".repeat(500)));
        }

        @Override
        public void put(String key, String value) throws Exception {
            var unused = get(key);
        }
    }
}
