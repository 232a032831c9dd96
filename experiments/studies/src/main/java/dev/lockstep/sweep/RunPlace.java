package dev.lockstep.sweep;

import dev.lockstep.node.Internal;

/** Other machines that carry out runs of a sweep or an exploration. */
@Internal
public interface RunPlace extends AutoCloseable {

    /** How many runs can take place there at the same time. Asked again and again, as machines may come later. */
    int slots();

    /**
     * Executes an order there, again if a machine is lost, and waits for the reply. Called by as many
     * threads as there are slots.
     *
     * @param order the input of {@link RemoteRuns#carryOut}, or of its counterpart for explorations
     */
    String carryOut(String order);

    /** Gives up what is under way: whoever waits for it gets an exception. */
    void stop();

    @Override
    void close();
}
