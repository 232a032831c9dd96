package dev.lockstep.raft.invariants;

import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.raft.LongList;
import dev.lockstep.raft.RaftEvent;
import dev.lockstep.statemachine.Command;
import dev.lockstep.statemachine.OutcomeDigest;
import dev.lockstep.statemachine.Result;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The operations executed from the replicated log, by session and sequence number. Each index is recorded once, when
 * the first server applies it. Several invariants share one instance, as with {@link ReplicaLogs}.
 */
@LookupOnly("outcomes are found by client")
final class ExecutedOperations {

    private final Map<Integer, SessionOutcomes> byClient = new HashMap<>();
    private long lastIndex;
    private @Nullable RaftEvent latest;
    private Command.@Nullable Execute repeated;

    /** Records the operations that an event applies. Repeated calls with the same event have no effect. */
    @SuppressWarnings("ReferenceEquality")
    void update(RaftEvent event) {
        if (event != latest && event instanceof RaftEvent.EntriesApplied applied) {
            latest = event;
            long first = applied.firstIndex();
            int count = applied.entries().size();
            for (int i = (int) Math.max(0, lastIndex + 1 - first); i < count; i++) {
                if (applied.entries().get(i).command() instanceof Command.Execute execute) {
                    recordExecution(execute, applied.result(i));
                }
            }
            lastIndex = Math.max(lastIndex, first + count - 1);
        }
    }

    /**
     * Returns an operation that was executed twice, or after its client stopped waiting for it; null if there is none.
     */
    Command.@Nullable Execute repeated() {
        return repeated;
    }

    /** Returns the highest index that any server has applied. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns whether the operation was executed with the given outcome. */
    boolean wasExecuted(int client, long session, long sequence, Outcome outcome) {
        SessionOutcomes outcomes = byClient.get(client);
        return outcomes != null
                && outcomes.session == session
                && outcomes.digests.get(sequence) == OutcomeDigest.of(outcome);
    }

    private void recordExecution(Command.Execute execute, Result result) {
        if (result.verdict() == Result.Verdict.EXECUTED) {
            SessionOutcomes outcomes = byClient.get(execute.client());
            if (outcomes == null || outcomes.session < execute.session()) {
                outcomes = new SessionOutcomes(execute.session());
                byClient.put(execute.client(), outcomes);
            }
            outcomes.discardBefore(execute.firstUnanswered());
            if (!outcomes.isNew(execute)) {
                repeated = execute;
            }
            outcomes.digests.set(execute.sequence(), OutcomeDigest.of(result.outcome()));
        }
    }

    /** The outcomes in a client's latest session that the client may still be waiting for. */
    private static final class SessionOutcomes {

        private final long session;
        private final LongList digests = new LongList();
        private long firstUnanswered;

        SessionOutcomes(long session) {
            this.session = session;
        }

        void discardBefore(long sequence) {
            firstUnanswered = Math.max(firstUnanswered, sequence);
            digests.discardBefore(firstUnanswered);
        }

        /**
         * Returns whether the operation may be executed: it has not been executed before, and its client is still
         * waiting.
         */
        boolean isNew(Command.Execute execute) {
            return execute.session() == session
                    && execute.sequence() >= firstUnanswered
                    && digests.get(execute.sequence()) == 0;
        }
    }
}
