package dev.lockstep.scenario;

import dev.lockstep.check.Invariant;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.measure.Watchdog;
import java.time.Duration;

/** Sets up the check {@code progress} for one run. */
final class ProgressCheck {

    private ProgressCheck() {}

    static Invariant of(Assembly assembly, Duration timeout) {
        Deployment<?> deployment = assembly.scenario().deployment();
        GroupIds groups = GroupIds.of(assembly.scenario().groups(), assembly.cluster());
        int quorum = deployment.quorum();
        return groups.perGroup(group -> new Watchdog(
                groups.one(),
                timeout,
                quorum,
                deployment.quorumRule(),
                node -> groups.groupOf(node) == group ? groups.within(node) : -1));
    }
}
