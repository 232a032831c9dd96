package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.PbftEvent;

/**
 * Checks that proactive recovery never discards the state of a replica that has always been correct (TOCS §5.3). Other replicas rely on its votes. A recovered replica may have forgotten its own votes, so every replica that was ever faulty counts against f.
 */
final class RecoveryKeepsState extends PbftInvariant {
    private final int f;
    private final FaultyReplicas faulty;

    RecoveryKeepsState(int f, FaultyReplicas faulty) {
        super("recovery-keeps-state", PbftEvent.MemoryRefuted.class);
        this.f = f;
        this.faulty = faulty;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.MemoryRefuted && !faulty.wasFaulty(node) && faulty.everFaulty() <= f) {
            throw violation("replica " + node + " discarded its state as corrupted, though it was never faulty")
                    .rule("correct-state-discarded")
                    .nodes(node);
        }
    }
}
