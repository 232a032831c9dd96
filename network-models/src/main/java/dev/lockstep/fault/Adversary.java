package dev.lockstep.fault;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.Compromises;
import dev.lockstep.byzantine.RoundSchedule;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;

/**
 * The state on which the Byzantine faults of a run operate.
 *
 * @param behaviours the available behaviours
 * @param compromises the currently compromised nodes; the run's nodes must have been created through it
 */
public record Adversary(Behaviours behaviours, Compromises compromises) {

    /** Returns the adversary of a run, which holds the protocol's behaviours to its schema. */
    @Internal
    public static Adversary of(Behaviours behaviours, Cluster cluster, RoundSchedule schedule) {
        return new Adversary(behaviours, new Compromises(cluster, behaviours, schedule));
    }
}
