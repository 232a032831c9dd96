package dev.lockstep.pbft.invariants;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a run without faults stays in the normal case: no view change, no state transfer, and no request that
 * needs a timeout. Each request must take at most five hops.
 *
 * <p>Congestion can cause all of these without a fault. Requests may queue at the primary, a backup discards messages above its high
 * watermark, and a client's next request may displace one that a slow backup still needs. A symptom during congestion therefore ends the
 * check, as does the first Byzantine node.
 */
@Internal
@LookupOnly("requests are found by their lane, and batches by their sequence number")
public final class PbftStability implements Invariant {

    private static final String NAME = "stability";

    /** Request, pre-prepare, prepare, commit and reply. */
    private static final int HOPS = 5;

    private final PbftOptions options;
    private final int replicas;
    private final int primary;
    private final long boundNanos;
    private final long[] executed;
    private final long[] stable;

    /** When the outstanding request of each lane was sent. */
    private final Map<Lane, Long> sentNanos = new HashMap<>();

    /** For each batch with separately transmitted requests, the number of replicas that have yet to accept it. */
    private final Map<Long, Integer> assembling = new HashMap<>();

    private long assigned;

    /** The last batch that some replica may have missed because of congestion. */
    private long atRisk;

    private boolean isCongested;
    private long congestedNanos;

    /** When and why the check ended, or null while it runs. */
    private @Nullable String ending;

    private long requests;

    private record Lane(int client, int number) {}

    private PbftStability(PbftOptions options, int replicas, Duration bound) {
        this.options = options;
        this.replicas = replicas;
        primary = RequiredPrimary.of(0, replicas);
        boundNanos = bound.toNanos();
        congestedNanos = -boundNanos;
        executed = new long[replicas];
        stable = new long[replicas];
    }

    /** Returns the check for one run, or a placeholder if it does not apply. */
    public static Invariant of(PbftOptions options, Cluster cluster, Synchrony synchrony) {
        Duration bound = synchrony.hop().multipliedBy(HOPS);
        if (!synchrony.since().isZero()) {
            return Invariant.notApplicable(NAME, "the run has faults");
        } else if (options.viewChangeTimeout().compareTo(bound) <= 0
                || options.clients().retryTimeout().compareTo(bound) <= 0) {
            return Invariant.notApplicable(NAME, "a timeout is at most five times checks.synchronousHop");
        }
        return new PbftStability(options, cluster.replicas(), bound);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        String unit = "requests without faults or congestion";
        return ending == null ? Examined.of(requests, unit) : new Examined(requests, unit, ending);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (ending != null) {
            return;
        }
        congestedNanos = isCongested ? timeNanos : congestedNanos;
        if (event instanceof PbftEvent.Asked asked) {
            checkLatency(timeNanos, node, sentNanos.put(new Lane(node, asked.lane()), timeNanos));
        } else if (event instanceof PbftEvent.Answered answered) {
            checkLatency(timeNanos, node, sentNanos.remove(new Lane(node, answered.lane())));
        } else if (event instanceof PbftEvent.ViewChangeStarted) {
            onSymptom(timeNanos, node, "needless-view-change", "replica " + node + " started a view change");
        } else if (event instanceof PbftEvent.AskedAll || event instanceof ClientEvent.Abandoned) {
            onSymptom(timeNanos, node, "needless-timeout", "a request of client " + node + " timed out");
        } else if (event instanceof PbftEvent.StateTransferred) {
            onStateTransfer(timeNanos, node);
        } else if (!trackBatches(node, event)
                && event instanceof NodeLifecycle
                && (!(event instanceof NodeLifecycle.Started started) || started.restart())) {
            end(timeNanos, "node " + node + " became faulty or restarted");
        }
    }

    private void onStateTransfer(long nowNanos, int node) {
        String symptom = "replica " + node + " fetched a checkpoint";
        // with a short status interval, one agreement looks like a stall
        if (options.statusInterval().toNanos() <= boundNanos) {
            end(nowNanos, symptom + ", which the short status interval may explain");
        } else {
            onSymptom(nowNanos, node, "needless-state-transfer", symptom);
        }
    }

    /** Returns whether the event reports the progress of a batch. */
    private boolean trackBatches(int node, ProtocolEvent event) {
        if (event instanceof PbftEvent.Accepted accepted) {
            onAccepted(accepted);
        } else if (event instanceof PbftEvent.ExecutedTentatively tentative) {
            onReplied(tentative.sequence());
        } else if (event instanceof PbftEvent.Executed done) {
            executed[node] = done.sequence();
            onReplied(done.sequence());
        } else if (event instanceof PbftEvent.CheckpointStable checkpoint) {
            stable[node] = checkpoint.sequence();
        } else {
            return false;
        }
        isCongested = assigned - executed[primary] >= options.batching().concurrentBatches()
                || assigned - stable[primary] >= options.log().watermarkDistance()
                || lowest(executed) < atRisk;
        return true;
    }

    private void onAccepted(PbftEvent.Accepted accepted) {
        if (accepted.sequence() <= assigned) {
            assembling.computeIfPresent(accepted.sequence(), (sequence, missing) -> missing == 1 ? null : missing - 1);
            return;
        }
        assigned = accepted.sequence();
        if (assigned - lowest(stable) > options.log().watermarkDistance()) {
            atRisk = assigned;
        }
        for (int i = 0; i < accepted.batch().size(); i++) {
            if (accepted.batch().request(i).operation().sizeBytes()
                    > options.batching().inlineBytes()) {
                assembling.put(assigned, replicas - 1);
            }
        }
    }

    private void onReplied(long sequence) {
        if (assembling.remove(sequence) != null) {
            atRisk = Math.max(atRisk, sequence);
        }
    }

    private void checkLatency(long nowNanos, int client, @Nullable Long sinceNanos) {
        if (sinceNanos == null || isCongested) {
            return;
        }
        requests++;
        if (nowNanos - Math.max(sinceNanos, congestedNanos) > boundNanos) {
            onSymptom(
                    nowNanos,
                    client,
                    "slow-request",
                    "a request of client " + client + " took " + (nowNanos - sinceNanos) / NANOS_PER_SECOND
                            + " s, more than " + HOPS + " hops");
        }
    }

    private void onSymptom(long nowNanos, int node, String rule, String symptom) {
        if (nowNanos - congestedNanos > boundNanos) {
            throw violation(symptom + ", though there was no fault or congestion")
                    .rule(rule)
                    .nodes(node);
        }
        end(nowNanos, symptom + ", which congestion may explain");
    }

    private void end(long nowNanos, String cause) {
        ending = "stopped checking at " + nowNanos / NANOS_PER_SECOND + " s: " + cause;
    }

    private static long lowest(long[] values) {
        long lowest = Long.MAX_VALUE;
        for (long value : values) {
            lowest = Math.min(lowest, value);
        }
        return lowest;
    }
}
