package dev.lockstep.measure.linearizability;

import dev.lockstep.check.Contradiction;
import dev.lockstep.check.Examined;
import dev.lockstep.check.History;
import dev.lockstep.check.History.Entry;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Judgement;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.DurationText;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.model.IncrementalLinearizability;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutionOrder;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.OperationText;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the operation history is linearizable: each operation appears to take effect atomically on a single copy
 * of the data, between its invocation and its completion.
 *
 * <p>The check uses only client responses, and reports at the end of the run. If the protocol reports its execution
 * order, that order is tried first, but it is verified rather than trusted. A long history is checked in batches, and
 * its verified prefix is discarded. The responses to correct clients are checked despite {@link ByzantineClients},
 * but nothing is discarded after the first compromise.
 */
public final class LinearizableClients implements Invariant {

    /** The name of the check. */
    public static final String NAME = "linearizability";

    /**
     * The limit on search states, each a few hundred bytes. A run with faults needs about one per operation on a key.
     */
    private static final int CONFIGURATION_LIMIT = 1_000_000;

    /** Shorter histories are checked as a whole. A batch takes about 25 MB. */
    public static final int BATCH_OPERATIONS = 1 << 17;

    private final HistoryRecorder recorder = new HistoryRecorder();
    private final History<Operation, Outcome> history = recorder.history();
    private final IncrementalLinearizability checker;
    /** For each client that has crashed, the time before which its pending operations are lost. */
    private final Map<Integer, Long> lostBeforeNanos = new TreeMap<>();

    private final Cluster cluster;
    private final @Nullable ExecutionOrder order;
    private final ByzantineClients byzantine = new ByzantineClients(history);

    /** The ids of replayed writes in execution order, which {@link #order} may have forgotten. */
    private final List<Long> replayedOrder = new ArrayList<>();

    private boolean isReplaying;
    private boolean isProven;
    private boolean isFinished;
    private List<Undecided> undecided = List.of();
    private long responses;
    private long invocations;
    private final int batchOperations;
    /** The number of invocations at which the next batch is checked. */
    private long nextBatch;

    /** Creates the check for one run, without an execution order from the protocol. */
    public LinearizableClients(Cluster cluster) {
        this(cluster, null);
    }

    /**
     * Creates the check for one run.
     *
     * @param order a fresh tracker of the protocol's execution order, or null if the protocol does not report one
     */
    public LinearizableClients(Cluster cluster, @Nullable ExecutionOrder order) {
        this(cluster, order, BATCH_OPERATIONS);
    }

    LinearizableClients(Cluster cluster, @Nullable ExecutionOrder order, int batchOperations) {
        this.cluster = cluster;
        this.order = order;
        this.checker = new IncrementalLinearizability(history, cluster.initialRecords(), CONFIGURATION_LIMIT);
        this.batchOperations = batchOperations;
        this.nextBatch = order == null || order.isIncremental() ? batchOperations : Long.MAX_VALUE;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        if (responses == 0 && hasNoCorrectClient()) {
            return Examined.nothing("every client is Byzantine");
        }
        return isFinished
                ? Examined.of(responses, "responses")
                : Examined.nothing("it runs at the end, and the run was cut short");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        List<Class<? extends ProtocolEvent>> interests =
                new ArrayList<>(List.of(ClientEvent.class, NodeLifecycle.class));
        if (order != null) {
            interests.addAll(order.interests());
        }
        return interests;
    }

    @Override
    public boolean isDeferrable() {
        return order == null || order.isDeferrable();
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (order != null) {
            order.observe(timeNanos, node, event);
        }
        record(timeNanos, node, event);
    }

    /**
     * Catches up with an execution order that is ahead of this check, and has forgotten old writes.
     *
     * @param replay calls {@link #record} for each missed event, and passes on the id of each write as it was executed
     * @param recentWrites for this many of the last writes, the protocol's order is preferred
     */
    @Internal
    public void catchUp(Consumer<LongConsumer> replay, int recentWrites) {
        isReplaying = true;
        replay.accept(replayedOrder::add);
        isReplaying = false;
        replayedOrder
                .subList(Math.max(0, replayedOrder.size() - recentWrites), replayedOrder.size())
                .clear();
    }

    /** Observes an event that the execution order has already seen. */
    @Internal
    public void record(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof NodeLifecycle.Compromised && node >= cluster.replicas()) {
            byzantine.add(node, timeNanos);
        } else if (event instanceof NodeLifecycle.Crashed && node >= cluster.replicas()) {
            lostBeforeNanos.put(node, Long.MAX_VALUE);
        } else if (event instanceof NodeLifecycle.Started) {
            lostBeforeNanos.replace(node, timeNanos);
        }
        if (!byzantine.contains(node)) {
            responses += event instanceof ClientEvent.Succeeded ? 1 : 0;
            recorder.observe(timeNanos, node, event);
            if (event instanceof ClientEvent.Invoked && ++invocations == nextBatch && byzantine.count() == 0) {
                compact();
            }
        } else if (event instanceof ClientEvent.Invoked invoked) {
            byzantine.invoke(invoked.operationId(), node, invoked.operation());
        }
    }

    /**
     * Verifies and discards old operations. The newest quarter of a batch is retained, so that a violation can cite the
     * recent operations it contradicts.
     */
    private void compact() {
        List<Entry<Operation, Outcome>> entries = history.entries();
        long horizonNanos =
                entries.get(entries.size() - 1 - batchOperations / 4).invokedNanos();
        checker.compact(
                executionOrder(),
                horizonNanos,
                entry -> entry.invokedNanos() < lostBeforeNanos.getOrDefault(entry.client(), Long.MIN_VALUE));
        replayedOrder.removeIf(id -> !history.contains(id));
        if (order != null && !isReplaying) {
            order.retainOnly(history::contains);
        }
        // at least doubling keeps the total work linear when little can be discarded
        nextBatch = invocations + Math.max(batchOperations - retained(), retained());
    }

    /** Returns the number of operations in memory. */
    int retained() {
        return history.entries().size();
    }

    private long @Nullable [] executionOrder() {
        if (order == null) {
            return null;
        }
        LongStream replayed = replayedOrder.stream().mapToLong(Long::longValue);
        if (isReplaying) {
            return replayed.toArray();
        }
        long[] reported =
                byzantine.count() == 0 ? ExecutionOrderResolver.of(history, order) : byzantine.completeHistory(order);
        return replayedOrder.isEmpty()
                ? reported
                : LongStream.concat(replayed, LongStream.of(reported))
                        .distinct()
                        .filter(history::contains)
                        .toArray();
    }

    /** Returns whether the history was checked and found linearizable. */
    public boolean isProven() {
        return isProven;
    }

    /**
     * Checks the history. If the search exceeds its limit, the run does not fail but is reported by {@link #undecided}.
     *
     * @throws dev.lockstep.check.InvariantViolation if no order of the operations explains their results
     */
    @Override
    public void finish(long endNanos) {
        isFinished = true;
        if (responses == 0) {
            undecided = hasNoCorrectClient() ? List.of() : withoutResponses(invocations);
            return;
        }
        Judgement<Operation, Outcome> judgement = checker.judge(executionOrder());
        isProven = judgement.isLinearizable();
        undecided = judgement.open().stream()
                .map(open -> new Undecided(
                        NAME,
                        "key " + open.part(),
                        open.operations(),
                        checker.isAmbiguous(open.part())
                                ? "its responses can only be explained by reordering operations that were already verified and discarded"
                                : "the search tried " + open.configurations()
                                        + " orderings and stopped at its limit of " + CONFIGURATION_LIMIT))
                .toList();
        Contradiction<Operation, Outcome> contradiction = judgement.contradiction();
        if (contradiction != null) {
            String gap = byzantine.whyIncomplete();
            if (gap == null) {
                throw violationOf(contradiction);
            }
            undecided = List.of(new Undecided(
                    NAME, "all keys", invocations, gap + "; without forged writes, " + text(contradiction)));
        }
    }

    private boolean hasNoCorrectClient() {
        return byzantine.count() > 0 && byzantine.count() == cluster.clients();
    }

    @Internal
    public static List<Undecided> withoutResponses(long invocations) {
        return List.of(new Undecided(NAME, "all keys", invocations, "no operation succeeded"));
    }

    @Override
    public List<Undecided> undecided() {
        return undecided;
    }

    private InvariantViolation violationOf(Contradiction<Operation, Outcome> contradiction) {
        List<Entry<Operation, Outcome>> involved = new ArrayList<>(List.of(contradiction.unexplained()));
        involved.addAll(contradiction.operations());
        long latestNanos = involved.stream()
                .mapToLong(entry ->
                        entry.completedNanos() == Long.MAX_VALUE ? entry.invokedNanos() : entry.completedNanos())
                .max()
                .orElseThrow();
        return violation(text(contradiction))
                .rule("unexplained-" + contradiction.unexplained().operation().kind())
                .nodes(involved.stream().mapToInt(Entry::client).toArray())
                .operation(involved.stream()
                        .mapToLong(Entry::id)
                        .filter(id -> id >= 0)
                        .toArray())
                .key(String.valueOf(contradiction.part()))
                .occurredAt(latestNanos);
    }

    private String text(Contradiction<Operation, Outcome> contradiction) {
        Entry<Operation, Outcome> entry = contradiction.unexplained();
        String words = contradiction.words(this::name);
        return "no order of the operations on key " + contradiction.part() + " explains the result of " + name(entry)
                + ": " + result(entry.result()) + (words.isEmpty() ? "" : "; " + words);
    }

    private String name(Entry<Operation, Outcome> entry) {
        if (byzantine.contains(entry.client()) && entry.completedNanos() == Long.MAX_VALUE) {
            return OperationText.of(entry.operation()) + " (of Byzantine client " + entry.client() + ")";
        }
        return OperationText.withOrigin(OperationText.of(entry.operation()), entry.id(), entry.client()) + ", from "
                + DurationText.formatNanos(entry.invokedNanos())
                + (entry.completedNanos() == Long.MAX_VALUE
                        ? " and never completed"
                        : " to " + DurationText.formatNanos(entry.completedNanos()));
    }

    /** Shows more of a value than other messages do, and its padded size, because either may be what is wrong. */
    private static String result(@Nullable Outcome outcome) {
        if (outcome == null) {
            return "no response";
        }
        Value value = outcome.value();
        if (value == null) {
            return OperationText.outcome(outcome);
        }
        return "\"" + shortened(value.text()) + "\""
                + (value.sizeBytes() == value.length() ? "" : " padded to " + value.sizeBytes() + " bytes")
                + (outcome.applied() ? "" : " (not applied)");
    }

    /** Abbreviates a long value, favouring its end, which holds the most recent appends. */
    private static String shortened(String text) {
        return text.length() <= 300 ? text : text.substring(0, 100) + " ... " + text.substring(text.length() - 200);
    }
}
