package dev.lockstep.explore.generate;

import com.google.common.collect.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates rounds in each of which a different minority is down. Each new quorum depends on a replica that must first
 * catch up, and the next round often interrupts it. Independent crashes rarely leave a bare quorum for long enough.
 */
final class RotatingQuorumGenerator {

    private static final double ALL_UP = 0.15;
    /** The probability that a replica of the quorum restarts at the beginning of a round. */
    private static final double RESTART = 0.25;

    private static final int MAX_ROUNDS = 40;

    private RotatingQuorumGenerator() {}

    /** Returns the crashes of the rounds from {@code begin} until the healing. */
    static List<Fault> from(long seed, FaultCatalog catalog, FaultTiming times, Duration begin) {
        Deployment<?> deployment = catalog.deployment();
        int replicas = deployment.cluster().replicas();
        List<Fault> faults = new ArrayList<>();
        Duration at = begin;
        for (int round = 0; round < MAX_ROUNDS && at.compareTo(times.healAt()) < 0; round++) {
            KeyedDraw draw = new KeyedDraw(seed, "explore", "rotation", round);
            Duration lasts = times.capped(at, times.scale().sample(draw, "lasts", 1, 1.5));
            int first = (int) draw.below("first", replicas);
            List<Integer> order = IntStream.range(first, first + replicas)
                    .mapToObj(replica -> replica % replicas)
                    .toList();
            int down =
                    draw.happens("all up", ALL_UP) ? 0 : deployment.newQuorum().survivedFailures(order);
            for (int i = 0; i < replicas; i++) {
                if (i < down || draw.happens("restart " + i, RESTART)) {
                    Duration restartAfter = i < down ? lasts : Comparators.min(lasts, times.brief(draw, "down " + i));
                    NodeTarget node = NodeTarget.node(order.get(i));
                    faults.add(catalog.crashOrKill(draw, node.toString(), node, at, restartAfter));
                }
            }
            at = at.plus(lasts).plusNanos(1_000);
        }
        return faults;
    }
}
