package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.List;

/** A built-in protocol whose options can restrict where leadership settles. */
@Internal
public interface PreferredLeaders {
    /** Returns the replicas of one group among which chance decides the leader, as long as none of them fails. */
    List<Integer> preferredLeaders(Record options, Cluster cluster);
}
