package dev.lockstep.bft;

import dev.lockstep.bft.BftEvent.Committed;
import dev.lockstep.bft.BftEvent.EnteredRound;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Roles;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the highest round and block of the correct replicas, for the role {@code leader} and for the metrics. */
final class ChainProgress implements Roles, Measure {

    static final List<Metric> METRICS = List.of(
            Metric.count("blocks", "Blocks that correct replicas committed.").neutral(),
            Metric.count("requestsPerBlock", "Mean number of requests in a committed block.")
                    .neutral()
                    .acrossGroups(Metric.Aggregation.MEAN),
            Metric.count("roundsPerBlock", "Rounds that correct replicas entered, per committed block.")
                    .lowerIsBetter()
                    .acrossGroups(Metric.Aggregation.MEAN));

    private static final String LEADER = "leader";

    private final BitSet byzantine = new BitSet();
    private final BitSet down = new BitSet();
    private @Nullable EnteredRound highest;
    private long committedHeight = Long.MIN_VALUE;
    private long rounds;
    private long roundsUntilLastBlock;
    private long blocks;
    private long requests;

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(BftEvent.class, NodeLifecycle.class);
    }

    @Override
    public boolean isDeferrable() {
        return true;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
        } else if (event instanceof NodeLifecycle.Crashed) {
            down.set(node);
        } else if (event instanceof NodeLifecycle.Started) {
            down.clear(node);
        } else if (event instanceof BftEvent progress && !byzantine.get(node)) {
            advance(progress);
        }
    }

    private void advance(BftEvent event) {
        if (event instanceof EnteredRound entered && isAboveHighest(entered)) {
            highest = entered;
            rounds++;
        } else if (event instanceof Committed committed && committed.height() > committedHeight) {
            committedHeight = committed.height();
            roundsUntilLastBlock = rounds;
            blocks++;
            requests += committed.operations().size();
        }
    }

    private boolean isAboveHighest(EnteredRound entered) {
        return highest == null
                || entered.height() > highest.height()
                || (entered.height() == highest.height() && entered.round() > highest.round());
    }

    @Override
    public List<String> names() {
        return List.of(LEADER);
    }

    @Override
    public int nodeIn(String role) {
        if (!role.equals(LEADER)) {
            throw new IllegalArgumentException("role=" + role + " is unknown (known: " + LEADER + ")");
        }
        return highest == null || highest.leader() < 0 || down.get(highest.leader()) ? -1 : highest.leader();
    }

    @Override
    public void report(long endNanos, Report report) {
        report.put("blocks", blocks);
        report.putRatio("requestsPerBlock", requests, blocks);
        if (rounds > 0) {
            report.putRatio("roundsPerBlock", roundsUntilLastBlock, blocks);
        }
    }
}
