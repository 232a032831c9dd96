package dev.lockstep.workload;

import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Assigns keys to groups, and decides which workloads load the groups unevenly. */
@Internal
public final class KeyOwnership {

    private static final int MAX_DIGITS = 9;

    private KeyOwnership() {}

    /** Returns the group of a key: {@code N mod groups} for {@code kN}, and otherwise that of its hash code. */
    public static int groupOf(String key, int groups) {
        return Math.floorMod(isNumbered(key) ? Integer.parseInt(key, 1, key.length(), 10) : key.hashCode(), groups);
    }

    private static boolean isNumbered(String key) {
        boolean isNumbered = key.length() > 1 && key.length() <= 1 + MAX_DIGITS && key.charAt(0) == 'k';
        for (int i = 1; isNumbered && i < key.length(); i++) {
            isNumbered = key.charAt(i) >= '0' && key.charAt(i) <= '9';
        }
        return isNumbered;
    }

    /** Returns whether the clients of each group cannot generate its operations without regard to the other groups. */
    public static boolean isUneven(Workload workload, int groups) {
        return phases(workload).anyMatch(Trace.class::isInstance)
                || mixes(workload)
                        .anyMatch(mix -> mix.keys().choice() != KeyChoice.UNIFORM
                                || mix.keys().count() < groups
                                || mix.writes().insert() > 0);
    }

    /** Returns a warning if the workload has too few keys to reach every group. */
    public static Optional<String> idleGroupsNote(Workload workload, int groups) {
        if (phases(workload).anyMatch(Trace.class::isInstance)
                || mixes(workload).anyMatch(mix -> mix.writes().insert() > 0)) {
            return Optional.empty();
        }
        return mixes(workload)
                .map(mix -> mix.keys().count())
                .max(Integer::compare)
                .filter(keys -> keys < groups)
                .map(keys -> "keys.count=" + keys + " is less than groups=" + groups + ", so the workload leaves "
                        + (groups - keys) + " of them idle");
    }

    private static Stream<Workload> phases(Workload workload) {
        Workload load = Renewals.mainLoad(workload);
        return (load instanceof Phases several ? several.phases() : List.of(load)).stream();
    }

    /** Returns the operations of each open or closed loop. */
    public static Stream<OperationMix> mixes(Workload workload) {
        return phases(workload).flatMap(phase -> {
            if (phase instanceof OpenLoop open) {
                return Stream.of(open.operations());
            }
            return phase instanceof ClosedLoop closed ? Stream.of(closed.operations()) : Stream.empty();
        });
    }

    /** Checks the parts of a workload that name their clients, and so are not routed by key. */
    public static void requireScriptsWithinGroups(Workload workload, int groups) {
        phases(workload).filter(Script.class::isInstance).forEach(script -> script.requireGroups(groups));
    }
}
