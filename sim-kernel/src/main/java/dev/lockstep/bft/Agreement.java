package dev.lockstep.bft;

import dev.lockstep.bft.BftEvent.Committed;
import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.node.ProtocolEvent;
import java.util.List;
import java.util.TreeMap;

/** Replicas commit the same block at each height, and only requests that a client has signed. */
final class Agreement implements Invariant {

    private record First(int node, Committed committed) {}

    private final TreeMap<Long, First> byHeight = new TreeMap<>();
    private long compared;

    @Override
    public String name() {
        return "agreement";
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(Committed.class);
    }

    @Override
    public Examined examined() {
        return compared > 0
                ? Examined.of(compared, "compared commits")
                : Examined.nothing("no two correct replicas committed a block of the same height");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (!(event instanceof Committed committed)) {
            return;
        }
        long height = committed.height();
        if (!committed.forgedOperations().isEmpty()) {
            throw violation("node " + node + " committed " + describe(committed) + " at height " + height
                            + ", but no client signed operation "
                            + committed.forgedOperations().get(0) + " as it is there")
                    .rule("forged-request")
                    .nodes(node)
                    .index(height);
        }
        First first = byHeight.putIfAbsent(height, new First(node, committed));
        if (first == null) {
            return;
        }
        compared += first.node == node ? 0 : 1;
        if (!first.committed.block().equals(committed.block())) {
            throw violation("node " + node + " committed " + describe(committed) + " at height " + height
                            + ", where node " + first.node + " had committed " + describe(first.committed))
                    .rule("different-blocks")
                    .nodes(node, first.node)
                    .index(height);
        }
    }

    private static String describe(Committed committed) {
        return "block " + committed.block() + " (" + BftNarrator.operations(committed.operations()) + ")";
    }
}
