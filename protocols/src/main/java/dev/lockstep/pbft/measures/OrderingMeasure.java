package dev.lockstep.pbft.measures;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import dev.lockstep.pbft.SequenceTable;
import dev.lockstep.protocol.Measure;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Measures normal-case operation: the messages per batch in each phase, compared with the expected counts, and the
 * latency from the pre-prepare until a quorum has committed.
 */
public final class OrderingMeasure implements Measure {

    /** The metric for the fraction of batches that could not hold all queued requests. */
    public static final String BATCHES_CUT = "cutsPerBatchMean";
    /** The metric for the fraction of batches that were delayed by a full window. */
    public static final String WINDOW_FULL = "windowFullShare";
    /** The metric for the number of times a client timed out and retransmitted to all replicas. */
    public static final String CLIENT_RETRIES = "requestsAskedAgain";

    private final Quorums quorums;
    private final long[] copies = new long[PbftEvent.MessageKind.values().length];
    private final SequenceTable proposedNanos = new SequenceTable();
    private final SequenceTable views = new SequenceTable();
    private final SequenceTable commits = new SequenceTable();
    private final Histogram latencies = new Histogram(3);
    private long batches;
    private long requests;
    private long largestBatch;
    private long committed;
    private long clientRetries;
    private long cuts;
    private long withheld;

    public OrderingMeasure(Quorums quorums) {
        this.quorums = quorums;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                PbftEvent.Multicast.class,
                PbftEvent.Committed.class,
                PbftEvent.Proposed.class,
                PbftEvent.CheckpointStable.class,
                PbftEvent.BatchCut.class,
                PbftEvent.BatchWithheld.class,
                PbftEvent.AskedAll.class);
    }

    /** Returns whether an event describes a primary's proposal, rather than the replicas' responses to it. */
    static boolean isProposalEvent(ProtocolEvent event) {
        return event instanceof PbftEvent.Proposed
                || event instanceof PbftEvent.BatchCut
                || event instanceof PbftEvent.BatchWithheld
                || (event instanceof PbftEvent.Multicast multicast
                        && multicast.kind() == PbftEvent.MessageKind.PRE_PREPARE);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof PbftEvent.Multicast multicast) {
            copies[multicast.kind().ordinal()] += multicast.copies();
        } else if (event instanceof PbftEvent.Committed commit) {
            committed(timeNanos, commit);
        } else if (event instanceof PbftEvent.Proposed proposed) {
            proposed(timeNanos, proposed);
        } else if (event instanceof PbftEvent.CheckpointStable stable) {
            discardUpTo(stable.sequence());
        } else if (event instanceof PbftEvent.BatchCut) {
            cuts++;
        } else if (event instanceof PbftEvent.BatchWithheld) {
            withheld++;
        } else if (event instanceof PbftEvent.AskedAll) {
            clientRetries++;
        }
    }

    private void proposed(long timeNanos, PbftEvent.Proposed proposed) {
        batches++;
        requests += proposed.requests();
        largestBatch = Math.max(largestBatch, proposed.requests());
        // store the time and the view plus one, because 0 means absent
        proposedNanos.set(proposed.sequence(), timeNanos + 1);
        views.set(proposed.sequence(), proposed.view() + 1);
        commits.set(proposed.sequence(), 0);
    }

    private void committed(long timeNanos, PbftEvent.Committed commit) {
        long sequence = commit.sequence();
        if (views.get(sequence) != commit.view() + 1) {
            return; // the batch was ordered again in a new view
        }
        long count = commits.get(sequence) + 1;
        commits.set(sequence, count);
        if (count == quorums.quorum()) {
            committed++;
            latencies.recordValue(Math.max(0, timeNanos + 1 - proposedNanos.get(sequence)));
        }
    }

    /** Discards the batches covered by a stable checkpoint, which a quorum has already committed. */
    private void discardUpTo(long stable) {
        proposedNanos.discardUpTo(stable);
        views.discardUpTo(stable);
        commits.discardUpTo(stable);
    }

    @Override
    public void report(long endNanos, Report report) {
        int others = quorums.replicas() - 1;
        report.put("committedBatches", committed);
        report.put("batches", batches);
        report.putRatio("requestsPerBatchMean", (double) requests, batches);
        report.putIf(batches > 0, "requestsPerBatchMax", largestBatch);
        put(report, "prePrepares", PbftEvent.MessageKind.PRE_PREPARE, others);
        put(report, "prepares", PbftEvent.MessageKind.PREPARE, (long) others * others);
        put(report, "commits", PbftEvent.MessageKind.COMMIT, (long) quorums.replicas() * others);
        boolean hasLatencies = latencies.getTotalCount() > 0;
        report.putIf(hasLatencies, "commitLatencyMillisMean", latencies.getMean() / NANOS_PER_MILLI);
        report.putIf(hasLatencies, "commitLatencyMillisP50", latencies.getValueAtPercentile(50) / NANOS_PER_MILLI);
        report.putIf(hasLatencies, "commitLatencyMillisP99", latencies.getValueAtPercentile(99) / NANOS_PER_MILLI);
        report.put(CLIENT_RETRIES, clientRetries);
        report.putRatio(BATCHES_CUT, (double) cuts, batches);
        report.putRatio(WINDOW_FULL, (double) withheld, batches);
    }

    private void put(Report report, String name, PbftEvent.MessageKind kind, long expected) {
        report.putRatio(name + "PerBatch", (double) copies[kind.ordinal()], batches);
        report.put(name + "PerBatchExpected", expected);
    }
}
