package dev.lockstep.explore.rounds;

import dev.lockstep.explore.generate.TimeoutScale;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Roles;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The group on which the rounds of a run act.
 *
 * @param replicas the node ids of its replicas
 * @param clients the node ids of its clients
 * @param write the kind of its writes
 * @param timeout its longest timeout, which is the unit of all durations
 */
record Subject(
        Scenario scenario,
        GroupIds ids,
        int group,
        Roles roles,
        List<Integer> replicas,
        List<Integer> clients,
        OperationKind write,
        boolean servesReads,
        Duration timeout) {

    /** Chooses a group of a scenario, whose clients support these operations. */
    static Subject of(Scenario scenario, Roles roles, Set<OperationKind> supported, KeyedDraw draw) {
        GroupIds ids = GroupIds.of(scenario.groups(), scenario.cluster());
        int group = (int) draw.below("group", ids.groups());
        List<Integer> nodes = IntStream.range(0, ids.one().size())
                .mapToObj(node -> ids.inRun(group, node))
                .toList();
        return new Subject(
                scenario,
                ids,
                group,
                roles,
                nodes.subList(0, ids.one().replicas()),
                nodes.subList(ids.one().replicas(), nodes.size()),
                // the value of a key shows all its appends, but only its last put
                supported.contains(OperationKind.APPEND) ? OperationKind.APPEND : OperationKind.PUT,
                supported.contains(OperationKind.GET),
                TimeoutScale.of(scenario.deployment()).longest());
    }

    /** Returns the node id of the leader, or a negative number if there is none. */
    int leader() {
        return GroupIds.leaderOf(roles, group);
    }

    Duration timeouts(double count) {
        return Duration.ofNanos((long) (count * timeout.toNanos()));
    }

    /** Returns a log-uniformly distributed multiple of the timeout. */
    Duration timeouts(KeyedDraw draw, String purpose, double min, double max) {
        return new TimeoutScale(timeout, timeout).sample(draw, purpose, min, max);
    }
}
