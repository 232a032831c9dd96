package dev.lockstep.explore;

import com.google.common.collect.ImmutableSortedMap;
import java.util.List;
import java.util.SortedMap;

/**
 * The steps that replicas took in the fault-injection phase of a run.
 *
 * @param counts the number of steps of each type
 * @param branchPoints one sampled step per context
 */
public record Steps(SortedMap<StepType, Integer> counts, List<BranchPoint> branchPoints) {

    public static final Steps NONE = new Steps(ImmutableSortedMap.of(), List.of());
}
