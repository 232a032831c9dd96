package dev.lockstep.measure;

import static dev.lockstep.measure.StablePeriod.NEVER;

import dev.lockstep.protocol.OperationKind;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The operations that one client has invoked since its last success: all of them, or those of one kind. */
final class UnservedOperations {

    final int client;

    /** Null for all kinds. */
    final @Nullable OperationKind kind;

    boolean hasEverSucceeded;

    /** When the first was invoked; {@link StablePeriod#NEVER} if there is none. */
    long sinceNanos = NEVER;

    int invoked;
    int pending;
    long lastFailureNanos;

    /** The group's counts of invocations and of prompt successes at {@link #sinceNanos}. */
    long groupInvoked;

    long groupServed;

    /** {@link StablePeriod#faultyNanos} at that time. */
    long faultyNanos;

    /** Of those invoked while progress was owed: how many are pending, and how many have failed. */
    int owedPending;

    int owedFailures;
    long firstOwedNanos = NEVER;

    /** Since when too many of those have been pending for lost messages to explain it. */
    long backlogSinceNanos = NEVER;

    UnservedOperations(int client, @Nullable OperationKind kind) {
        this.client = client;
        this.kind = kind;
    }

    /**
     * Adds an operation.
     *
     * @param backlog how many pending operations lost messages cannot explain; 0 if no progress is owed
     */
    void invoke(long timeNanos, int backlog) {
        sinceNanos = Math.min(sinceNanos, timeNanos);
        invoked++;
        pending++;
        if (backlog > 0) {
            firstOwedNanos = Math.min(firstOwedNanos, timeNanos);
            if (++owedPending == backlog) {
                backlogSinceNanos = timeNanos;
            }
        }
    }

    /** Ends an operation without success. One that precedes the last success is ignored. */
    void fail(long timeNanos, long invokedNanos, int backlog) {
        if (invokedNanos < sinceNanos || pending == 0) {
            return;
        }
        pending--;
        lastFailureNanos = timeNanos;
        if (invokedNanos >= firstOwedNanos) {
            owedFailures++;
            if (--owedPending < backlog) {
                backlogSinceNanos = NEVER;
            }
        }
    }

    /** Forgets the operations, after a success or a crash of the client. */
    void clear() {
        sinceNanos = NEVER;
        invoked = 0;
        pending = 0;
        excuse();
    }

    /** Forgets that progress was owed. */
    void excuse() {
        owedPending = 0;
        owedFailures = 0;
        firstOwedNanos = NEVER;
        backlogSinceNanos = NEVER;
    }

    /** The last time at which the client wanted a response. */
    long wantedUntil(long nowNanos) {
        return pending > 0 ? nowNanos : lastFailureNanos;
    }

    /** Such as {@code no put of client 4 succeeded}. */
    String symptom() {
        String name = kind == null
                ? "operation"
                : kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        return "no " + name + " of client " + client + " succeeded";
    }
}
