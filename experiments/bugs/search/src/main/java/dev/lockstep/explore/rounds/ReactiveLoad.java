package dev.lockstep.explore.rounds;

import dev.lockstep.data.Comparators;
import dev.lockstep.protocol.KeyedDraw;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * A light load that reacts to the cluster. A write follows each election, and another client reads each acknowledged key. A client
 * that is cut off with a replica only reads, and so sees what that replica has missed.
 */
final class ReactiveLoad {
    static final int NO_CLIENT = -1;

    private static final int SHARED_KEYS = 4;

    /** The limits on a client's outstanding operations, below which it starts each kind of operation. */
    private static final int ROUTINE = 1;

    private static final int PROBE = 2;
    private static final int URGENT = 3;

    /** The number of keys that one comparison reads from each server. */
    private static final int COMPARED_KEYS = 3;

    private final LiveRun run;
    private final Subject subject;
    private final Operations operations;
    private final IntSupplier currentLeader;
    private final long seed;

    /** The keys that are written once, until the servers have been compared on them. */
    private final Queue<String> uncompared = new ArrayDeque<>();

    /** Starts with two digits, because the bytes of a shorter value could not be followed in an explanation. */
    private int writes = 10;

    private int confined = NO_CLIENT;
    private int leader = -1;
    private Duration nextWrite = Duration.ZERO;

    ReactiveLoad(LiveRun run, Subject subject, Operations operations, long seed) {
        this.run = run;
        this.subject = subject;
        this.operations = operations;
        this.currentLeader = run.leaderOf(subject.group());
        this.seed = seed;
    }

    /** Sets the client that is cut off with a replica, or {@link #NO_CLIENT}. */
    void confine(int client) {
        confined = client;
    }

    /** Returns the latest leader, or a negative number if there has been none. */
    int leader() {
        return leader;
    }

    /** Applies the load for a time. */
    void run(Duration time) {
        runUntil(() -> false, time);
    }

    /** Applies the load until this many new writes have succeeded, and returns whether they have. */
    boolean awaitWrites(int count, BooleanSupplier isInterrupted, Duration limit) {
        operations.countFromNow();
        runUntil(() -> operations.acknowledged() >= count || isInterrupted.getAsBoolean(), limit);
        return operations.acknowledged() >= count;
    }

    /** Applies the load until the condition holds, but at most for a time. */
    void runUntil(BooleanSupplier isDone, Duration limit) {
        Duration end = run.now().plus(limit);
        while (!isDone.getAsBoolean() && run.now().compareTo(end) < 0) {
            if (hasNewLeader()) {
                leader = currentLeader.getAsInt();
                write(URGENT, false);
            }
            probe();
            if (run.now().compareTo(nextWrite) >= 0) {
                nextWrite = run.now().plus(subject.timeouts(write(ROUTINE, false), "interval", 0.005, 0.1));
            }
            run.runUntil(
                    () -> isDone.getAsBoolean() || operations.hasUnread() || hasNewLeader(),
                    Comparators.min(end, nextWrite));
        }
    }

    private boolean hasNewLeader() {
        int now = currentLeader.getAsInt();
        return now >= 0 && now != leader;
    }

    /** Starts a write that the next fault will probably leave undecided. It has its own key, so no later write hides its fate. */
    void writeOnce() {
        write(URGENT, true);
    }

    /** Starts a write unless its client is busy, and returns its draw. */
    private KeyedDraw write(int limit, boolean hasOwnKey) {
        int number = writes++;
        KeyedDraw draw = new KeyedDraw(seed, "explore", "write", number);
        int client = draw.oneOf("client", subject.clients());
        client = client == confined ? other(client) : client;
        if (operations.outstanding(client) < limit) {
            String key = hasOwnKey ? "once" + number : sharedKey(draw, "key");
            if (hasOwnKey) {
                uncompared.add(key);
            }
            run.write(client, subject.write(), key, "v" + number + ";");
        }
        return draw;
    }

    private static String sharedKey(KeyedDraw draw, String purpose) {
        return "k" + draw.below(purpose, SHARED_KEYS);
    }

    private int other(int client) {
        List<Integer> clients = subject.clients();
        return clients.get((clients.indexOf(client) + 1) % clients.size());
    }

    private void probe() {
        while (operations.hasUnread()) {
            Operations.Write write = operations.takeUnread();
            int reader = confined == NO_CLIENT ? other(write.client()) : confined;
            if (subject.servesReads() && operations.outstanding(reader) < PROBE) {
                run.read(reader, write.key(), null);
            }
        }
    }

    /** Waits until no operation is outstanding, but at most for this many timeouts. */
    void drain(double timeouts) {
        run.await(operations::isIdle, subject.timeouts(timeouts));
    }

    /** Lets the cluster come to rest. Then every client reads, so that replicas have served reads of their latest state. */
    void rest(KeyedDraw draw) {
        drain(0.5);
        run.await(() -> false, subject.timeouts(0.05));
        operations.forgetUnread();
        for (int client : subject.clients()) {
            if (subject.servesReads() && client != confined) {
                run.read(client, sharedKey(draw, "key of " + client), null);
            }
        }
        drain(1);
    }

    /** Reads the same keys from each of these servers. No order of the operations explains the reads if the servers differ. */
    void compare(KeyedDraw draw, List<Integer> servers) {
        int first = subject.clients().get(0);
        int client = first == confined ? other(first) : first;
        for (int i = 0; i < COMPARED_KEYS && (i == 0 || !uncompared.isEmpty()); i++) {
            String key = uncompared.isEmpty() ? sharedKey(draw, "compared key") : uncompared.remove();
            servers.forEach(server -> run.read(client, key, subject.ids().within(server)));
            drain(1);
        }
    }

    /** Reads every key that was written. */
    void readAll() {
        for (String key : operations.writtenKeys()) {
            run.read(subject.clients().get(0), key, null);
            drain(1);
        }
    }
}
