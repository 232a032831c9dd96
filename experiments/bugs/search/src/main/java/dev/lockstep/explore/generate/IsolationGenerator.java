package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Generates faults that isolate one replica from the others, in one or both directions, at once or link by link. The
 * replica stays connected to its clients, some of which may reach no other replica.
 */
final class IsolationGenerator {

    private static final double HALF = 0.5;

    private final Cluster cluster;
    private final TimeoutScale scale;

    IsolationGenerator(Cluster cluster, TimeoutScale scale) {
        this.cluster = cluster;
        this.scale = scale;
    }

    /**
     * Returns the faults of one isolation.
     *
     * @param cut distinguishes isolations that are generated with the same {@code draw}
     */
    List<Fault> cut(KeyedDraw draw, int cut, Duration at, Duration lasts, NodeTarget replica) {
        List<Fault> faults = new ArrayList<>();
        if (draw.happens("one by one " + cut, 0.3)) {
            faults.addAll(earlyLinkFailures(draw, at, lasts, replica));
        }
        faults.add(
                switch ((int) draw.below("direction " + cut, 3)) {
                    case 0 -> new LinkFault.OneWay(at, lasts, List.of(), List.of(replica));
                    case 1 -> new LinkFault.OneWay(at, lasts, List.of(replica), List.of());
                    default -> new LinkFault.Isolate(replica, at, lasts);
                });
        if (draw.happens("clients " + cut, HALF)) {
            faults.addAll(confineHalfOfClients(draw, at, lasts, replica));
        }
        return faults;
    }

    /** Cuts some of a replica's outgoing links early, so that its last messages reach only part of the cluster. */
    private List<Fault> earlyLinkFailures(KeyedDraw draw, Duration at, Duration lasts, NodeTarget replica) {
        List<Fault> faults = new ArrayList<>();
        for (int other = 0; other < cluster.replicas(); other++) {
            Duration before = scale.sample(draw, "before " + other, 0.005, 0.2);
            if (draw.happens("early " + other, HALF) && before.compareTo(at) < 0) {
                List<NodeTarget> lost = List.of(NodeTarget.node(other));
                faults.add(new LinkFault.OneWay(at.minus(before), lasts, List.of(replica), lost));
            }
        }
        return faults;
    }

    /** Confines half of the clients to this replica, so that their requests reach no other. */
    private List<Fault> confineHalfOfClients(KeyedDraw draw, Duration at, Duration lasts, NodeTarget replica) {
        return confineClients((cluster.clients() + (int) draw.below("rounded", 2)) / 2, at, lasts, replica);
    }

    /** Returns a partition that separates a replica and the first {@code kept} clients from all other nodes. */
    private List<Fault> confineClients(int clientCount, Duration at, Duration lasts, NodeTarget replica) {
        int first = cluster.replicas();
        int clients = cluster.clients();
        if (clientCount == 0) {
            return List.of();
        }
        List<NodeTarget> isolatedSide = new ArrayList<>(nodes(first, first + clientCount));
        isolatedSide.add(replica);
        List<NodeTarget> others = new ArrayList<>(nodes(0, first));
        others.addAll(nodes(first + clientCount, first + clients));
        return List.of(new LinkFault.Partition(at, lasts, List.of(isolatedSide, others)));
    }

    /** Returns the nodes with ids from {@code from}, inclusive, to {@code to}, exclusive. */
    static List<NodeTarget> nodes(int from, int to) {
        return IntStream.range(from, to).mapToObj(NodeTarget::node).toList();
    }
}
