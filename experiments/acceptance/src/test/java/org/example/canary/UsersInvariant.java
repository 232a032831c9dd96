package org.example.canary;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;

/** An invariant that always holds. It puts a class of the user's under test, which the canary's own package does not. */
public class UsersInvariant implements Invariant {

    @Override
    public String name() {
        return "users-invariant";
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {}

    @Override
    public Examined examined() {
        return Examined.of(1, "runs");
    }

    /** An invariant that never holds. */
    public static final class Violated extends UsersInvariant {

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            throw violation("an event was emitted");
        }
    }
}
