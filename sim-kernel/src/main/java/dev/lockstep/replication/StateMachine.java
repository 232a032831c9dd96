package dev.lockstep.replication;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Outcome;

/**
 * The application that a library replicates. It must be deterministic, and it starts empty in each incarnation of a server. A class
 * that is named in an option must be public and have a public constructor without parameters.
 *
 * <p>{@link #encode} and {@link #decode} translate between the workload and the application's own commands, so that its responses can
 * be checked for linearizability. They must not depend on the state. The specification is that of {@link KeyValueOperation}, so
 * another service, such as a counter, must replace that check with an invariant of its own.
 */
public interface StateMachine {

    /** Executes a committed command and returns its result. {@link ReplicaState} has filtered out retries. */
    byte[] apply(byte[] command);

    /** Executes a read-only command and returns its result. */
    byte[] query(byte[] query);

    /** Serializes the whole state. */
    byte[] snapshot();

    /** Replaces the whole state with a {@link #snapshot}. */
    void restore(byte[] snapshot);

    /**
     * Encodes an operation as a command: for {@link #query} if the operation is read-only, and otherwise for
     * {@link #apply}.
     */
    byte[] encode(KeyValueOperation operation);

    /** Decodes the result of an operation's command into its outcome. */
    Outcome decode(KeyValueOperation operation, byte[] result);

    /**
     * Returns a hash that is equal for equal states; by default, the hash of the snapshot. Override it if equal states
     * can have different snapshots, as with a hash table.
     */
    default long stateHash() {
        return Bytes.hash(snapshot());
    }
}
