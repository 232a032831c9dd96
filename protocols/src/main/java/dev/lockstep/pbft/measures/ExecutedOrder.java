package dev.lockstep.pbft.measures;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.Batch;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExecutedRequests;
import dev.lockstep.protocol.ExecutionOrder;
import java.util.BitSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Operations in the order of the committed batches, as the first replica tells it that is not Byzantine. A client may have
 * its answer from batches that were executed tentatively (thesis §5.1.2) and that nobody knew to be committed when the run
 * ended: the last of those come behind the others.
 */
public final class ExecutedOrder implements ExecutionOrder {

    private final Cluster cluster;
    private final ExecutedRequests requests = new ExecutedRequests();
    private final BitSet liars = new BitSet();
    private long lastSequence;
    /** By sequence number, behind the last one that was executed: batches that were accepted, the latest first in line. */
    private final TreeMap<Long, TreeMap<Long, Batch>> accepted = new TreeMap<>();
    /** What was executed of them, by its digest. */
    private final TreeMap<Long, Long> tentative = new TreeMap<>();

    public ExecutedOrder(Cluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                PbftEvent.Accepted.class,
                PbftEvent.ExecutedTentatively.class,
                PbftEvent.Executed.class,
                PbftEvent.Answered.class,
                NodeLifecycle.Compromised.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof PbftEvent.Answered answered) {
            requests.answered(answered.operationId(), node, answered.lane(), answered.timestamp());
        } else if (event instanceof NodeLifecycle.Compromised) {
            liars.set(node);
        } else if (liars.get(Math.max(0, node))) {
            return;
        } else if (event instanceof PbftEvent.Executed executed && executed.sequence() > lastSequence) {
            lastSequence = executed.sequence();
            execute(executed.batch(), executed);
            accepted.headMap(lastSequence, true).clear();
            tentative.headMap(lastSequence, true).clear();
        } else if (event instanceof PbftEvent.Accepted proposal && proposal.sequence() > lastSequence) {
            accepted.computeIfAbsent(proposal.sequence(), unseen -> new TreeMap<>())
                    .put(proposal.batch().digest(), proposal.batch());
        } else if (event instanceof PbftEvent.ExecutedTentatively executed && executed.sequence() > lastSequence) {
            tentative.put(executed.sequence(), executed.digest());
        }
    }

    @Override
    public void tell(Listener listener) {
        int committed = requests.size();
        tentative.forEach((sequence, digest) -> {
            TreeMap<Long, Batch> candidates = accepted.get(sequence);
            Batch batch = candidates == null ? null : candidates.get(digest);
            if (batch != null) {
                execute(batch, null);
            }
        });
        requests.tell(listener);
        requests.truncate(committed);
    }

    @Override
    public boolean isIncremental() {
        return true;
    }

    @Override
    public void retainOnly(LongPredicate isNeeded) {
        requests.retainOnly(isNeeded);
    }

    /** Notes what a batch did; all of it, if nobody tells what had been done before. */
    private void execute(Batch batch, PbftEvent.@Nullable Executed executed) {
        for (int i = 0; i < batch.size(); i++) {
            if (executed == null || executed.outcome(i) != 0) {
                Request request = batch.request(i);
                if (cluster.isClient(request.client())) {
                    requests.executed(request.client(), request.lane(), request.timestamp(), request.operation());
                }
            }
        }
    }
}
