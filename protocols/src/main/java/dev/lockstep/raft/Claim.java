package dev.lockstep.raft;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/** A belief on which a server acts, and which observers can compare with the logs. */
@Internal
public sealed interface Claim extends DiagnosticEvent {

    /** The leader of a term relies on a follower to have its log on disk up to an index. */
    record FollowerStores(long term, int follower, long index) implements Claim {}

    /** A new snapshot names this configuration as the one in effect at its last index. */
    record SnapshotConfiguration(long index, Configuration configuration) implements Claim {}
}
