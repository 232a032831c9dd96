package dev.lockstep.host;

/** The reason why a message, or one copy of it, was not delivered. */
public enum DropReason {
    /** Random packet loss. */
    LOSS,
    /** The two nodes were partitioned. */
    PARTITION,
    /** The queue of a NIC or of a link between regions, or the receiver's inbox, was full. */
    QUEUE_FULL,
    /** The receiver was down. */
    RECEIVER_DOWN
}
