package dev.lockstep.threads.guest;

import dev.lockstep.node.Message;
import dev.lockstep.threads.GuestServices;
import dev.lockstep.threads.ThreadedGuest;

/** An entry point that is part of Lockstep, and starts the user's code. */
public final class Launcher implements ThreadedGuest {
    private final Plan plan;

    /** An argument whose class is guest code too. */
    public record Plan(String className) {}

    Launcher(Plan plan) {
        this.plan = plan;
    }

    @Override
    public void start(GuestServices services) throws Exception {
        ((ThreadedGuest) Class.forName(plan.className()).getConstructor().newInstance()).start(services);
    }

    @Override
    public void receive(int from, Message message) {}
}
