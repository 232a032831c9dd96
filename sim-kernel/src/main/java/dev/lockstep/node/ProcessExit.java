package dev.lockstep.node;

/** Thrown by a node whose process ends of its own accord, as by {@code System.exit}. The node crashes and its disk keeps all writes. */
@Internal
public final class ProcessExit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason is shown in the causal trace. */
    public ProcessExit(String reason) {
        super(reason, null, false, false);
    }
}
