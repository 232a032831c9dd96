package dev.lockstep.gossip.broadcast;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures the metrics of the Plumtree paper, averaged over the messages of the run: reliability (deliveries as a
 * fraction of the nodes that were up at the time of the broadcast), relative message redundancy (redundant copies per
 * necessary copy) and last delivery hop.
 */
final class BroadcastMeasure implements Measure {

    private final int replicas;
    private final SortedMap<Long, Spread> messages = new TreeMap<>();
    private final int[] neighbours;
    private final boolean[] isUp;
    private int up;
    private long redundant;
    private long grafts;

    private static final class Spread {

        private final long startNanos;
        private final int liveNodes;
        private final BitSet reached = new BitSet();
        private int delivered;
        private int lastHops;
        private long lastNanos;

        Spread(long startNanos, int liveNodes) {
            this.startNanos = startNanos;
            this.liveNodes = liveNodes;
            this.lastNanos = startNanos;
        }
    }

    BroadcastMeasure(Cluster cluster) {
        replicas = cluster.replicas();
        neighbours = new int[replicas];
        isUp = new boolean[replicas];
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof BroadcastEvent.Broadcast broadcast) {
            messages.putIfAbsent(broadcast.message(), new Spread(timeNanos, up));
        } else if (event instanceof BroadcastEvent.Delivered delivered) {
            Spread spread = messages.get(delivered.message());
            // a node that forgot a message in a crash may deliver it again
            if (spread != null && !spread.reached.get(node)) {
                spread.reached.set(node);
                spread.delivered++;
                spread.lastHops = Math.max(spread.lastHops, delivered.hops());
                spread.lastNanos = timeNanos;
            }
        } else if (event instanceof BroadcastEvent.Redundant) {
            redundant++;
        } else if (event instanceof BroadcastEvent.Grafted) {
            grafts++;
        } else if (event instanceof BroadcastEvent.NeighboursChanged changed) {
            neighbours[node] = changed.neighbours();
        } else if (event instanceof NodeLifecycle && node >= 0 && node < replicas) {
            observeLifecycle(node, event);
        }
    }

    private void observeLifecycle(int node, ProtocolEvent event) {
        boolean isNowUp =
                event instanceof NodeLifecycle.Started || (isUp[node] && !(event instanceof NodeLifecycle.Crashed));
        if (isNowUp != isUp[node]) {
            isUp[node] = isNowUp;
            up += isNowUp ? 1 : -1;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        double reliability = 0;
        double lastHops = 0;
        double lastSeconds = 0;
        long complete = 0;
        long needed = 0;
        long travelled = 0;
        for (Spread spread : messages.values()) {
            reliability += Math.min(1, spread.delivered / (double) spread.liveNodes);
            complete += spread.delivered >= spread.liveNodes ? 1 : 0;
            lastHops += spread.lastHops;
            lastSeconds += (spread.lastNanos - spread.startNanos) / NANOS_PER_SECOND;
            needed += spread.delivered - 1;
            travelled += spread.delivered > 1 || spread.liveNodes == 1 ? 1 : 0;
        }
        report.put("messagesBroadcast", messages.size());
        report.putRatio("deliveredToAll", (double) complete, messages.size());
        report.putRatio("reliability", reliability, messages.size());
        report.putRatio("relativeMessageRedundancy", (double) redundant, needed);
        // a message that never left its origin has no delay
        report.putRatio("lastDeliveryHops", lastHops, travelled);
        report.putRatio("lastDeliverySeconds", lastSeconds, travelled);
        report.put("grafts", grafts);
        long links = 0;
        long alone = 0;
        for (int node = 0; node < replicas; node++) {
            links += isUp[node] ? neighbours[node] : 0;
            alone += isUp[node] && neighbours[node] == 0 ? 1 : 0;
        }
        report.putRatio("neighboursMean", (double) links, up);
        report.put("nodesAlone", alone);
    }
}
