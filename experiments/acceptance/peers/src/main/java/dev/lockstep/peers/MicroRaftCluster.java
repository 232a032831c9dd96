package dev.lockstep.peers;

import static dev.lockstep.peers.MemoryBenchmark.KEYS;
import static dev.lockstep.peers.MemoryBenchmark.MEBIBYTE;
import static dev.lockstep.peers.MemoryBenchmark.WRITES;
import static dev.lockstep.peers.MemoryBenchmark.WRITES_PER_SECOND;

import dev.lockstep.peers.MemoryBenchmark.Footprint;
import dev.lockstep.peers.MicroRaftServer.Id;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** MicroRaft's side of the {@link MemoryBenchmark}. Neither the servers nor the measurement use Lockstep. */
final class MicroRaftCluster {

    private static final int TIMEOUT_SECONDS = 20;

    /** The time for the followers to apply the last writes. */
    private static final int DRAIN_MILLIS = 300;

    private final Map<Id, MicroRaftServer> servers = new EnumMap<>(Id.class);

    private MicroRaftCluster() {
        for (Id id : Id.values()) {
            servers.put(id, new MicroRaftServer(id, servers));
        }
    }

    static Footprint measure(int valueBytes) throws InterruptedException {
        MicroRaftCluster cluster = new MicroRaftCluster();
        try {
            return cluster.load(cluster.elect(), new byte[valueBytes]);
        } finally {
            for (MicroRaftServer server : cluster.servers.values()) {
                server.stop();
            }
        }
    }

    private MicroRaftServer elect() throws InterruptedException {
        servers.values().forEach(MicroRaftServer::start);
        for (int second = 0; second < TIMEOUT_SECONDS; second++) {
            TimeUnit.SECONDS.sleep(1);
            for (MicroRaftServer server : servers.values()) {
                if (server.isLeader()) {
                    return server;
                }
            }
        }
        throw new IllegalStateException("MicroRaft elected no leader");
    }

    private Footprint load(MicroRaftServer leader, byte[] request) throws InterruptedException {
        Random keys = new Random(1);
        CountDownLatch pending = new CountDownLatch(WRITES);
        long idleBytes = liveBytes();
        long unmeasuredBytes = 0;
        long startNanos = System.nanoTime();
        for (int write = 0; write < WRITES; write++) {
            LockSupport.parkNanos(startNanos + TimeUnit.SECONDS.toNanos(write) / WRITES_PER_SECOND - System.nanoTime());
            if (write == WRITES_PER_SECOND) {
                unmeasuredBytes = allocatedBytes();
            }
            leader.put(keys.nextInt(KEYS), request, pending::countDown);
        }
        if (!pending.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException("MicroRaft did not commit " + pending.getCount() + " writes");
        }
        Thread.sleep(DRAIN_MILLIS);
        double bytesPerWrite = (double) (allocatedBytes() - unmeasuredBytes) / (WRITES - WRITES_PER_SECOND);
        return new Footprint((liveBytes() - idleBytes) / MEBIBYTE / servers.size(), bytesPerWrite / servers.size());
    }

    private long allocatedBytes() {
        return servers.values().stream()
                .mapToLong(MicroRaftServer::allocatedBytes)
                .sum();
    }

    private static long liveBytes() {
        // the second collection frees what reference processing has released
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .map(MemoryPoolMXBean::getCollectionUsage)
                .filter(Objects::nonNull)
                .mapToLong(MemoryUsage::getUsed)
                .sum();
    }
}
