package dev.lockstep.threads;

import dev.lockstep.node.Node;
import java.time.Duration;

/** Skeleton. */
public final class GuestProgram {
    private GuestProgram() {}

    /** A program whose entry point is constructed with these arguments (records such as the options, and the Cluster). */
    public static GuestProgram of(Class<? extends ThreadedGuest> main, Object... arguments) {
        return new GuestProgram();
    }

    /** Lets a thread give way before one in this many lock acquisitions; 0, the default, switches that off. */
    public GuestProgram withPreemption(int oneIn) {
        return this;
    }

    /** Sets a system property of the node. */
    public GuestProgram withProperty(String name, String value) {
        return this;
    }

    /** How long a thread may spin without waiting. */
    public GuestProgram withSpinLimit(Duration limit) {
        return this;
    }

    /** A new incarnation of a node that runs this program. */
    public Node node() {
        throw new UnsupportedOperationException();
    }
}
