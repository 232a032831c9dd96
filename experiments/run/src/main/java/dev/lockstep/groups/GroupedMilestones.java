package dev.lockstep.groups;

import dev.lockstep.protocol.Milestones;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The milestones of all groups. A query goes to the group of its operation. */
final class GroupedMilestones extends GroupObservers<Milestones> implements Milestones {

    /** An array, so that a query needs no cast. */
    private final Milestones[] milestones;

    GroupedMilestones(GroupIds ids, List<Milestones> parts) {
        super(ids, parts);
        milestones = parts.toArray(new Milestones[0]);
    }

    @Override
    public List<String> phases() {
        return parts.get(0).phases();
    }

    @Override
    public boolean ends(long operationId, long[] endsNanos) {
        return milestones[ids.groupOfOperation(operationId)].ends(operationId, endsNanos);
    }

    @Override
    public @Nullable String wayOfRead(long operationId) {
        return milestones[ids.groupOfOperation(operationId)].wayOfRead(operationId);
    }
}
