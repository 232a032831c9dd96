package dev.lockstep.explore.rounds;

import dev.lockstep.explore.RoundsPlan;
import dev.lockstep.explore.generate.TimeoutScale;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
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
        List<Integer> replicas,
        List<Integer> clients,
        OperationKind write,
        boolean servesReads,
        boolean hasThreads,
        Duration timeout) {

    /** Chooses a group of a scenario. */
    static Subject of(Scenario scenario, RoundsPlan plan, KeyedDraw draw) {
        Set<OperationKind> supported = plan.operations();
        GroupIds ids = GroupIds.of(scenario.groups(), scenario.cluster());
        int group = (int) draw.below("group", ids.groups());
        List<Integer> nodes = IntStream.range(0, ids.one().size())
                .mapToObj(node -> ids.inRun(group, node))
                .toList();
        return new Subject(
                scenario,
                ids,
                group,
                nodes.subList(0, ids.one().replicas()),
                nodes.subList(ids.one().replicas(), nodes.size()),
                // the value of a key shows all its appends, but only its last put
                supported.contains(OperationKind.APPEND) ? OperationKind.APPEND : OperationKind.PUT,
                supported.contains(OperationKind.GET),
                plan.hasThreads(),
                TimeoutScale.of(scenario.deployment()).longest());
    }

    Duration timeouts(double count) {
        return Duration.ofNanos((long) (count * timeout.toNanos()));
    }

    /** Returns a log-uniformly distributed multiple of the timeout. */
    Duration timeouts(KeyedDraw draw, String purpose, double min, double max) {
        return new TimeoutScale(timeout, timeout).sample(draw, purpose, min, max);
    }
}
