package dev.lockstep.measure.waits;

import dev.lockstep.measure.cluster.Quorum;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.LivenessRule;
import dev.lockstep.protocol.PermanentFault;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The liveness guarantees that a protocol declares, for one group in one run.
 *
 * @param quorum if its size is unknown, every replica must be in the core
 * @param completesEveryOperation whether clients retry even operations that were lost before the core healed
 */
public record LivenessGuarantees(
        Quorum quorum,
        int survivedByzantine,
        boolean servesReads,
        boolean completesEveryOperation,
        Set<PermanentFault> tolerated,

        @Nullable LivenessRule rule) {

    /** Returns a copy without the rules, which are needed only for faults and administrative actions. */
    public LivenessGuarantees withoutRules() {
        return new LivenessGuarantees(
                quorum.withoutRule(), survivedByzantine, servesReads, completesEveryOperation, tolerated, null);
    }

    /** Returns a copy that guarantees no progress under any fault. */
    public LivenessGuarantees toleratingNothing() {
        Set<PermanentFault> none = EnumSet.noneOf(PermanentFault.class);
        return new LivenessGuarantees(quorum, 0, servesReads, completesEveryOperation, none, rule);
    }

    void follow(long timeNanos, int node, ProtocolEvent event) {
        if (rule != null) {
            rule.follow(timeNanos, node, event);
        }
        quorum.follow(node, event);
    }

    /** Returns why a core is currently not required to make progress, or null if it is. */
    @Nullable
    String obstacle(GroupHealth.HealthyCore core, boolean wasAdministered) {
        if (core.byzantine() > survivedByzantine) {
            return "more replicas are Byzantine than the protocol tolerates";
        } else if (core.replicas().isEmpty()) {
            return "faults affect every replica after checks.liveness.from";
        } else if (core.clients().isEmpty()) {
            return "no correct client is connected to the whole core";
        }
        for (int replica = 0; replica < core.faults().size(); replica++) {
            for (PermanentFault fault : core.faults().get(replica)) {
                if (!tolerated.contains(fault)) {
                    return "replica " + replica + " has a permanent fault of kind " + fault
                            + ", and with these options the protocol tolerates "
                            + (tolerated.isEmpty() ? "none" : "only " + tolerated);
                }
            }
        }
        if (rule != null) {
            String obstacle = rule.obstacle(core);
            return obstacle != null || quorum.rule() == null ? obstacle : whyNoQuorum(core.replicas());
        }
        return wasAdministered && core.replicas().cardinality() < quorum.replicas()
                ? "an administrative action may have changed the members, and the protocol has no liveness rule"
                : whyNoQuorum(core.replicas());
    }

    private @Nullable String whyNoQuorum(BitSet core) {
        Quorum required = quorum.orSize(quorum.replicas());
        if (required.existsIn(core)) {
            return null;
        }
        return core.cardinality() < required.size()
                ? "the core " + core + " is smaller than a quorum of " + required.size()
                : required.obstacle(core.cardinality());
    }
}
