package dev.lockstep.measure.cluster;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import java.util.BitSet;
import java.util.List;

/** Counts the crashes and the downtime, of any cause, that the nodes with churn have while it lasts. */
@Internal
public final class ChurnMeasure implements Measure {
    public static final String CRASHES = "churnCrashes";
    public static final String DOWN_SHARE = "churnDownShare";
    public static final Metric CRASHES_METRIC = Metric.count(
                    CRASHES, "Crashes of the nodes with churn, of any cause, while it lasts.")
            .neutral()
            .absentWhen("the scenario has no churn");
    public static final Metric DOWN_SHARE_METRIC = Metric.fraction(
                    DOWN_SHARE, "Mean fraction of the nodes with churn that are down while it lasts.")
            .neutral()
            .absentWhen("no node had churn");

    private final BitSet nodes;
    private final BitSet down = new BitSet();
    private final long fromNanos;
    private final long untilNanos;
    private long countedUntilNanos;
    private double downNanos;
    private long crashes;

    public ChurnMeasure(BitSet nodes, long fromNanos, long untilNanos) {
        this.nodes = nodes;
        this.fromNanos = fromNanos;
        this.untilNanos = untilNanos;
        countedUntilNanos = fromNanos;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(NodeLifecycle.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || !nodes.get(node)) {
            return;
        }
        countUntil(timeNanos);
        if (event instanceof NodeLifecycle.Crashed && !down.get(node)) {
            down.set(node);
            crashes += timeNanos >= fromNanos && timeNanos <= untilNanos ? 1 : 0;
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        }
    }

    private void countUntil(long timeNanos) {
        long nanos = Math.min(timeNanos, untilNanos) - countedUntilNanos;
        if (nanos > 0) {
            downNanos += (double) nanos * down.cardinality();
            countedUntilNanos += nanos;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        countUntil(endNanos);
        report.put(CRASHES, crashes);
        if (!nodes.isEmpty() && countedUntilNanos > fromNanos) {
            report.put(DOWN_SHARE, downNanos / nodes.cardinality() / (countedUntilNanos - fromNanos));
        }
    }
}
