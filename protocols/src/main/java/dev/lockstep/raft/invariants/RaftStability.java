package dev.lockstep.raft.invariants;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.AdministrationEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.AdaptiveTimeoutOptions;
import dev.lockstep.raft.Configuration;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.raft.RoleChange;
import dev.lockstep.raft.RoleName;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Checks that nothing happens in an established term that only a fault can explain: an election, a failed leadership transfer, or an
 * operation that needs a retry. A term is established once every member has committed an entry of it after the last disturbance.
 * Unlike {@link SteadyLeadership}, the check does not wait for a worst-case bound, so it also applies to short runs.
 *
 * <p>Operations and transfers are exempt while replication lags, which flow control, reordering and snapshots can cause without a fault.
 */
@Internal
public final class RaftStability implements Invariant {

    private static final String NAME = "stability";

    /** The hops from an append until every member must have stored the entry, unless replication lags. */
    private static final int REPLICATION_HOPS = 3;

    /** After replication: the acknowledgment, TimeoutNow and RequestVote. */
    private static final int TRANSFER_HOPS = 3;

    private final RaftOptions options;
    private final int servers;
    private final StabilityTracker tracker;
    private final OperationDeadlines operations;
    private final long replicationNanos;
    private final boolean hasTimeToTransfer;

    /** When the timers that were set during faults have expired. */
    private final long fromNanos;

    private final long[] stored;
    private final BitSet following = new BitSet();

    /** The ids of the membership changes in progress. */
    private final Set<Integer> changes = new TreeSet<>();

    /** The leader's appends that some member has yet to store. */
    private final ArrayDeque<Append> replicating = new ArrayDeque<>();

    private boolean isEstablished;
    private boolean mustTransfer;
    private boolean hasDamage;

    /** Whether a transfer has started in this term. Its TimeoutNow may take effect even after it was given up. */
    private boolean isTransferring;

    private long periods;

    private record Append(long lastIndex, long dueNanos) {}

    private RaftStability(RaftOptions options, Cluster cluster, Configuration initial, Synchrony synchrony) {
        this.options = options;
        servers = cluster.replicas();
        tracker = new StabilityTracker(options, servers, initial, synchrony);
        long hopNanos = synchrony.hop().toNanos();
        replicationNanos =
                REPLICATION_HOPS * hopNanos + options.replication().batchDelay().toNanos();
        hasTimeToTransfer = replicationNanos + TRANSFER_HOPS * hopNanos
                < options.electionTimeoutMin().toNanos();
        operations = new OperationDeadlines(this, options, cluster, hopNanos, replicationNanos);
        fromNanos = synchrony.since().isZero()
                ? 0
                : synchrony
                        .since()
                        .plus(options.electionTimeoutMax().multipliedBy(2))
                        .plus(options.quiescence().maxDetectionDelay())
                        .toNanos();
        stored = new long[servers];
    }

    /** Returns the check for one run, or a placeholder if a heartbeat may come too late even without a fault. */
    public static Invariant of(RaftOptions options, Cluster cluster, Configuration initial, Synchrony synchrony) {
        long hop = synchrony.hop().toNanos();
        long heartbeat = options.heartbeatInterval().toNanos();
        long timeout = options.electionTimeoutMin().toNanos();
        AdaptiveTimeoutOptions adaptive = options.elections().adaptive();
        // a skipped heartbeat, or the rounding to ticks, costs another interval
        long silence = options.tickTimers()
                ? 2 * heartbeat + timeout % heartbeat
                : (2 * heartbeat < timeout ? 2 : 1) * heartbeat;
        return Math.max(silence + hop, heartbeat + 2 * hop) < timeout
                        && (!adaptive.enabled() || adaptive.floor().toNanos() >= 4 * hop)
                ? new RaftStability(options, cluster, initial, synchrony)
                : Invariant.notApplicable(
                        NAME, "the election timeout is too short for the heartbeat interval and checks.synchronousHop");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Examined examined() {
        return Examined.of(periods, "periods with an established leader");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        checkDeadlines(timeNanos);
        if (event instanceof RaftEvent.LogStored log) {
            stored[node] = log.index();
        } else if (event instanceof RaftEvent.CommitAdvanced commit) {
            onCommit(timeNanos, node, commit);
        } else if (event instanceof RaftEvent.EntriesAppended appended) {
            if (node == tracker.leader()) {
                onAppend(timeNanos, appended.firstIndex() + appended.entries().size() - 1);
            }
        } else if (!operations.follow(timeNanos, node, event)) {
            if (event instanceof RaftEvent.SnapshotInstalled
                    && options.requests().forwarding()) {
                // a follower responds when it applies an entry, so it cannot respond for those that a snapshot covers
                operations.exempt(timeNanos);
            }
            followDisturbances(node, event);
            tracker.updateMembers(node, event);
        }
    }

    @Override
    public void finish(long endNanos) {
        checkDeadlines(endNanos);
    }

    private void onAppend(long nowNanos, long lastIndex) {
        if (!isEstablished) {
            replicating.clear();
        }
        replicating.add(new Append(lastIndex, nowNanos + replicationNanos));
    }

    private void onCommit(long nowNanos, int node, RaftEvent.CommitAdvanced commit) {
        Configuration members = tracker.members();
        if (isEstablished
                || nowNanos < fromNanos
                || hasDamage
                || isTransferring
                || !changes.isEmpty()
                || members == null
                || commit.entryTerm() != tracker.leaderTerm()) {
            return;
        }
        following.set(node);
        // without stickiness, a removed server may depose leaders (dissertation 4.2.3)
        isEstablished = !members.isJoint()
                && RequiredQuorums.isVoter(members, tracker.leader())
                && (options.elections().stickiness() || members.voters().cardinality() == servers)
                && IntStream.range(0, servers).filter(members::isMember).allMatch(following::get);
        periods += isEstablished ? 1 : 0;
    }

    private void checkDeadlines(long nowNanos) {
        Append oldest = replicating.peek();
        while ((isEstablished || mustTransfer)
                && oldest != null
                && oldest.dueNanos < nowNanos
                && isReplicated(oldest.lastIndex)) {
            replicating.remove();
            oldest = replicating.peek();
        }
        boolean lags = oldest != null && oldest.dueNanos < nowNanos;
        mustTransfer &= !lags;
        if (isEstablished && !lags) {
            operations.check(nowNanos);
        } else {
            operations.exempt(nowNanos);
        }
    }

    private boolean isReplicated(long index) {
        Configuration members = tracker.members();
        for (int server = 0; members != null && server < servers; server++) {
            if (stored[server] < index && members.isMember(server)) {
                return false;
            }
        }
        return true;
    }

    private void followDisturbances(int node, ProtocolEvent event) {
        if (event instanceof RaftEvent.RoleChanged changed) {
            onRoleChanged(node, changed);
        } else if (event instanceof RaftEvent.TransferStarted) {
            // the confirmation rounds of reads may overtake every TimeoutNow
            boolean isOwed =
                    isEstablished && hasTimeToTransfer && options.reads().mode() == ReadMode.LOG;
            disturb();
            mustTransfer = isOwed;
            isTransferring = true;
        } else if (event instanceof RaftEvent.TransferGivenUp transfer) {
            if (mustTransfer) {
                throw violation("server " + node + " gave up the transfer to server " + transfer.to()
                                + ", which was up to date, though no fault was active")
                        .rule("failed-transfer")
                        .nodes(node, transfer.to())
                        .term(transfer.term());
            }
        } else if (event instanceof AdministrationEvent.Requested requested) {
            if (!(requested.action() instanceof RaftAction.TransferLeadership)) {
                changes.add(requested.requestId());
                disturb();
            }
        } else if (event instanceof AdministrationEvent.Done || event instanceof AdministrationEvent.Refused) {
            changes.remove(((AdministrationEvent) event).requestId());
        } else if (event instanceof RaftEvent.ConfigurationUsed
                || event instanceof NodeLifecycle.Crashed
                || event instanceof NodeLifecycle.Compromised
                || event instanceof NodeLifecycle.SyncedDataLost) {
            hasDamage |= event instanceof NodeLifecycle.Compromised || NodeLifecycle.losesSyncedData(event);
            disturb();
        }
    }

    private void onRoleChanged(int node, RaftEvent.RoleChanged changed) {
        Configuration members = tracker.members();
        if (members != null && !members.isMember(node) && node != tracker.leader() && changed.to() != RoleName.LEADER) {
            return; // a server that is unaware of its removal keeps campaigning
        }
        if (isEstablished) {
            throw violation("server " + node + " became " + changed.to() + " (" + changed.reason()
                            + "), though all members followed server " + tracker.leader() + " in term "
                            + tracker.leaderTerm() + " and no fault was active")
                    .rule("needless-election")
                    .nodes(node, tracker.leader())
                    .term(changed.term());
        }
        isTransferring &= changed.to() != RoleName.LEADER;
        if (changed.reason() != RoleChange.LEADER_FOUND && changed.reason() != RoleChange.ASKED_TO_LEAD) {
            disturb();
        }
    }

    private void disturb() {
        isEstablished = false;
        mustTransfer = false;
        following.clear();
    }
}
