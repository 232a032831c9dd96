package dev.lockstep.pbft.invariants;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftEvent.Chosen;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that, in a view with a correct primary, backups accept only batches that the primary proposed or chose in its
 * new-view message (OSDI'99 §4.2).
 */
final class OrderedByPrimary extends PbftInvariant {

    private static final int MAX_VIEWS = 256;

    private final RecentBatches batches;
    private final int replicas;
    private final FaultyReplicas faulty;
    /** The digest that the primary assigned, by view and sequence number. */
    private final TreeMap<Long, RecentSequences<Long>> ordered = new TreeMap<>();
    /**
     * The views whose primary crashed before it reported entering them. It may have persisted the new-view message and
     * may send it after restarting, so this check does not know the chosen batches.
     */
    private final Set<Long> unobservedViews = new TreeSet<>();

    OrderedByPrimary(int replicas, FaultyReplicas faulty, RecentBatches batches) {
        super("ordered-by-primary", PbftEvent.ViewEntered.class, PbftEvent.Accepted.class, PbftEvent.Recovered.class);
        this.batches = batches;
        this.replicas = replicas;
        this.faulty = faulty;
    }

    @Override
    void check(int node, PbftEvent event) {
        if (event instanceof PbftEvent.Recovered recovered) {
            long view = recovered.view();
            if (view > 0 && primary(view) == node && !ordered.containsKey(view)) {
                unobservedViews.add(view);
            }
        } else if (event instanceof PbftEvent.ViewEntered entered && primary(entered.view()) == node) {
            unobservedViews.remove(entered.view());
            for (Chosen chosen : entered.chosen()) {
                recordAssignment(entered.view(), chosen.sequence(), chosen.digest());
            }
        } else if (event instanceof PbftEvent.Accepted accepted) {
            long digest = accepted.batch().digest();
            if (primary(accepted.view()) == node) {
                recordAssignment(accepted.view(), accepted.sequence(), digest);
            } else if (!faulty.wasFaulty(primary(accepted.view()))) {
                require(node, accepted, digest);
            }
        }
    }

    private void require(int node, PbftEvent.Accepted accepted, long digest) {
        RecentSequences<Long> known = ordered.get(accepted.view());
        if (known != null
                && !unobservedViews.contains(accepted.view())
                && known.covers(accepted.sequence())
                && !Objects.equals(known.get(accepted.sequence()), digest)) {
            Long assigned = known.get(accepted.sequence());
            InvariantViolation violation = violation("replica " + node + " accepted a batch with sequence number "
                            + accepted.sequence()
                            + " in view " + accepted.view() + " that the primary, replica " + primary(accepted.view())
                            + ", did not order")
                    .rule("not-ordered")
                    .nodes(node, primary(accepted.view()))
                    .index(accepted.sequence())
                    .term(accepted.view());
            throw assigned == null
                    ? batches.withBatch(violation, accepted.sequence(), digest)
                    : batches.withConflict(violation, accepted.sequence(), digest, assigned);
        }
    }

    private void recordAssignment(long view, long sequence, long digest) {
        ordered.computeIfAbsent(view, unseen -> new RecentSequences<>()).put(sequence, digest);
        if (ordered.size() > MAX_VIEWS) {
            ordered.pollFirstEntry();
        }
        // earlier views are retained for as many sequence numbers as the current one
        Map.Entry<Long, RecentSequences<Long>> oldest = ordered.firstEntry();
        if (oldest.getKey() < view && oldest.getValue().isOutdatedBy(sequence) && !faulty.wasFaulty(primary(view))) {
            ordered.pollFirstEntry();
        }
    }

    private int primary(long view) {
        return RequiredPrimary.of(view, replicas);
    }
}
