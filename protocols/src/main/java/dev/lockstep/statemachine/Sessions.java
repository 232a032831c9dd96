package dev.lockstep.statemachine;

import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkSame;

import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica's session table, with at most one session per client. When the table is full, the least recently used
 * session is evicted. Sessions also expire after too many ticks without use. Both use and time come from the log, so
 * all replicas expire the same session at the same index (Ongaro 2014, section 6.3).
 */
final class Sessions {

    private final int capacity;
    private final int ticksToLast;
    private @Nullable Session[] byClient = new Session[8];
    private int count;
    private @Nullable Session oldest;
    private @Nullable Session newest;
    /** The sum of the hashes of all sessions. */
    private long hash;
    /** The number of ticks applied so far. */
    private long ticks;

    Sessions(int capacity, int ticksToLast) {
        if (capacity < 1) {
            throw new IllegalArgumentException("capacity=" + capacity + " must be at least 1");
        }
        if (ticksToLast < 1) {
            throw new IllegalArgumentException("ticksToLast=" + ticksToLast + " must be at least 1");
        }
        this.capacity = capacity;
        this.ticksToLast = ticksToLast;
    }

    int count() {
        return count;
    }

    /**
     * Opens a session in place of the one that the command names, or renews the one with the same nonce. Returns false
     * if the command does not name the client's current session.
     */
    boolean open(long id, Command.OpenSession command) {
        int client = command.client();
        Session known = ofClient(client);
        if (known != null && known.nonce() == command.nonce()) {
            beforeChange(known);
            use(known, id);
            afterChange(known);
            return true;
        }
        if (openId(client) != command.replaces()) {
            return false;
        }
        if (known != null) {
            remove(known);
        } else if (count == capacity && oldest != null) {
            remove(oldest);
        }
        checkBelow(count, capacity, "the sessions fit the capacity");
        add(new Session(id, client, command.nonce(), ticks));
        return true;
    }

    /** Advances the logical clock, and expires the sessions that have been idle for too long. */
    void tick() {
        checkState();
        ticks++;
        while (oldest != null && ticks - oldest.usedTick() > ticksToLast) {
            remove(oldest);
        }
    }

    long ticks() {
        return ticks;
    }

    /** Replaces all sessions with those of a snapshot. */
    void restore(List<SessionState> states, long ticksSoFar) {
        ticks = ticksSoFar;
        while (oldest != null) {
            remove(oldest);
        }
        for (SessionState state : states) {
            add(Session.restored(state));
        }
    }

    /** Returns copies of the sessions for a snapshot, least recently used first. */
    List<SessionState> states() {
        checkState();
        List<SessionState> states = new ArrayList<>(count);
        for (Session session = oldest; session != null; session = session.newer) {
            states.add(session.state());
        }
        return states;
    }

    /** Returns a hash of all sessions, including the order and time of their last use. */
    long hash() {
        return ticks == 0 ? hash : Mix.mix(hash, ticks);
    }

    /** Subtracts a session from the hash before it is modified. {@link #afterChange} adds it back. */
    void beforeChange(Session session) {
        hash -= session.hash();
    }

    /** Adds a session to the hash after it was modified. */
    void afterChange(Session session) {
        hash += session.hash();
    }

    /** Asserts that the list, the count and the hash describe the same sessions. */
    private void checkState() {
        int linked = 0;
        long sum = 0;
        for (Session each = oldest; each != null; each = each.newer) {
            checkAtMost(ticks - each.usedTick(), ticksToLast, "an idle session expires");
            checkAtMost(++linked, count, "only open sessions are listed");
            sum += each.hash();
        }
        checkEqual(linked, count, "all open sessions are listed");
        checkEqual(sum, hash, "the hash covers the current sessions");
    }

    private void add(Session opened) {
        int client = opened.client();
        if (client >= byClient.length) {
            byClient = Arrays.copyOf(byClient, Math.max(client + 1, 2 * byClient.length));
        }
        checkSame(byClient[client], null, "a client has one session");
        byClient[client] = opened;
        count++;
        link(opened);
        afterChange(opened);
    }

    /** Returns a session, or null if it has expired or was never opened. */
    @Nullable
    Session find(int client, long id) {
        Session session = ofClient(client);
        return session != null && session.id() == id ? session : null;
    }

    /**
     * Marks a session as used by the entry at {@code index}. Must be called between {@link #beforeChange} and
     * {@link #afterChange}.
     */
    void use(Session session, long index) {
        session.used(index, ticks);
        if (session != newest) {
            unlink(session);
            link(session);
        }
        checkSame(newest, session, "the session in use is evicted last");
    }

    /** Returns a client's open session, or null. */
    @Nullable
    Session ofClient(int client) {
        return client < byClient.length ? byClient[client] : null;
    }

    /** Returns the id of a client's open session, or {@link Command.OpenSession#NONE}. */
    long openId(int client) {
        Session session = ofClient(client);
        return session == null ? Command.OpenSession.NONE : session.id();
    }

    private void remove(Session session) {
        checkSame(byClient[session.client()], session, "only an open session is removed");
        beforeChange(session);
        unlink(session);
        byClient[session.client()] = null;
        count--;
        checkAtMost(0, count, "the number of sessions is not negative");
    }

    private void link(Session session) {
        session.older = newest;
        session.newer = null;
        if (newest != null) {
            newest.newer = session;
        } else {
            oldest = session;
        }
        newest = session;
    }

    private void unlink(Session session) {
        if (session.older != null) {
            session.older.newer = session.newer;
        } else {
            oldest = session.newer;
        }
        if (session.newer != null) {
            session.newer.older = session.older;
        } else {
            newest = session.older;
        }
    }
}
