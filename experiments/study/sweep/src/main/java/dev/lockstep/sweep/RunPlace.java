package dev.lockstep.sweep;

import dev.lockstep.node.Internal;

/** A set of remote machines that execute the runs of a sweep or an exploration. */
@Internal
public interface RunPlace extends AutoCloseable {

    /**
     * Returns the number of runs that can execute concurrently. Callers poll this value, because machines may join
     * later.
     */
    int slots();

    /**
     * Executes a request remotely and waits for the response, retrying if a machine is lost. Up to one thread per slot
     * calls this method concurrently.
     *
     * @param request the input of {@link RemoteRuns#carryOut}, or of its counterpart for explorations
     */
    String carryOut(String request);

    /** Cancels the requests in progress. Threads that wait for them receive an exception. */
    void stop();

    @Override
    void close();
}
