package dev.lockstep.catalog;

import dev.lockstep.gossip.rumor.RumorEvent;
import dev.lockstep.gossip.rumor.RumorOptions;
import dev.lockstep.gossip.rumor.RumorOptions.Removal;
import dev.lockstep.gossip.rumor.RumorOptions.Timing;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.List;

/** Observes a trial until the rumors have reached all nodes, or no node spreads them any more. */
final class RumorObserver implements Observer {

    private final boolean hasRemoval;
    private final long expectedDeliveries;
    private final boolean isSynchronous;
    private final long periodNanos;
    private final List<Long> deliveredByCycle = new ArrayList<>();
    private long delivered;
    private long lost;

    /**
     * Creates an observer for a trial without clients.
     *
     * @param members the number of nodes
     */
    RumorObserver(RumorOptions options, int members) {
        this.hasRemoval = options.removal() != Removal.NEVER;
        this.isSynchronous = options.timing() == Timing.SYNCHRONOUS;
        this.periodNanos = options.period().toNanos();
        this.expectedDeliveries = (long) members * options.seeding().rumors();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof RumorEvent.Delivered delivery) {
            delivered++;
            // a delivery happens after its cycle begins, so use the reported cycle; without synchronous cycles, count
            // elapsed periods
            count(isSynchronous ? delivery.cycle() : Math.ceilDiv(timeNanos, periodNanos));
        } else if (event instanceof RumorEvent.InterestLost) {
            lost++;
        }
    }

    /** Returns the mean number of informed nodes per rumor at the end of each cycle or period. */
    double[] informed(int rumors) {
        double[] informed = new double[deliveredByCycle.size()];
        long sum = 0;
        for (int cycle = 0; cycle < informed.length; cycle++) {
            sum += deliveredByCycle.get(cycle);
            informed[cycle] = sum / (double) rumors;
        }
        return informed;
    }

    private void count(long cycle) {
        while (deliveredByCycle.size() <= cycle) {
            deliveredByCycle.add(0L);
        }
        deliveredByCycle.set((int) cycle, deliveredByCycle.get((int) cycle) + 1);
    }

    /**
     * Returns whether the trial can stop. With removal, it continues until every node has lost interest, because
     * traffic grows until then.
     */
    boolean isDecided() {
        return hasRemoval ? delivered > 0 && delivered == lost : delivered >= expectedDeliveries;
    }
}
