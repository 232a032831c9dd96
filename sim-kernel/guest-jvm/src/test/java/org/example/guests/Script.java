package org.example.guests;

import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;

/** A guest that runs one method at boot and reports what it sees. */
abstract class Script implements ThreadedGuest {
    GuestServices services;

    /** What a script has said. */
    record Said(String text) implements ProtocolEvent {}

    abstract void run() throws Exception;

    @Override
    public void start(GuestServices services) throws Exception {
        this.services = services;
        run();
    }

    @Override
    public void receive(int from, Message message) throws Exception {}

    void say(Object value) {
        services.emit(new Said(String.valueOf(value)));
    }

    /** Starts a thread whose body may throw. */
    static Thread fork(String name, Body body) {
        Thread thread = new Thread(
                () -> {
                    try {
                        body.run();
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                name);
        thread.start();
        return thread;
    }

    interface Body {
        void run() throws Exception;
    }
}
