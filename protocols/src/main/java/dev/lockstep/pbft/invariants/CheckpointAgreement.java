package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;
import java.util.TreeMap;

/** Checks that no two correct replicas have different states at the same sequence number (OSDI'99 §4.3). */
final class CheckpointAgreement extends PbftInvariant {

    /** Far more checkpoints than can separate two replicas that still exchange messages about the same one. */
    private static final int MAX_CHECKPOINTS = 4096;

    private record Checkpoint(int replica, long digest) {}

    private final TreeMap<Long, Checkpoint> checkpoints = new TreeMap<>();

    CheckpointAgreement() {
        super("checkpoint-agreement", PbftEvent.CheckpointTaken.class, PbftEvent.CheckpointStable.class);
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.CheckpointTaken taken) {
            check(node, taken.sequence(), taken.digest());
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            check(node, stable.sequence(), stable.digest());
        }
    }

    /** Checks that a replica's state digest at a sequence number matches that of the other replicas. */
    void check(int node, long sequence, long digest) {
        Checkpoint known = checkpoints.putIfAbsent(sequence, new Checkpoint(node, digest));
        if (known != null && known.digest != digest) {
            throw violation("the state of replica " + node + " after batch " + sequence
                            + " differs from an earlier checkpoint of replica " + known.replica + " at that batch")
                    .rule("different-state")
                    .nodes(node, known.replica)
                    .index(sequence);
        }
        if (checkpoints.size() > MAX_CHECKPOINTS) {
            checkpoints.pollFirstEntry();
        }
    }
}
