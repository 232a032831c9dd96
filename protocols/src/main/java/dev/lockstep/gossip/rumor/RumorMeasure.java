package dev.lockstep.gossip.rumor;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Measures residue, traffic and delay (Demers et al., section 1.4), averaged over the rumors of the run. Delays are
 * counted in cycles since the rumor's injection, or in periods if cycles are not synchronous.
 */
final class RumorMeasure implements Measure {

    private final RumorOptions options;
    private final int members;
    private final SortedMap<Long, Spread> rumors = new TreeMap<>();
    private long copiesSent;
    private long rejectedContacts;
    private long deliveries;
    private long interested;
    private final int[] interests;

    RumorMeasure(RumorOptions options, Cluster cluster) {
        this.options = options;
        this.members = cluster.replicas();
        this.interests = new int[members];
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Crashed && node < members) {
            changeInterest(node, -interests[node]);
        } else if (event instanceof RumorEvent.Told sent) {
            copiesSent += sent.rumors();
        } else if (event instanceof RumorEvent.Delivered delivered) {
            deliveries++;
            changeInterest(node, 1);
            Spread spread = rumors.get(delivered.rumor());
            if (spread == null) {
                spread = new Spread(timeNanos, delivered.cycle());
                rumors.put(delivered.rumor(), spread);
            }
            spread.delivered(node, timeNanos, delivered.cycle());
        } else if (event instanceof RumorEvent.InterestLost) {
            changeInterest(node, -1);
        } else if (event instanceof RumorEvent.TurnedAway) {
            rejectedContacts++;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        int count = rumors.size();
        double residue = 0;
        double average = 0;
        double last = 0;
        double lastSeconds = 0;
        int reachedAll = 0;
        int travelled = 0;
        for (Spread spread : rumors.values()) {
            residue += (members - spread.deliveries) / (double) members;
            average += spread.averageCycles();
            last += spread.lastCycles();
            lastSeconds += (spread.lastNanos - spread.firstNanos) / NANOS_PER_SECOND;
            reachedAll += spread.deliveries >= members ? 1 : 0;
            travelled += spread.deliveries > 1 || members == 1 ? 1 : 0;
        }
        report.put("rumors", count);
        report.putRatio("residue", residue, count);
        report.putIf(count > 0, "deliveryRatio", 1 - residue / count);
        report.putRatio("reachedAll", reachedAll, count);
        report.putRatio("trafficPerNode", (double) copiesSent, (long) count * members);
        report.putRatio("redundancy", (double) Math.max(0, copiesSent - (deliveries - count)), copiesSent);
        // a rumor that never left its origin has no delay
        report.putRatio("tAveCycles", average, travelled);
        report.putRatio("tLastCycles", last, travelled);
        report.putRatio("tLastSeconds", lastSeconds, travelled);
        report.put("stillInterested", interested);
        report.put("turnedAway", rejectedContacts);
    }

    private void changeInterest(int node, int difference) {
        interests[node] += difference;
        interested += difference;
    }

    /** The dissemination statistics of one rumor. */
    private final class Spread {

        private final long firstNanos;
        private final long firstCycle;
        private final BitSet reached = new BitSet();
        private long lastNanos;
        private long lastCycle;
        private long deliveries;
        private double sumCycles;

        Spread(long firstNanos, long firstCycle) {
            this.firstNanos = firstNanos;
            this.firstCycle = firstCycle;
        }

        void delivered(int node, long timeNanos, long cycle) {
            if (reached.get(node)) {
                return; // the node forgot the rumor in a crash
            }
            reached.set(node);
            deliveries++;
            lastNanos = timeNanos;
            lastCycle = Math.max(lastCycle, cycle);
            sumCycles += options.isSynchronous() ? cycle - firstCycle : periods(timeNanos);
        }

        double averageCycles() {
            return sumCycles / deliveries;
        }

        double lastCycles() {
            return options.isSynchronous() ? lastCycle - firstCycle : periods(lastNanos);
        }

        private double periods(long timeNanos) {
            return (timeNanos - firstNanos) / (double) options.period().toNanos();
        }
    }
}
