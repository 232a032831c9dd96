package dev.lockstep.cluster;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import org.jspecify.annotations.Nullable;

/**
 * Client operations of a {@link TestCluster}. The blocking ones advance virtual time until the response arrives, and throw an
 * {@link AssertionError} if the operation fails or exceeds the cluster's time limit.
 */
public interface KeyValueClient {

    /**
     * Invokes an operation without advancing time.
     *
     * @throws IllegalArgumentException if the protocol does not support it
     */
    ClusterFuture<Outcome> invoke(Operation operation);

    /** Sets a key. */
    default void put(String key, String value) {
        putAsync(key, value).await();
    }

    /** Reads a key; null if it is absent. */
    default @Nullable String get(String key) {
        return getAsync(key).await();
    }

    /** Appends to the value of a key. */
    default void append(String key, String suffix) {
        invoke(new KeyValueOperation.Append(key, Value.of(suffix))).await();
    }

    /** Removes a key. */
    default void delete(String key) {
        invoke(new KeyValueOperation.Delete(key)).await();
    }

    /**
     * Sets a key if it has the expected value, and returns whether it was set.
     *
     * @param expected the expected value, or null if the key is expected to be absent
     */
    default boolean compareAndSet(String key, @Nullable String expected, String update) {
        Value before = expected == null ? null : Value.of(expected);
        return invoke(new KeyValueOperation.CompareAndSet(key, before, Value.of(update)))
                .await()
                .applied();
    }

    /** Invokes a put without advancing time. */
    default ClusterFuture<Outcome> putAsync(String key, String value) {
        return invoke(new KeyValueOperation.Put(key, Value.of(value)));
    }

    /** Invokes a get without advancing time. */
    default ClusterFuture<@Nullable String> getAsync(String key) {
        return invoke(new KeyValueOperation.Get(key)).<@Nullable String>map(outcome -> {
            Value value = outcome.value();
            return value == null ? null : value.text();
        });
    }
}
