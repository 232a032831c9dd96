package dev.lockstep.measure.waits;

import org.jspecify.annotations.Nullable;

/** What the host knows about the queues of one group. Only the thread that runs the nodes may ask. */
public interface GroupLoad {

    /**
     * The work that waits in the queues of the group's running nodes.
     *
     * @param entries the messages and expired timers in their inboxes
     * @param workNanos the time that their CPUs, disks and links need for the work that they have accepted
     */
    record Queues(double entries, double workNanos) {

        public static final Queues EMPTY = new Queues(0, 0);
    }

    /** Samples the queues if a deadline may depend on them. Call this for each event. */
    void follow(long nowNanos);

    /** Returns whether {@link #follow} reads the running simulation, so that its caller cannot be deferred. */
    boolean isLive(TimeLimit limit);

    /** Returns whether a node was saturated for a quarter of the second that ends at this time, or a full queue dropped a message. */
    boolean wasSaturated(long untilNanos);

    /** Returns the queues at the latest sample. */
    Queues queues();

    /** Returns how overload may explain a missed deadline, as a clause, or null. */
    @Nullable
    String overload(Overdue wait);

    /** Returns why an overload during the run may have gone unseen, or null. */
    @Nullable
    String whyOverloadIsUnknown();

    /** Returns why a backlog may be draining unseen at this time, or null. */
    @Nullable
    String whyBacklogIsUnknown(long nowNanos);
}
