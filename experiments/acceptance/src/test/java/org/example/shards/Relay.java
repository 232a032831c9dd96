package org.example.shards;

import dev.lockstep.application.Events;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Sends itself a message every second. The properties {@code throws}, {@code drops} and {@code repeats} are patterns for ids. */
public final class Relay {
    private Relay() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path last = Path.of("last");
        for (int id = Files.exists(last) ? Integer.parseInt(Files.readString(last)) + 1 : 0; ; id++) {
            Events.emit("sent", "id", id);
            if (has("throws", id)) {
                Files.writeString(last, Integer.toString(id));
                throw new IllegalStateException("poisoned message");
            }
            for (int left = has("drops", id) ? 0 : has("repeats", id) ? 2 : 1; left > 0; left--) {
                Events.emit("received", "id", id);
            }
            Thread.sleep(1_000);
        }
    }

    private static boolean has(String defect, int id) {
        return Integer.toString(id).matches(System.getProperty(defect, ""));
    }
}
