package dev.lockstep.control;

import dev.lockstep.protocol.AdministrativeAction;

/**
 * The changes that a {@link Controller} can make. A change that is invalid or impossible for the scenario fails the
 * run, with a message that names the cause.
 */
public interface Controls {

    /**
     * Changes an option on all replicas without a restart. Replicas that restart later keep the new value.
     *
     * @param path one of {@link Window#liveOptions}, such as {@code replication.maxBatchEntries}
     * @param value the value in scenario syntax, such as {@code 64} or {@code 2ms}
     */
    void setOption(String path, String value);

    /**
     * Requests that a replica become the leader of its group. Like any administrative action, the request takes time
     * and may be rejected.
     */
    void transferLeadership(int replica);

    /** Submits one of the protocol's administrative actions to a group. Ids in the action are relative to the group. */
    void administer(int group, AdministrativeAction action);

    /**
     * Multiplies the rate of an open-loop workload from now on.
     *
     * @param factor a positive factor, relative to the scenario's rate
     */
    void setLoadFactor(double factor);

    /** Adds a one-line reason to the decision, for the timeline. */
    void note(String reason);
}
