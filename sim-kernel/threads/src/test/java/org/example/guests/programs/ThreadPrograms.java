package org.example.guests.programs;

import java.util.List;

public final class ThreadPrograms {
    private ThreadPrograms() {}

    public static Object statesOfAThread() throws Exception {
        Thread thread = new Thread(() -> {});
        Thread.State before = thread.getState();
        thread.start();
        thread.join();
        return List.of(before, thread.getState());
    }
}
