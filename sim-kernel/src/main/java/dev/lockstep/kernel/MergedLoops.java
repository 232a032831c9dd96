package dev.lockstep.kernel;

import dev.lockstep.host.HostAction;
import dev.lockstep.host.Observer;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.host.SummaryLog;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the events of several node loops into their total order: by time, then by node loop, then by sequence. The
 * first node loop has no nodes. It holds the boots and the global actions, such as faults, which therefore precede
 * other events of the same instant.
 *
 * <p>The fingerprint combines those of the node loops, and checkpoints are taken only between windows. Neither depends
 * on how the events of a window were interleaved, so {@link RunAhead} produces the same values.
 */
final class MergedLoops implements EventLoop {
    /** Long enough to amortize loading a node loop's state into the cache. */
    private static final long LONGEST_WINDOW_NANOS = 1_000_000_000;

    private final List<NodeLoop> all;
    private final NodeLoop control;
    private final Partitioning partitioning;
    private final long windowNanos;
    private final Exchange exchange;
    private final Position position;
    private final Tournament earliest;

    /** The log of each node loop, valid while they run ahead. */
    private final @Nullable SummaryLog[] summaries;

    private final List<Checkpoint> checkpoints = new ArrayList<>();
    private long checkpointEvery;
    private long checkpointedEvents;
    private long windowEndNanos = -1;

    private NodeLoop current;

    /** Whether events may have been added to a node loop without updating {@link #earliest}. */
    private boolean isStale = true;

    private boolean areRunningAhead;

    MergedLoops(SimulationBuilder builder, Partitioning partitioning, SharedState shared) {
        shared.timerSlots.ensureNodes(partitioning.nodes());
        shared.drawSlots.ensureNodes(partitioning.nodes());
        all = IntStream.rangeClosed(0, partitioning.count())
                .mapToObj(index ->
                        new NodeLoop(builder, shared, partitioning.networks().get(), Long.MAX_VALUE, index == 0))
                .toList();
        control = all.get(0);
        current = control;
        this.partitioning = partitioning;
        windowNanos = Math.min(partitioning.lookaheadNanos(), LONGEST_WINDOW_NANOS);
        exchange = new Exchange(all.size(), this::indexOf);
        position = shared.position;
        earliest = new Tournament(all.size());
        checkpointEvery = builder.checkpointEvery;
        for (int index = 0; index < all.size(); index++) {
            all.get(index).sender.join(exchange, index);
        }
        summaries = new SummaryLog[all.size()];
        for (Observer observer : builder.observers) {
            if (observer instanceof PartitionedObserver partitioned && partitioned.isPartitioned()) {
                partitioned.attach(node -> areRunningAhead ? summaries[indexOf(node)] : null);
            }
        }
    }

    /** Sets the log of a node loop that is about to run ahead. */
    void summarizeTo(int index, SummaryLog log) {
        summaries[index] = log;
    }

    @Override
    public long nextNanos() {
        if (isStale) {
            if (control.nextNanos() == position.nowNanos) {
                // thousands of boots or faults at one instant need one rebuild, not one each
                return position.nowNanos;
            }
            rebuild();
        }
        return Math.min(earliest.key(), exchange.earliestNanos());
    }

    private void rebuild() {
        earliest.reset(index -> all.get(index).nextNanos());
        isStale = false;
    }

    @Override
    public void dispatchNext(long timeNanos) {
        if (enterWindowOf(timeNanos)) {
            IntStream.range(0, all.size()).forEach(this::receive);
            rebuild();
        }
        int index = isStale ? 0 : earliest.winner();
        NodeLoop nodeLoop = all.get(index);
        current = nodeLoop;
        nodeLoop.dispatchNext(timeNanos);
        earliest.update(index, nodeLoop.nextNanos());
        isStale |= index == 0;
    }

    /**
     * Advances to the window of the next event, whose time is {@code timeNanos}. Returns whether node loops must
     * {@link #receive} messages before they dispatch events.
     */
    boolean enterWindowOf(long timeNanos) {
        if (timeNanos <= windowEndNanos) {
            return false;
        }
        if (position.events - checkpointedEvents >= checkpointEvery) {
            checkpoint();
        }
        windowEndNanos = windowEnd(timeNanos);
        return exchange.nextWindow(windowEndNanos);
    }

    /** Enqueues the messages that were sent to a node loop in the previous window. */
    void receive(int index) {
        exchange.receive(index, all.get(index).sender);
    }

    /** Rounds a time up to a multiple of the window length. */
    long windowEnd(long timeNanos) {
        return timeNanos + Math.min(Long.MAX_VALUE - timeNanos, Math.floorMod(-timeNanos, windowNanos));
    }

    private void checkpoint() {
        checkpointedEvents = position.events;
        checkpoints.add(new Checkpoint(position.events, windowEndNanos, fingerprint()));
        if (checkpoints.size() == Fingerprint.MAX_CHECKPOINTS) {
            checkpointEvery = 2 * position.events / checkpoints.size();
            for (int index = checkpoints.size() - 2; index >= 0; index -= 2) {
                checkpoints.remove(index);
            }
        }
    }

    /**
     * Sets whether the node loops are running independently. While they are, any access across node loops aborts the
     * run.
     */
    void setRunningAhead(boolean isAhead) {
        areRunningAhead = isAhead;
        isStale = true;
    }

    private void requireSequential(String reason) {
        if (areRunningAhead) {
            throw control.observers.firstFailure().recordAndThrow(new RunAhead.NeedsOrder(reason));
        }
        isStale = true;
    }

    @Override
    public List<NodeLoop> all() {
        return all;
    }

    @Override
    public NodeLoop of(int node) {
        return all.get(indexOf(node));
    }

    private int indexOf(int node) {
        return node < partitioning.nodes() ? 1 + partitioning.partitionOf().applyAsInt(node) : 1;
    }

    @Override
    public NodeLoop enter(int node) {
        requireSequential("an observer acted on a node");
        if (!current.callback.isRunning()) {
            current = of(node);
        }
        return of(node);
    }

    @Override
    public NodeLoop current() {
        return current;
    }

    @Override
    public void scheduleGlobal(long atNanos, HostAction action) {
        requireSequential("an observer scheduled an action");
        control.scheduleGlobal(atNanos, action);
    }

    @Override
    public void publish(int node, ProtocolEvent event) {
        requireSequential("an observer published an event");
        control.publish(node, event);
    }

    @Override
    public long fingerprint() {
        long combined = 0;
        for (NodeLoop nodeLoop : all) {
            combined = Mix.mix(combined, nodeLoop.fingerprint());
        }
        return combined;
    }

    @Override
    public List<Checkpoint> checkpoints() {
        return List.copyOf(checkpoints);
    }
}
