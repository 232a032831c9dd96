package dev.lockstep.server;

import org.jspecify.annotations.Nullable;

/**
 * One connection to the system under test, usually a few calls of the system's own client library. An implementation
 * needs a constructor without parameters, and runs as ordinary blocking code on a simulated client machine.
 *
 * <p>An instance executes one operation at a time. An exception means that the outcome is unknown: the operation may
 * have taken effect, or may do so later. Throw {@link OperationFailedException} if it certainly never will. Never retry
 * a write whose outcome is unknown, because it could take effect twice.
 *
 * <p>Generated workloads use those optional operations that the implementation overrides.
 */
public interface ServerClient {

    /** Opens the connection. Called once, before the first operation. */
    void connect(ClientConfig config) throws Exception;

    /** Returns the value of a key, or null if it has none. */
    @Nullable
    String get(String key) throws Exception;

    /** Sets the value of a key. */
    void put(String key, String value) throws Exception;

    /** Atomically appends to the value of a key, treating an absent key as empty. Optional. */
    default void append(String key, String suffix) throws Exception {
        throw new OperationFailedException("the client does not implement append");
    }

    /**
     * Atomically sets a key to {@code update} if its value equals {@code expected}. Optional.
     *
     * @param expected the expected value, or null to expect an absent key
     * @return the previous value, or null if the key was absent, whether or not the update was applied
     */
    default @Nullable String compareAndSet(String key, @Nullable String expected, String update) throws Exception {
        throw new OperationFailedException("the client does not implement compareAndSet");
    }

    /** Removes a key if it is present. Optional. */
    default void delete(String key) throws Exception {
        throw new OperationFailedException("the client does not implement delete");
    }

    /**
     * Returns whether this instance can still be used after an operation had an unknown outcome. If false, the default,
     * it is closed and replaced, and so are the idle instances of the same client machine. Return true to test the reconnection logic of a client library.
     */
    default boolean isUsable() {
        return false;
    }

    /** Closes the connection. After a timeout, this is called while the interrupted operation may still be running. */
    default void close() throws Exception {}
}
