package dev.lockstep.measure.cluster;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultEvent;
import dev.lockstep.fault.FaultType;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.HealTimer;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.ReplicaProgress;
import dev.lockstep.replication.ReplicaEvent;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far the replicas of one group are behind the head, which is the highest position that any has applied. A
 * replica's lag peaks just before it makes progress, so the maximum needs no scan when the head advances.
 */
final class GroupLag implements Measure {

    /** A replica has caught up when it is at most this far behind the head. */
    private static final long TOLERANCE_NANOS = 1_000_000_000;

    private static final long NOT_CATCHING_UP = -1;

    private static final class Replica {
        long position;

        /** The highest position so far. Entries that are replayed from the replica's own disk do not count as lag. */
        long reached;

        long catchUpStartNanos = NOT_CATCHING_UP;
        boolean hasRestarted;

        /** A catch-up proceeds in rounds, each to the head at its start (Raft dissertation 4.2.1). */
        long roundTarget;

        long roundStartNanos;
    }

    private final int size;
    private final int firstNode;
    private final ReplicaLag.Sampling sampling;
    private final boolean isDeferrable;
    private final BitSet down = new BitSet();
    private final BitSet removed = new BitSet();
    private final BitSet byzantine = new BitSet();
    private final HealTimer healTimer = new HealTimer();

    /** Empty until a replica reports progress, so that other protocols pay nothing for each node. */
    private Replica[] replicas = new Replica[0];

    /** The highest lag by series and interval. A series ends soon after its last lag, so idle groups have short ones. */
    private long[][] peaks = new long[0][];

    private int interval;
    private long head;
    private long maxLag;
    private long longestCatchUpNanos = NOT_CATCHING_UP;

    /** A head that is older than the tolerance, and the one that replaces it next. */
    private long settledHead;

    private long recentHead;
    private long recentHeadNanos;
    private long markedHead;
    private long headAtHeal;

    /** The replica at which the last search for one behind the heal stopped. Resuming there makes all searches of a heal linear. */
    private int straggler;

    /** Creates the tracker of the {@code size} replicas whose ids in the run start at {@code firstNode}. */
    GroupLag(int size, int firstNode, ReplicaLag.Sampling sampling, boolean isDeferrable) {
        this.size = size;
        this.firstNode = firstNode;
        this.sampling = sampling;
        this.isDeferrable = isDeferrable;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(
                ReplicaProgress.class, ReplicaProgress.Members.class, NodeLifecycle.class, FaultEvent.Ended.class);
    }

    @Override
    public boolean isDeferrable() {
        return isDeferrable;
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node >= size) {
            return;
        }
        advanceTo(timeNanos);
        if (node >= 0 && event instanceof ReplicaProgress progress) {
            onProgress(timeNanos, node, progress);
            return;
        }
        if (node < 0) {
            if (event instanceof FaultEvent.Ended ended && ended.isHeal()) {
                onFaultEnded(timeNanos, ended.fault());
            }
        } else if (event instanceof ReplicaProgress.Members members) {
            onMembers(timeNanos, node, members);
        } else if (event instanceof NodeLifecycle lifecycle) {
            onLifecycle(timeNanos, node, lifecycle);
        }
        if (healTimer.restartsAt(timeNanos, event)) {
            headAtHeal = head;
        }
        stopIfConverged(timeNanos);
    }

    private void stopIfConverged(long timeNanos) {
        if (healTimer.isRunning() && (headAtHeal == 0 || hasConverged())) {
            healTimer.stop(timeNanos);
        }
    }

    /** Returns whether a tracked replica is up, and all such replicas have reached the head of the last heal. */
    private boolean hasConverged() {
        boolean isAnyUp = false;
        for (int visited = 0; visited < replicas.length; visited++) {
            if (isTracked(straggler) && !down.get(straggler)) {
                if (replicas[straggler].position < headAtHeal) {
                    return false;
                }
                isAnyUp = true;
            }
            straggler = straggler + 1 == size ? 0 : straggler + 1;
        }
        return isAnyUp;
    }

    private void onProgress(long timeNanos, int node, ReplicaProgress progress) {
        if (replicas.length == 0) {
            replicas = new Replica[size];
            Arrays.setAll(replicas, _ -> new Replica());
            peaks = new long[sampling.isPerReplica() ? size : 1][0];
        }
        Replica replica = replicas[node];
        recordLag(node);
        boolean wasBehindHeal = replica.position < headAtHeal;
        replica.position = progress.appliedPosition();
        if (wasBehindHeal && replica.position >= headAtHeal) {
            stopIfConverged(timeNanos);
        }
        replica.reached = Math.max(replica.reached, replica.position);
        if (replica.position > head && !byzantine.get(node) && !(progress instanceof ReplicaProgress.Restored)) {
            head = replica.position;
        }
        if (replica.catchUpStartNanos != NOT_CATCHING_UP && replica.position >= replica.roundTarget) {
            endRound(timeNanos, replica);
        }
    }

    private void endRound(long timeNanos, Replica replica) {
        if (replica.position >= head || timeNanos - replica.roundStartNanos <= TOLERANCE_NANOS) {
            longestCatchUpNanos = Math.max(longestCatchUpNanos, timeNanos - replica.catchUpStartNanos);
            replica.catchUpStartNanos = NOT_CATCHING_UP;
            replica.hasRestarted = false;
        } else {
            replica.roundTarget = head;
            replica.roundStartNanos = timeNanos;
        }
    }

    private void onMembers(long timeNanos, int node, ReplicaProgress.Members members) {
        // a hosted library also reports old configurations while it replays its log
        if (members instanceof ReplicaEvent.MembersChanged
                && replicas.length > 0
                && replicas[node].position < settledHead) {
            return;
        }
        for (int replica = 0; replica < size; replica++) {
            boolean joins = removed.get(replica) && members.hasMember(replica);
            removed.set(replica, !members.hasMember(replica));
            if (joins && replicas.length > 0) {
                replicas[replica].catchUpStartNanos = NOT_CATCHING_UP;
                beginCatchUp(timeNanos, replica);
            }
        }
    }

    private void onLifecycle(long timeNanos, int node, NodeLifecycle event) {
        if (event instanceof NodeLifecycle.Compromised || event instanceof NodeLifecycle.Reformed) {
            byzantine.set(node, event instanceof NodeLifecycle.Compromised);
        } else if (event instanceof NodeLifecycle.Crashed || event instanceof NodeLifecycle.Started) {
            down.set(node, event instanceof NodeLifecycle.Crashed);
        }
        if (replicas.length == 0) {
            return;
        }
        if (event instanceof NodeLifecycle.Started started && started.restart()) {
            replicas[node].position = 0;
            replicas[node].hasRestarted = head > 0;
            beginCatchUp(timeNanos, node);
        } else if (event instanceof NodeLifecycle.Crashed crashed && crashed.fate() == DiskFate.WIPE) {
            replicas[node].reached = 0;
        }
    }

    private void onFaultEnded(long timeNanos, Fault fault) {
        if (replicas.length == 0) {
            return;
        }
        if (FaultType.of(fault).scope() == FaultType.Scope.LINKS && FaultType.of(fault) != FaultType.ISOLATE) {
            IntStream.range(0, size).forEach(node -> beginCatchUp(timeNanos, node));
        } else {
            fault.targets().stream()
                    .mapToInt(target -> target.id() - firstNode)
                    .filter(node -> node >= 0 && node < size)
                    .forEach(node -> beginCatchUp(timeNanos, node));
        }
    }

    /** Starts the clock of a running replica that is behind. A catch-up in progress continues. */
    private void beginCatchUp(long timeNanos, int node) {
        Replica replica = replicas[node];
        if (replica.position < head
                && replica.catchUpStartNanos == NOT_CATCHING_UP
                && isTracked(node)
                && !down.get(node)) {
            replica.catchUpStartNanos = timeNanos;
            replica.roundStartNanos = timeNanos;
            replica.roundTarget = head;
        }
    }

    private boolean isTracked(int node) {
        return !removed.get(node) && !byzantine.get(node);
    }

    private void recordLag(int node) {
        long lag = head - replicas[node].reached;
        int series = sampling.isPerReplica() ? node : 0;
        if (lag > (interval < peaks[series].length ? peaks[series][interval] : 0) && isTracked(node)) {
            if (interval >= peaks[series].length) {
                peaks[series] = Arrays.copyOf(peaks[series], Math.min(ReplicaLag.INTERVALS, 2 * interval + 1));
            }
            peaks[series][interval] = lag;
            maxLag = Math.max(maxLag, lag);
        }
    }

    private void recordAllLags() {
        for (int node = 0; node < replicas.length; node++) {
            recordLag(node);
        }
    }

    private void advanceTo(long timeNanos) {
        while (interval < ReplicaLag.INTERVALS - 1 && timeNanos > (interval + 1) * sampling.intervalNanos()) {
            recordAllLags();
            interval++;
        }
        if (timeNanos - recentHeadNanos >= TOLERANCE_NANOS) {
            // the head has not changed since the previous event, which was within the tolerance of recentHeadNanos
            settledHead = timeNanos - recentHeadNanos >= 2 * TOLERANCE_NANOS ? head : recentHead;
            recentHead = head;
            recentHeadNanos = timeNanos;
        }
    }

    @Override
    public void report(long endNanos, Report report) {
        if (head == 0) {
            return;
        }
        advanceTo(endNanos);
        recordAllLags();
        long lagging = IntStream.range(0, size)
                .filter(node ->
                        isTracked(node) && (replicas[node].position < settledHead || replicas[node].hasRestarted))
                .count();
        healTimer.report(endNanos, report);
        report.put(ReplicaLag.MAX, maxLag);
        report.put(ReplicaLag.LAGGING, lagging);
        if (lagging > 0) {
            report.put(ReplicaLag.CATCH_UP, Double.NaN);
        } else if (longestCatchUpNanos != NOT_CATCHING_UP) {
            report.put(ReplicaLag.CATCH_UP, longestCatchUpNanos / 1e9);
        }
    }

    /** Returns the highest lags by series and interval, or no series if nothing was applied. */
    long[][] peaks() {
        return head == 0
                ? new long[0][]
                : Arrays.stream(peaks)
                        .map(series -> Arrays.copyOf(series, interval + 1))
                        .toArray(long[][]::new);
    }

    void mark() {
        markedHead = head;
    }

    /** Returns why the group is not healthy, or null if all members are up and have reached the marked head. */
    @Nullable
    String whyUnhealthy() {
        if (replicas.length == 0) {
            return "no replica had reported an applied entry";
        }
        int[] members = IntStream.range(0, size).filter(this::isTracked).toArray();
        if (Arrays.stream(members).anyMatch(down::get)) {
            mark();
            return "a replica was down";
        } else if (Arrays.stream(members).anyMatch(node -> replicas[node].catchUpStartNanos != NOT_CATCHING_UP)) {
            mark();
            return "a replica had not caught up";
        }
        return Arrays.stream(members).anyMatch(node -> replicas[node].position < markedHead)
                ? "a replica had not caught up"
                : null;
    }
}
