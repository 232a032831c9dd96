package org.example.primarybackup;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.Collections;
import java.util.Objects;
import java.util.TreeMap;
import org.example.primarybackup.PrimaryBackupMessage.Request;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state: the key-value data, and a cache of replies that makes a retried write take effect only once.
 */
final class Table {

    private final TreeMap<String, Value> values = new TreeMap<>();
    private final TreeMap<Integer, Session> answers = new TreeMap<>();
    private long sequence;

    /** Creates an empty table. */
    Table() {}

    /** Restores a table from a snapshot. */
    Table(CopyOfTable copy) {
        sequence = copy.sequence();
        values.putAll(copy.values());
        copy.answers().forEach((client, saved) -> {
            Session session = sessionOf(client);
            session.firstUnanswered = saved.firstUnanswered();
            session.outcomes.putAll(saved.outcomes());
        });
    }

    /** Returns the number of writes applied. */
    long sequence() {
        return sequence;
    }

    /** Returns a snapshot of this table. */
    CopyOfTable copy() {
        TreeMap<Integer, CopyOfTable.Answers> saved = new TreeMap<>();
        answers.forEach((client, session) -> saved.put(
                client,
                new CopyOfTable.Answers(
                        session.firstUnanswered, Collections.unmodifiableSortedMap(new TreeMap<>(session.outcomes)))));
        return new CopyOfTable(
                sequence,
                Collections.unmodifiableSortedMap(new TreeMap<>(values)),
                Collections.unmodifiableSortedMap(saved));
    }

    Outcome read(Get get) {
        return new Outcome(true, values.get(get.key()));
    }

    /** Returns whether the client has already received its reply, so that the request is a late duplicate. */
    boolean isEvicted(int client, long operationId) {
        return operationId < sessionOf(client).firstUnanswered;
    }

    /** Returns the cached outcome of a write, or null if it has not been applied or has been evicted. */
    @Nullable
    Outcome outcome(int client, long operationId) {
        return sessionOf(client).outcomes.get(operationId);
    }

    /** Applies the next write, caches its outcome, and evicts the outcomes that its client has received. */
    Outcome apply(int client, Request write) {
        sequence++;
        Outcome outcome = execute(write.operation());
        Session session = sessionOf(client);
        session.firstUnanswered = Math.max(session.firstUnanswered, write.firstUnanswered());
        session.outcomes.headMap(session.firstUnanswered).clear();
        session.outcomes.put(write.operationId(), outcome);
        return outcome;
    }

    private Outcome execute(KeyValueOperation operation) {
        switch (operation) {
            case Put put -> values.put(put.key(), put.value());
            case Append append -> values.merge(append.key(), append.value(), Value::append);
            case Delete delete -> values.remove(delete.key());
            case CompareAndSet compareAndSet -> {
                Value found = values.get(compareAndSet.key());
                boolean matches = Objects.equals(found, compareAndSet.expected());
                if (matches) {
                    values.put(compareAndSet.key(), compareAndSet.update());
                }
                return new Outcome(matches, found);
            }
            default -> throw new IllegalArgumentException("operation=" + operation + " must be a write");
        }
        return Outcome.DONE;
    }

    private Session sessionOf(int client) {
        return answers.computeIfAbsent(client, id -> new Session());
    }

    private static final class Session {
        private long firstUnanswered;
        private final TreeMap<Long, Outcome> outcomes = new TreeMap<>();
    }
}
