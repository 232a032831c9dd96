package dev.lockstep.raft.invariants;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.raft.SessionOptions;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.Result.Verdict;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that a session with a timeout lasts until it is replaced by name or has been idle for that long, and no longer
 * (dissertation 6.3). All servers would agree on a wrong expiry, and clients may abandon operations after any.
 */
final class SessionsLast extends RaftInvariant {

    private final ReplicaLogs logs;
    private final long maxIdleTicks;
    private final Map<Integer, Session> byClient = new TreeMap<>();
    private long ticks;
    private long lastIndex;

    SessionsLast(Cluster cluster, ReplicaLogs logs, SessionOptions options) {
        super("sessions-last", cluster, RaftEvent.EntriesApplied.class);
        this.logs = logs;
        maxIdleTicks = options.timeout().toNanos() / Math.max(1, options.tickNanos());
        // The initial records are a snapshot at index 1.
        lastIndex = cluster.initialRecords().isEmpty() ? 0 : 1;
    }

    @Override
    void check(int node, RaftEvent event) {
        // A run that resumes from a snapshot leaves a gap, and is not checked.
        if (event instanceof RaftEvent.EntriesApplied applied && applied.firstIndex() <= lastIndex + 1) {
            while (lastIndex < applied.appliedPosition()) {
                int position = (int) (++lastIndex - applied.firstIndex());
                Verdict verdict = applied.result(position).verdict();
                boolean isRejected = verdict == Verdict.EXPIRED || verdict == Verdict.ANOTHER_IS_OPEN;
                if (isRejected == admit(applied.entries().get(position).command()) && logs.isComplete(node)) {
                    throw violation("server " + node + (isRejected ? " rejected" : " accepted") + " entry " + lastIndex
                                    + ", although the log shows that its session is " + (isRejected ? "" : "not ")
                                    + "valid")
                            .rule(isRejected ? "valid-session-rejected" : "invalid-session-accepted")
                            .nodes(node)
                            .index(lastIndex);
                }
            }
        }
    }

    /** Applies a command to the model, and returns whether the sessions allow it. */
    private boolean admit(Command command) {
        if (command instanceof Command.Execute execute) {
            Session session = byClient.get(execute.client());
            if (session == null || session.id != execute.session()) {
                return false;
            }
            session.usedTick = ticks;
        } else if (command instanceof Command.OpenSession open) {
            Session session = byClient.get(open.client());
            if (session != null && session.nonce == open.nonce()) {
                session.usedTick = ticks;
            } else if (open.replaces() == (session == null ? Command.OpenSession.NONE : session.id)) {
                byClient.put(open.client(), new Session(lastIndex, open.nonce(), ticks));
            } else {
                return false;
            }
        } else if (command instanceof Command.Tick) {
            ticks++;
            byClient.values().removeIf(session -> ticks - session.usedTick > maxIdleTicks);
        }
        return true;
    }

    private static final class Session {
        final long id;
        final long nonce;
        long usedTick;

        Session(long id, long nonce, long usedTick) {
            this.id = id;
            this.nonce = nonce;
            this.usedTick = usedTick;
        }
    }
}
