package dev.lockstep.peers;

import dev.lockstep.peers.WriteLoad.Variant;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * One run of Kafka's Raft simulation. It drives the private classes of the published {@code RaftEventSimulationTest},
 * with the polling, delivery and write intervals of that test.
 *
 * <p>Kafka validates the committed data of all nodes whenever its scheduler returns, so a run calls it only once.
 */
final class KafkaRaft {

    private static final String TEST = "org.apache.kafka.raft.RaftEventSimulationTest";

    /** Kafka's scheduler has only periodic actions. One with this period does not recur within a run. */
    private static final int ONCE_MILLIS = Integer.MAX_VALUE;

    private final WriteLoad load;
    private final long seed;
    private final Reflected test = Reflected.create(TEST);
    private final Reflected cluster;
    private final Reflected scheduler;

    /** The epoch in which the leader crashed, or -1. */
    private long crashedEpoch = -1;

    KafkaRaft(WriteLoad load, long seed) {
        this.load = load;
        this.seed = seed;
        cluster = Reflected.create(TEST + "$Cluster", WriteLoad.VOTERS, 0, seed);
        scheduler = load.variant() == Variant.UNCHECKED
                ? Reflected.create(
                        TEST + "$EventScheduler",
                        cluster.get("random").target(),
                        cluster.get("time").target())
                : test.call("schedulerWithDefaultInvariants", cluster.target());
    }

    Work run() {
        Reflected router = Reflected.create(TEST + "$MessageRouter", cluster.target());
        cluster.run("startAll");
        if (load.variant() == Variant.UNCHECKED) {
            // The state machine takes a snapshot when it is ten entries past this offset.
            nodes().forEach(node -> node.get("counter").set("lastOffsetSnapshotted", Long.MAX_VALUE / 2));
        }
        test.run("schedulePolling", scheduler.target(), cluster.target(), 3, 5);
        scheduler.run("schedule", router.action("deliverAll"), 0, 2, 1);
        scheduler.run("schedule", writes(), 0, 2, 3);
        Supplier<Boolean> done = cluster.query(Boolean.class, "allReachedHighWatermark", (long) load.entries());
        scheduler.run("runUntil", load.variant() == Variant.LEADER_CRASH ? crashingHalfway(done) : done);
        return verifiedWork();
    }

    private Runnable writes() {
        Runnable write = Reflected.create(TEST + "$SequentialAppendAction", cluster.target())
                .as(Runnable.class);
        return () -> {
            for (int i = 0; i < load.writesPerTick(); i++) {
                write.run();
            }
        };
    }

    /** Adds the crash to the exit condition, which the scheduler evaluates after every event. */
    private Supplier<Boolean> crashingHalfway(Supplier<Boolean> done) {
        Supplier<Boolean> halfway = cluster.query(Boolean.class, "anyReachedHighWatermark", load.entries() / 2L);
        return () -> {
            if (crashedEpoch >= 0) {
                return done.get();
            }
            if (halfway.get()) {
                crashedEpoch = epoch();
                int leader = cluster.call("latestLeader").as(OptionalInt.class).orElseThrow();
                cluster.run("kill", leader);
                Runnable restart = cluster.action("start", leader);
                scheduler.run("schedule", restart, WriteLoad.RESTART_AFTER_MILLIS, ONCE_MILLIS, 0);
            }
            return false;
        };
    }

    /**
     * Counts the writes that the most advanced node has applied. Each write increments a replicated counter, whose
     * state machine throws if a value is skipped or repeated.
     */
    private Work verifiedWork() {
        List<Reflected> nodes = nodes();
        require(nodes.size() == WriteLoad.VOTERS, "a node is down");
        require(epoch() > crashedEpoch, "no election followed the crash");
        var applied = nodes.stream()
                .mapToLong(node -> node.get("counter").get("committed").asLong())
                .summaryStatistics();
        // The high watermark also counts control records, and a follower applies entries when it is next polled.
        require(applied.getMin() >= 0.9 * load.entries(), "a node applied only " + applied.getMin() + " writes");
        Reflected log = nodes.get(0).get("log");
        long entries = log.call("endOffset").call("offset").asLong();
        long batches =
                log.call("readBatches", 0L, OptionalLong.empty()).as(List.class).size();
        long events = scheduler.get("eventIdGenerator").asLong()
                - scheduler.get("queue").as(Collection.class).size();
        // Kafka numbers only its requests. Each has a response, unless its receiver is down.
        long messages = 2 * cluster.get("correlationIdCounter").asLong();
        return new Work(applied.getMax(), events, messages, entries, batches);
    }

    private long epoch() {
        return nodes().stream()
                .mapToLong(
                        node -> node.get("client").call("quorum").call("epoch").asLong())
                .max()
                .orElseThrow();
    }

    private List<Reflected> nodes() {
        Collection<?> running = cluster.call("running").as(Collection.class);
        return running.stream().map(Reflected::new).toList();
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalStateException("Kafka, " + load.name() + ", seed " + seed + ": " + problem);
        }
    }
}
