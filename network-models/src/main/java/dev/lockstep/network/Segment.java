package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Postponed;

/** A message in a stream that is in loss recovery. */
final class Segment {

    private static final long MISSING = -1;

    final Postponed message;

    /** The time of the latest transmission or, before the first one, the earliest possible send time. */
    long sentNanos;

    /** The number of times the message has been transmitted. */
    int transmissions;

    /** The stream-wide sequence number of its latest transmission, or 0 if it has never been sent. */
    long sequenceNumber;

    /** The reason why its latest transmission was dropped. */
    DropReason reason = DropReason.LOSS;

    private long arrivalNanos = MISSING;

    Segment(Postponed message, long sentNanos) {
        this.message = message;
        this.sentNanos = sentNanos;
    }

    void arriveAt(long atNanos) {
        arrivalNanos = atNanos;
    }

    boolean isMissing() {
        return arrivalNanos == MISSING;
    }

    /** Returns whether the message is ready by this time, and either has not been sent or was dropped by a partition. */
    boolean isCutOff(long byNanos) {
        return sentNanos <= byNanos && (transmissions == 0 || reason == DropReason.PARTITION);
    }

    long arrivalNanos() {
        return arrivalNanos;
    }
}
