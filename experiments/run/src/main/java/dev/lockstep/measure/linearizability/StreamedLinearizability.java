package dev.lockstep.measure.linearizability;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.Undecided;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.host.SummaryLog;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.OperationLookup;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Operation;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Performs the {@code linearizability} check and measures stale reads without storing the history. While the
 * {@link LinearizabilityProof} holds, it decides both. Otherwise {@link LinearizableClients} and {@link StaleReads}
 * take over, and obtain the events they missed by replaying the run. The original run and its other observers are
 * unaffected.
 *
 * <p>Once a caller can modify the run, it can no longer be replayed. Events are then buffered, and the full checker
 * starts when the buffer fills. The result never depends on whether or when the full checker started.
 *
 * <p>Groups have disjoint keys, so each has its own proof, which runs in its partition. The full checker is shared.
 *
 * <p>The proof uses the order in which Raft or PBFT executed the writes, so a mismatch proves nothing. For plug-ins, the
 * full checker runs from the start.
 */
@Internal
public final class StreamedLinearizability implements Invariant, PartitionedObserver {

    private static final int BUFFERED_EVENTS = 1 << 16;

    private final GroupIds groups;
    private final Cluster cluster;
    private final LinearizabilityProof[] proofs;
    private final Observer writeOrder;
    private final LinearizableClients full;
    private final StaleReads staleReads;
    private final Repetition repetition;

    /** The initial events of each group, which were not stored. */
    private final Prefix[] missed;

    /** The events that follow the missed prefix. */
    private final List<Event> buffer = new ArrayList<>();

    private final SummaryLog.Reader forwarded = (timeNanos, fields) ->
            store(timeNanos, (int) fields.nextLong(), (ProtocolEvent) Objects.requireNonNull(fields.nextObject()));

    private SummaryLog.Source logs = SummaryLog.Source.NONE;

    /** Whether all proofs hold. */
    private volatile boolean isProven = true;

    private volatile boolean isRepeatable = true;

    /**
     * Whether the missed prefix has ended. This never changes while partitions run ahead, so the prefix ends at the same
     * time in all groups.
     */
    private boolean isStoring;

    private boolean hasMissedEvents;
    private boolean hasCaughtUp;
    private boolean hasDiverged;
    private boolean isFinished;

    /** Replays a run from its start. */
    @FunctionalInterface
    public interface Repetition {

        /**
         * Passes the run's events to an observer until it has enough or the run ends.
         *
         * @param poll called periodically; may throw to abort the replay
         */
        void run(Observer observer, BooleanSupplier hasEnough, Runnable poll);
    }

    private record Event(long timeNanos, int node, ProtocolEvent content) {}

    /** A fingerprint of an event sequence: the event count and a hash of its operation history. */
    private static final class Prefix {
        long events;
        long hash;

        void add(long timeNanos, int node, ProtocolEvent event) {
            events++;
            if (event instanceof ClientEvent.Invoked invoked) {
                hash = Mix.mix(hash + timeNanos + node, invoked.operationId());
            } else if (event instanceof ClientEvent.Succeeded succeeded) {
                hash = Mix.mix(
                        hash + timeNanos + succeeded.operationId(),
                        succeeded.outcome().contentHash());
            }
        }
    }

    /**
     * Creates the check for one run.
     *
     * @param groups divides the nodes into groups that have no key in common
     * @param writeOrder creates the observer that reports each group's executed writes to the consumer for that group
     * @param order the execution order for the full checker, or null
     */
    public StreamedLinearizability(
            GroupIds groups,
            Function<IntFunction<Consumer<Operation>>, Observer> writeOrder,
            @Nullable ExecutionOrder order,
            Repetition repetition) {
        this.groups = groups;
        this.cluster = groups.all();
        this.proofs = new LinearizabilityProof[groups.groups()];
        Arrays.setAll(proofs, group -> new LinearizabilityProof(cluster.initialRecords(), proofs.length));
        this.missed = emptyPrefixes();
        this.writeOrder = writeOrder.apply(group -> proofs[isPartitioned() ? group : 0]::executed);
        this.full = new LinearizableClients(cluster, order);
        this.staleReads = new StaleReads(cluster.initialRecords());
        this.repetition = repetition;
    }

    /**
     * Reads the operations from the metrics, which must receive each event just before this check, on its thread. Has no
     * effect if they divide the clients into other groups.
     */
    public void shareOperations(ClientMeasure metrics) {
        if (metrics.tracker().groups() == proofs.length) {
            for (int group = 0; group < proofs.length; group++) {
                proofs[group].shareOperations(metrics.tracker().lookup(group));
            }
        }
    }

    @Override
    public String name() {
        return full.name();
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return Stream.of(List.of(ClientEvent.class, NodeLifecycle.class), full.interests(), writeOrder.interests())
                .<Class<? extends ProtocolEvent>>flatMap(List::stream)
                .distinct()
                .toList();
    }

    @Override
    public boolean isPartitioned() {
        return proofs.length > 1;
    }

    @Override
    public void attach(SummaryLog.Source source) {
        logs = source;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        int group = groupOf(node);
        LinearizabilityProof proof = proofs[group];
        if (proof.holds()) {
            prove(proof, timeNanos, node, event);
            if (!proof.holds()) {
                isProven = false;
            }
        }
        SummaryLog log = logs.of(node);
        if (log == null && !isRepeatable) {
            startStoring();
        }
        if (!isStoring) {
            missed[group].add(timeNanos, node, event);
        } else if (log == null) {
            store(timeNanos, node, event);
        } else {
            log.begin(timeNanos, forwarded);
            log.addLong(node);
            log.addObject(event);
        }
    }

    private int groupOf(int node) {
        return isPartitioned() && node >= 0 ? groups.groupOf(node) : 0;
    }

    private Prefix[] emptyPrefixes() {
        return Stream.generate(Prefix::new).limit(proofs.length).toArray(Prefix[]::new);
    }

    private void startStoring() {
        if (!isStoring) {
            isStoring = true;
            hasMissedEvents = sum(missed, prefix -> prefix.events) > 0;
        }
    }

    private void store(long timeNanos, int node, ProtocolEvent event) {
        if (hasCaughtUp) {
            checkFully(timeNanos, node, event);
            return;
        }
        buffer.add(new Event(timeNanos, node, event));
        if (!hasMissedEvents && buffer.size() > BUFFERED_EVENTS) {
            catchUp(() -> {});
        }
    }

    private static <T> long sum(T[] ofGroups, ToLongFunction<T> value) {
        return Arrays.stream(ofGroups).mapToLong(value).sum();
    }

    private void prove(LinearizabilityProof proof, long timeNanos, int node, ProtocolEvent event) {
        if (OperationLookup.isClientEvent(event)) {
            if (cluster.isClient(node)) {
                proof.observe(timeNanos, node, (ClientEvent) event);
            } else {
                proof.giveUp();
            }
        } else if (event instanceof NodeLifecycle.Compromised && node >= cluster.replicas()) {
            proof.giveUp();
        } else {
            writeOrder.observe(timeNanos, node, event);
        }
    }

    private void checkFully(long timeNanos, int node, ProtocolEvent event) {
        if (!hasDiverged) {
            staleReads.observe(timeNanos, node, event);
            full.observe(timeNanos, node, event);
        }
    }

    /** Declares that a replay may differ from the rest of this run. May be called from any thread. */
    public void endRepeatability() {
        isRepeatable = false;
    }

    /**
     * Starts the full checker if it is needed. Call this periodically between events, because a later replay costs
     * more.
     *
     * @param poll called periodically during a replay; may throw to abort it
     */
    public void catchUpIfNeeded(Runnable poll) {
        if (!hasCaughtUp && (!isProven || buffer.size() > BUFFERED_EVENTS)) {
            catchUp(poll);
        }
    }

    private void catchUp(Runnable poll) {
        startStoring(); // polling may deliver deferred events
        if (hasMissedEvents) {
            Receiver receiver = new Receiver();
            repetition.run(receiver, receiver::hasEnough, poll);
            hasDiverged = !receiver.hasEnough()
                    || sum(receiver.received, prefix -> prefix.hash) != sum(missed, prefix -> prefix.hash);
        }
        hasCaughtUp = true;
        buffer.forEach(event -> checkFully(event.timeNanos, event.node, event.content));
        buffer.clear();
    }

    /** Passes the missed events from a replay to the full checker. */
    private final class Receiver implements Observer {
        final Prefix[] received = emptyPrefixes();
        private long remaining = sum(missed, prefix -> prefix.events);

        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return StreamedLinearizability.this.interests();
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            if (!hasEnough()) {
                checkFully(timeNanos, node, event);
                received[groupOf(node)].add(timeNanos, node, event);
                remaining--;
            }
        }

        boolean hasEnough() {
            return remaining == 0;
        }
    }

    /** Returns whether the full checker was started. */
    public boolean hasFallenBack() {
        return hasCaughtUp;
    }

    @Override
    public void finish(long endNanos) {
        isFinished = true;
        if (!isProven) {
            catchUpIfNeeded(() -> {});
            if (!hasDiverged) {
                full.finish(endNanos);
            }
        }
    }

    @Override
    public Examined examined() {
        return isFinished && (isProven || hasDiverged)
                ? Examined.of(sum(proofs, LinearizabilityProof::responses), "responses")
                : full.examined();
    }

    @Override
    public List<Undecided> undecided() {
        if (isProven) {
            return sum(proofs, LinearizabilityProof::responses) == 0
                    ? LinearizableClients.withoutResponses(sum(proofs, LinearizabilityProof::invocations))
                    : List.of();
        } else if (hasDiverged) {
            String reason = "the execution order does not explain the responses, and the run was different when it was"
                    + " repeated for the full checker: a part of the scenario is nondeterministic";
            return List.of(new Undecided(name(), "all keys", 0, reason));
        }
        return full.undecided();
    }

    /**
     * Returns an observer that reports the same metrics as {@link StaleReads}. A linearizable history has no stale
     * reads.
     */
    public Measure staleReads() {
        return new Measure() {
            @Override
            public List<Class<? extends ProtocolEvent>> interests() {
                return List.of();
            }

            @Override
            public void observe(long timeNanos, int node, ProtocolEvent event) {}

            @Override
            public void report(long endNanos, Report report) {
                if (isProven) {
                    report.putRatio(StaleReads.SHARE, 0, sum(proofs, LinearizabilityProof::reads));
                    return;
                }
                catchUpIfNeeded(() -> {});
                if (!hasDiverged) {
                    staleReads.report(endNanos, report);
                }
            }
        };
    }
}
