package dev.lockstep.peers;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A lower bound on the cost of simulating a busy Raft cluster: five servers with a fixed leader, 1 ms links and 10,000
 * operations per second, half of them reads that the leader confirms with a majority.
 *
 * <p>It has the messages, disk syncs and CPU queueing of Lockstep's run, a key-value store per server, one hash per
 * event and one latency histogram. It has no elections, timers, sessions, snapshots, faults, checks or other metrics.
 */
final class RaftFloor {

    private static final int SERVERS = 5;
    private static final int CLIENTS = 5;
    private static final int LEADER = 0;
    private static final int KEYS = 10_000;
    private static final int LOG_CAPACITY = 1 << 14;

    private static final long MEAN_ARRIVAL_NANOS = 100_000;
    private static final long LINK_NANOS = 1_000_000;
    private static final long RECEIVE_NANOS = 4_000;
    private static final long SEND_NANOS = 3_000;
    private static final long SYNC_NANOS = 100_000;
    private static final int SYNC_JITTER_NANOS = 40_000;

    /** The least time between broadcasts, chosen to yield Lockstep's batch size and message count. */
    private static final long BROADCAST_GAP_NANOS = 131_000;

    private enum Kind {
        ARRIVAL,
        REQUEST,
        APPEND,
        APPENDED,
        SYNCED,
        RESPONSE,
        CPU_FREE
    }

    /** A write, or a read if it has no value. */
    private record Operation(
            int client,
            long startNanos,
            String key,
            @Nullable String value) {}

    /**
     * One class for all events, which keeps dispatch to a switch.
     *
     * @param index a log index: the leader's commit index in APPEND, and the durable index in APPENDED and SYNCED
     * @param round the number of the leader's broadcast, which followers echo to confirm reads
     */
    private record Event(
            Kind kind, int from, int to, long index, long round, Operation operation, Operation[] entries) {}

    private record PendingRead(long round, Operation operation) {}

    private static final Operation NO_OPERATION = new Operation(0, 0, "", null);
    private static final Operation[] NO_ENTRIES = {};

    private final SplittableRandom random;
    private final TimeHeap<Event> queue = new TimeHeap<>();
    private final Server[] servers = new Server[SERVERS];
    private final long[] latencyHistogram = new long[1 << 14];
    private long now;
    private long fingerprint;
    private long events;
    private long messages;
    private long entries;
    private long batches;

    RaftFloor(long seed) {
        random = new SplittableRandom(seed);
        for (int id = 0; id < SERVERS; id++) {
            servers[id] = id == LEADER ? new Leader() : new Follower(id);
        }
    }

    Work run(int seconds) {
        long end = TimeUnit.SECONDS.toNanos(seconds);
        queue.add(0, signal(Kind.ARRIVAL, 0, SERVERS, 0, 0));
        while (queue.firstTimeNanos() < end) {
            now = queue.firstTimeNanos();
            Event event = queue.removeFirst();
            switch (event.kind) {
                case ARRIVAL -> invoke(event);
                case RESPONSE -> complete(event);
                default -> servers[event.to].accept(event);
            }
        }
        long operations = 0;
        for (long count : latencyHistogram) {
            operations += count;
        }
        for (Server server : servers) {
            if (server.applied < 0.99 * entries) {
                throw new IllegalStateException("a server applied " + server.applied + " of " + entries + " entries");
            }
        }
        return new Work(operations, events, messages, entries, batches);
    }

    private void invoke(Event arrival) {
        // In Lockstep, the workload's action and the client's input are two events.
        count(arrival);
        count(arrival);
        int client = SERVERS + random.nextInt(CLIENTS);
        String value = random.nextBoolean() ? null : "v" + events;
        Operation operation = new Operation(client, now, "k" + random.nextInt(KEYS), value);
        transmit(new Event(Kind.REQUEST, client, LEADER, 0, 0, operation, NO_ENTRIES));
        queue.add(now + (long) (-MEAN_ARRIVAL_NANOS * Math.log(1 - random.nextDouble())), arrival);
    }

    private void complete(Event response) {
        count(response);
        long bucket = (now - response.operation.startNanos) >> 10;
        latencyHistogram[(int) Math.min(bucket, latencyHistogram.length - 1)]++;
    }

    private void transmit(Event message) {
        messages++;
        queue.add(now + LINK_NANOS, message);
    }

    private void count(Event event) {
        events++;
        long content = event.kind.ordinal() + 31L * event.to + 1_021 * event.index + 65_537 * event.round;
        long hash = (fingerprint ^ now) * 0x9E3779B97F4A7C15L + content;
        fingerprint = hash ^ (hash >>> 29);
    }

    private static Event signal(Kind kind, int from, int to, long index, long round) {
        return new Event(kind, from, to, index, round, NO_OPERATION, NO_ENTRIES);
    }

    /** The highest value that a majority has reached. */
    private static long reachedByMajority(long[] values) {
        long highest = 0;
        for (long candidate : values) {
            int reached = 0;
            for (long value : values) {
                reached += value >= candidate ? 1 : 0;
            }
            highest = reached > SERVERS / 2 ? Math.max(highest, candidate) : highest;
        }
        return highest;
    }

    /** A CPU with an inbox, a disk, a log and a store. Messages depart when the CPU has finished their event. */
    private abstract class Server {

        final int id;
        final Map<String, String> store = new HashMap<>();
        final ArrayDeque<Event> outbox = new ArrayDeque<>();
        long lastIndex;
        long durableIndex;
        long applied;

        private final Operation[] log = new Operation[LOG_CAPACITY];
        private final ArrayDeque<Event> inbox = new ArrayDeque<>();
        private final Event cpuFree;
        private long busyUntil;
        private boolean cpuFreeQueued;
        private boolean syncing;

        Server(int id) {
            this.id = id;
            cpuFree = signal(Kind.CPU_FREE, id, id, 0, 0);
        }

        abstract void handle(Event event);

        void accept(Event event) {
            if (event.kind == Kind.CPU_FREE) {
                cpuFreeQueued = false;
                while (!outbox.isEmpty()) {
                    transmit(outbox.remove());
                }
                if (!inbox.isEmpty()) {
                    execute(inbox.remove());
                }
            } else if (cpuFreeQueued || busyUntil > now) {
                inbox.add(event);
            } else {
                execute(event);
            }
            if (!cpuFreeQueued && !(inbox.isEmpty() && outbox.isEmpty())) {
                cpuFreeQueued = true;
                queue.add(Math.max(now, busyUntil), cpuFree);
            }
        }

        private void execute(Event event) {
            count(event);
            if (event.kind == Kind.SYNCED) {
                syncing = false;
                durableIndex = event.index;
            }
            handle(event);
            busyUntil = now + RECEIVE_NANOS + SEND_NANOS * outbox.size();
        }

        void append(Operation write) {
            log[(int) ++lastIndex & (LOG_CAPACITY - 1)] = write;
        }

        Operation entry(long index) {
            return log[(int) index & (LOG_CAPACITY - 1)];
        }

        /** Starts a sync unless one is in progress; its completion calls this again. */
        void syncUpTo(long index) {
            if (!syncing && durableIndex < index) {
                syncing = true;
                queue.add(now + SYNC_NANOS + random.nextInt(SYNC_JITTER_NANOS), signal(Kind.SYNCED, id, id, index, 0));
            }
        }

        Operation applyNext() {
            Operation write = entry(++applied);
            store.put(write.key, write.value);
            return write;
        }
    }

    private final class Follower extends Server {

        private long round;

        Follower(int id) {
            super(id);
        }

        @Override
        void handle(Event event) {
            if (event.kind == Kind.APPEND) {
                round = event.round;
                for (Operation write : event.entries) {
                    append(write);
                }
                while (applied < Math.min(event.index, lastIndex)) {
                    applyNext();
                }
            }
            syncUpTo(lastIndex);
            // New entries are acknowledged after their sync, and an empty APPEND at once.
            if (event.entries.length == 0) {
                outbox.add(signal(Kind.APPENDED, id, LEADER, durableIndex, round));
            }
        }
    }

    private final class Leader extends Server {

        private final long[] matchIndex = new long[SERVERS];
        private final long[] echoedRound = new long[SERVERS];
        private final ArrayDeque<PendingRead> reads = new ArrayDeque<>();
        private long sentIndex;
        private long round;
        private long confirmedRound;
        private long nextBroadcastNanos;

        Leader() {
            super(LEADER);
        }

        @Override
        void handle(Event event) {
            switch (event.kind) {
                case REQUEST -> request(event.operation);
                case SYNCED -> {
                    syncUpTo(sentIndex);
                    acknowledge(LEADER, durableIndex, round);
                }
                default -> acknowledge(event.from, event.index, event.round);
            }
        }

        private void request(Operation operation) {
            if (operation.value == null) {
                reads.add(new PendingRead(round + 1, operation));
            } else {
                append(operation);
            }
            // A read needs a broadcast of its own only if none is in flight.
            if (operation.value != null || confirmedRound == round) {
                broadcast();
            }
        }

        private void acknowledge(int server, long index, long echoed) {
            matchIndex[server] = index;
            echoedRound[server] = Math.max(echoedRound[server], echoed);
            long commitIndex = reachedByMajority(matchIndex);
            while (applied < commitIndex) {
                respond(applyNext(), applied);
            }
            confirmedRound = reachedByMajority(echoedRound);
            while (!reads.isEmpty() && reads.element().round <= confirmedRound) {
                Operation read = reads.remove().operation;
                respond(read, store.get(read.key) == null ? 0 : 1);
            }
            if (sentIndex < lastIndex) {
                broadcast();
            }
        }

        private void broadcast() {
            if (now < nextBroadcastNanos) {
                return;
            }
            nextBroadcastNanos = now + BROADCAST_GAP_NANOS;
            Operation[] batch = new Operation[(int) (lastIndex - sentIndex)];
            for (int i = 0; i < batch.length; i++) {
                batch[i] = entry(++sentIndex);
            }
            entries += batch.length;
            batches += batch.length > 0 ? 1 : 0;
            echoedRound[LEADER] = ++round;
            for (int follower = LEADER + 1; follower < SERVERS; follower++) {
                outbox.add(new Event(Kind.APPEND, LEADER, follower, applied, round, NO_OPERATION, batch));
            }
            syncUpTo(sentIndex);
        }

        private void respond(Operation operation, long result) {
            outbox.add(new Event(Kind.RESPONSE, LEADER, operation.client, result, 0, operation, NO_ENTRIES));
        }
    }
}
