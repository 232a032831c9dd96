package dev.lockstep.replication;

import java.nio.ByteBuffer;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The results of the writes that clients may still retry (Raft dissertation, §6.3). Operation ids increase throughout a run, so a
 * session survives a restart of its client.
 */
final class Sessions {

    private final TreeMap<Integer, Session> sessions = new TreeMap<>();

    /** Returns the session of a client, after discarding the results that the client no longer awaits. */
    Session advance(int client, long firstUnanswered) {
        Session session = sessions.computeIfAbsent(client, _ -> new Session());
        session.firstUnanswered = Math.max(session.firstUnanswered, firstUnanswered);
        session.results.headMap(session.firstUnanswered).clear();
        return session;
    }

    byte[] snapshot() {
        Bytes out = new Bytes().putInt(sessions.size());
        sessions.forEach((client, session) -> {
            out.putInt(client).putLong(session.firstUnanswered).putInt(session.results.size());
            session.results.forEach((id, result) -> out.putLong(id).putArray(result));
        });
        return out.toArray();
    }

    void restore(byte[] snapshot) {
        ByteBuffer in = ByteBuffer.wrap(snapshot);
        sessions.clear();
        for (int clients = in.getInt(); clients > 0; clients--) {
            Session session = advance(in.getInt(), in.getLong());
            for (int results = in.getInt(); results > 0; results--) {
                session.save(in.getLong(), Bytes.readArray(in));
            }
        }
    }

    static final class Session {
        private final TreeMap<Long, byte[]> results = new TreeMap<>();
        private long firstUnanswered;

        /** Returns whether the client no longer awaits this operation, which may or may not have been executed. */
        boolean isExpired(long operationId) {
            return operationId < firstUnanswered;
        }

        byte @Nullable [] result(long operationId) {
            return results.get(operationId);
        }

        void save(long operationId, byte[] result) {
            results.put(operationId, result);
        }
    }
}
