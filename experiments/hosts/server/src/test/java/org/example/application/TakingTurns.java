package org.example.application;

import dev.lockstep.application.Events;

/** One of two workers that trust their clocks to share a lock: each takes it in every other second. */
public final class TakingTurns {

    private TakingTurns() {}

    public static void main(String[] arguments) throws InterruptedException {
        while (true) {
            Thread.sleep(1_000 - System.currentTimeMillis() % 1_000);
            if (System.currentTimeMillis() / 1_000 % 2 == Integer.parseInt(arguments[0])) {
                Events.emit("acquired");
                Thread.sleep(500);
                Events.emit("released");
            }
        }
    }
}
