package dev.lockstep.statemachine;

import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.Operation;
import dev.lockstep.random.Mix;

/** A command that the replicas order and apply. Immutable. */
public sealed interface Command {

    /** Returns the size on the wire and on disk. */
    int sizeBytes();

    /** Returns a hash of the content, as in {@link dev.lockstep.node.Message#contentHash()}. */
    long contentHash();

    /** A command with no effect. A new leader commits one to learn the commit index (Raft paper, section 8). */
    record NoOp() implements Command {

        /** The shared instance. */
        public static final NoOp INSTANCE = new NoOp();

        private static final long HASH = ContentHash.hash("no-op");

        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return HASH;
        }
    }

    /**
     * A tick of the logical clock, proposed periodically by the leader. Sessions that are unused for too many ticks
     * expire at the same log index on all replicas, regardless of their local clocks.
     */
    record Tick() implements Command {

        /** The shared instance. */
        public static final Tick INSTANCE = new Tick();

        private static final long HASH = ContentHash.hash("tick");

        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return HASH;
        }
    }

    /**
     * Opens a session for a client, replacing its current one. The command takes effect only if {@code replaces} names
     * the current session. Otherwise a delayed request from an earlier incarnation of the client could close the
     * session of the current one.
     *
     * @param client the id of the client node
     * @param nonce distinguishes this incarnation of the client from earlier ones. A duplicate with the same nonce does
     *     not open a second session
     * @param replaces the id of the client's current session, or {@link #NONE}
     */
    record OpenSession(int client, long nonce, long replaces) implements Command {

        /** The id that means no session. */
        public static final long NONE = 0;

        private static final long KIND = ContentHash.hash("open-session");

        @Override
        public int sizeBytes() {
            return replaces == NONE ? 12 : 20;
        }

        @Override
        public long contentHash() {
            long hash = Mix.mix(Mix.mix(KIND, client), nonce);
            return replaces == NONE ? hash : Mix.mix(hash, replaces);
        }
    }

    /**
     * Executes a client's operation within its session.
     *
     * @param client the id of the client node
     * @param session the id of the session
     * @param sequence the sequence number of the operation within the session, starting at 1
     * @param firstUnanswered the lowest sequence number for which the client still awaits a response. Earlier responses
     *     may be discarded, and earlier operations must no longer be executed
     * @param operation the operation to execute
     */
    record Execute(int client, long session, long sequence, long firstUnanswered, Operation operation)
            implements Command {

        private static final long KIND = ContentHash.hash("execute");

        @Override
        public int sizeBytes() {
            return 28 + operation.sizeBytes();
        }

        @Override
        public long contentHash() {
            long hash = Mix.mix(Mix.mix(KIND, client), session);
            return Mix.mix(Mix.mix(Mix.mix(hash, sequence), firstUnanswered), operation.contentHash());
        }
    }
}
