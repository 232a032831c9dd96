package dev.lockstep.server.real;

import java.io.Closeable;
import java.io.IOException;

/** Helpers for the threads that serve pipes and sockets. */
final class Background {
    private Background() {}

    /** Work that ends when its stream is closed or its thread is interrupted. */
    interface Task {
        void run() throws IOException, InterruptedException;
    }

    static Thread start(String name, Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException ended) {
                        // the normal end of a task
                    }
                },
                "lockstep-" + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    static void close(Closeable stream) {
        try {
            stream.close();
        } catch (IOException broken) {
            // the other end has gone first
        }
    }
}
