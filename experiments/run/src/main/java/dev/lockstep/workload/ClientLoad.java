package dev.lockstep.workload;

import dev.lockstep.host.Host;
import dev.lockstep.node.ProtocolEvent;

/** Decides when clients invoke operations. Clients are identified by their zero-based index, not their node id. */
interface ClientLoad {

    /** Schedules the first invocations of a client. */
    void start(Host host, int client);

    /** Handles an event at a client. */
    void observe(Host host, long timeNanos, int client, ProtocolEvent event);
}
