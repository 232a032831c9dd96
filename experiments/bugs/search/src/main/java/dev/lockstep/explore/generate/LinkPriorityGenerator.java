package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates a priority schedule in the style of PCT (Burckhardt et al., "A randomized scheduler with probabilistic
 * guarantees of finding bugs", 2010). Each link has a priority, and at a few change points one link drops below all
 * others. A lower priority means a longer delay, so the schedule is an ordinary fault plan of slow links.
 */
final class LinkPriorityGenerator {

    private static final int MAX_CHANGE_POINTS = 6;

    /** Each link needs its own fault, so in larger clusters only the links among this many replicas get a priority. */
    private static final int MAX_REPLICAS = 32;

    private final KeyedDraw draw;
    private final Cluster cluster;
    private final TimeoutScale scale;

    LinkPriorityGenerator(KeyedDraw draw, Cluster cluster, TimeoutScale scale) {
        this.draw = draw;
        this.cluster = cluster;
        this.scale = scale;
    }

    /** Returns a schedule for an interval. */
    FaultPlan between(Duration from, Duration until) {
        List<Link> links = links();
        Duration spread = scale.sample(draw, "spread", 0.1, 1);
        Duration lasts = until.minus(from);
        List<Fault> slow = new ArrayList<>();
        for (int rank = 1; rank < links.size(); rank++) {
            slow.add(links.get(rank)
                    .slowed(from, lasts, spread.multipliedBy(rank).dividedBy(links.size())));
        }
        int changes = links.isEmpty() ? 0 : 1 + (int) draw.below("changes", MAX_CHANGE_POINTS);
        for (int i = 0; i < changes; i++) {
            Duration after = Duration.ofMillis(draw.below("change " + i, Math.max(1, lasts.toMillis())));
            Link link = draw.oneOf("falls " + i, links);
            slow.add(link.slowed(from.plus(after), lasts.minus(after), spread.multipliedBy(i + 2L)));
        }
        slow.sort(Comparator.comparing(Fault::at));
        return new FaultPlan(slow);
    }

    /** Returns the links between replicas, highest priority first. */
    private List<Link> links() {
        List<Link> links = new ArrayList<>();
        int replicas = Math.min(MAX_REPLICAS, cluster.replicas());
        for (int from = 0; from < replicas; from++) {
            for (int to = 0; to < replicas; to++) {
                if (from != to) {
                    links.add(new Link(from, to));
                }
            }
        }
        links.sort(Comparator.comparingLong(link -> draw.bits("priority " + link)));
        return links;
    }

    /** Its {@code toString()} is part of a random key, so renaming it or its components changes generated scenarios. */
    private record Link(int from, int to) {

        Fault slowed(Duration at, Duration lasts, Duration delay) {
            return new LinkFault.Degrade(
                    at,
                    lasts,
                    List.of(NodeTarget.node(from)),
                    List.of(NodeTarget.node(to)),
                    DurationDistribution.constant(delay),
                    0,
                    0,
                    0,
                    0);
        }
    }
}
