package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.Placement;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Mix;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The statistical tests have fixed seeds, and tolerances of more than three standard errors. */
class SharedMachinesTest {

    private static final int MILLI_NANOS = 1_000_000;
    private static final int ARRIVALS = 100_000;

    /** Enough replicas that a job almost never waits for an earlier one of its own replica. */
    private static final int MANY = 200;

    private enum Kind {
        COMPUTE,
        SYNC,
        FORCE_TWICE,
        SYNCED
    }

    /** A job uses CPU time, and then may write bytes. */
    private record Job(Kind kind, long arrivedNanos, int cpuNanos, int bytes) implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }

        @Override
        public long contentHash() {
            return arrivedNanos;
        }
    }

    /** The start of a computation, or the completion of a sync. */
    private record Served(int node, long atNanos, long waitNanos) {}

    private final List<Served> served = new ArrayList<>();
    private final Simulation simulation = Simulation.builder().build();

    @ParameterizedTest
    @CsvSource({"1, 0.5", "4, 0.7", "16, 0.85"})
    void exponentialJobsWaitAsInAnMmcQueue(int cores, double load) {
        machine(MANY, cores, 0, 0);
        Distribution service = Distribution.exponential(MILLI_NANOS);

        offer(
                MILLI_NANOS / (cores * load),
                now -> new Job(Kind.COMPUTE, now, (int) service.sample(Mix.mix(now, 7)), 0));

        double offered = cores * load;
        double erlangB = 1;
        for (int servers = 1; servers <= cores; servers++) {
            erlangB = offered * erlangB / (servers + offered * erlangB);
        }
        double erlangC = erlangB / (1 - load * (1 - erlangB));
        assertThat(meanWaitNanos()).isCloseTo(erlangC * MILLI_NANOS / (cores - offered), withinPercentage(10));
        assertThat(total(simulation::cpuNanos) / (cores * simulation.nowNanos()))
                .isCloseTo(load, withinPercentage(2));
    }

    @Test
    void constantJobsWaitAsInAnMd1Queue() {
        machine(MANY, 1, 0, 0);
        double load = 0.6;

        offer(MILLI_NANOS / load, now -> new Job(Kind.COMPUTE, now, MILLI_NANOS, 0));

        assertThat(meanWaitNanos()).isCloseTo(load * MILLI_NANOS / (2 * (1 - load)), withinPercentage(5));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"0.2", "1", "20"})
    void groupCommitHasTheUtilizationAndLatencyOfABatchServer(double syncsPerFsync) {
        machine(MANY, 1, MILLI_NANOS, 0);

        offer(MILLI_NANOS / syncsPerFsync, now -> new Job(Kind.SYNC, now, 0, 0));

        // an fsync during which no sync arrives is followed by an idle period
        double utilization = syncsPerFsync / (syncsPerFsync + StrictMath.exp(-syncsPerFsync));
        assertThat(total(simulation::diskNanos) / simulation.nowNanos()).isCloseTo(utilization, withinPercentage(1));
        assertThat(meanWaitNanos()).isCloseTo(MILLI_NANOS * (1 + utilization / 2), withinPercentage(1));
    }

    @Test
    void theThroughputOfAnOverloadedDiskIsItsBandwidth() {
        machine(MANY, 1, MILLI_NANOS, 100);

        offer(MILLI_NANOS / 20.0, now -> new Job(Kind.SYNC, now, 0, 1000));

        assertThat(simulation.nowNanos() / (double) served.size()).isCloseTo(100 * 1000, withinPercentage(1));
    }

    @Test
    void replicasTakeTurnsOnACoreInTheOrderInWhichTheyQueued() {
        machine(3, 1, 0, 0);

        List.of(0, 0, 2, 1, 2).forEach(node -> give(node, Kind.COMPUTE, MILLI_NANOS, 0));
        simulation.run();

        assertThat(served).extracting(Served::node).containsExactly(0, 2, 1, 0, 2);
        assertThat(millis()).containsExactly(0.0, 1.0, 2.0, 3.0, 4.0);
    }

    @Test
    void aReplicaThatCrashesOrPausesWhileItWaitsDoesNotBlockTheCore() {
        machine(4, 1, 0, 0);
        IntStream.range(0, 4).forEach(node -> give(node, Kind.COMPUTE, MILLI_NANOS, 0));

        simulation.crash(1, DiskFate.KEEP);
        simulation.pause(2);
        simulation.runUntil(5 * MILLI_NANOS);
        simulation.restart(1);
        give(1, Kind.COMPUTE, MILLI_NANOS, 0);
        simulation.resume(2);
        simulation.run();

        assertThat(served).extracting(Served::node).containsExactly(0, 3, 1, 2);
        assertThat(millis()).containsExactly(0.0, 1.0, 5.0, 6.0);
    }

    @Test
    void aReplicaThatBlocksOnTheDiskReleasesItsCoreAndPaysForEachFsync() {
        machine(2, 1, 10 * MILLI_NANOS, 0);

        give(0, Kind.FORCE_TWICE, MILLI_NANOS, 0);
        give(1, Kind.COMPUTE, MILLI_NANOS, 0);
        give(0, Kind.COMPUTE, MILLI_NANOS, 0);
        simulation.run();

        assertThat(millis()).containsExactly(1.0, 21.0);
        assertThat(simulation.diskNanos(0)).isEqualTo(20 * MILLI_NANOS);
    }

    @Test
    void waitingSyncsShareTheNextFsyncAndPayForTheirBytesInOrder() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);

        threeSyncs();
        simulation.run();

        assertThat(millis()).containsExactly(11.0, 23.0, 26.0);
        assertThat(total(simulation::diskNanos)).isEqualTo(26.0 * MILLI_NANOS);
    }

    @Test
    void aCrashLosesOnlyTheUnsyncedWritesOfItsOwnReplica() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);
        threeSyncs();

        simulation.runUntil(22 * MILLI_NANOS);
        simulation.crash(0, DiskFate.LOSE_UNSYNCED);
        simulation.crash(1, DiskFate.LOSE_UNSYNCED);
        simulation.runUntil(26 * MILLI_NANOS);
        simulation.crash(2, DiskFate.LOSE_UNSYNCED);

        assertThat(millis()).containsExactly(11.0, 26.0);
        assertThat(IntStream.range(0, 3)
                        .mapToObj(node -> simulation.hooks().storage(node).endPosition()))
                .containsExactly(1L, 0L, 1L);
    }

    @Test
    void aSlowDiskOfOneReplicaDelaysNoOther() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);
        simulation.setDiskFactor(0, 100);

        threeSyncs();
        simulation.run();

        assertThat(millis()).containsExactly(23.0, 26.0, 1100.0);
    }

    @Test
    void aSlowDiskOfAllReplicasIsASlowSharedDisk() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);
        IntStream.range(0, 3).forEach(node -> simulation.setDiskFactor(node, 100));

        threeSyncs();
        simulation.run();

        assertThat(millis()).containsExactly(1100.0, 2300.0, 2600.0);
    }

    @Test
    void aSharedDiskContinuesAtNormalSpeedWhenItsSlowdownEnds() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);
        IntStream.range(0, 3).forEach(node -> simulation.setDiskFactor(node, 100));

        threeSyncs();
        simulation.runUntil(500 * MILLI_NANOS);
        IntStream.range(0, 3).forEach(node -> simulation.setDiskFactor(node, 1));
        give(0, Kind.SYNC, 0, 1);
        simulation.run();

        assertThat(millis()).containsExactly(506.0, 518.0, 521.0, 522.0);
        assertThat(total(simulation::diskNanos)).isEqualTo(522.0 * MILLI_NANOS);
    }

    @Test
    void aCoreIsFreedEarlierWhenASlowdownEnds() {
        machine(2, 1, 0, 0);
        simulation.setCpuFactor(0, 100);

        give(0, Kind.COMPUTE, 10 * MILLI_NANOS, 0);
        give(1, Kind.COMPUTE, 0, 0);
        simulation.runUntil(500 * MILLI_NANOS);
        simulation.setCpuFactor(0, 1);
        simulation.run();

        assertThat(millis()).containsExactly(0.0, 505.0);
        assertThat(simulation.cpuNanos(0)).isEqualTo(505 * MILLI_NANOS);
    }

    @Test
    void theSyncsOfAHungDiskFormOneBatchWhenItRecovers() {
        machine(3, 1, 10 * MILLI_NANOS, MILLI_NANOS);
        IntStream.range(0, 3).forEach(node -> simulation.setDiskHung(node, true));

        threeSyncs();
        simulation.runUntil(500 * MILLI_NANOS);
        IntStream.range(0, 3).forEach(node -> simulation.setDiskHung(node, false));
        simulation.run();

        assertThat(millis()).containsExactly(511.0, 513.0, 516.0);
    }

    @Test
    void aLongCallbackDoesNotReserveTheDisk() {
        machine(2, 2, MILLI_NANOS, 0);

        give(0, Kind.SYNC, 100 * MILLI_NANOS, 0);
        simulation.runUntil(5 * MILLI_NANOS);
        give(1, Kind.SYNC, 0, 0);
        simulation.run();

        assertThat(millis()).containsExactly(6.0, 101.0);
    }

    private void machine(int replicas, int cores, int fsyncNanos, int byteNanos) {
        simulation.hooks().shareMachines(new Placement(1, replicas, 1, 1, Collections.emptySortedMap()), cores);
        DiskModel disk = new DiskModel(Distribution.constant(fsyncNanos), byteNanos);
        for (int i = 0; i < replicas; i++) {
            simulation.addNode(context -> new Worker(), CostModel.FREE, disk);
        }
        simulation.runUntil(0);
    }

    /** Starts a sync of one byte, and during its fsync those of two and three bytes on other replicas. */
    private void threeSyncs() {
        for (int node = 0; node < 3; node++) {
            simulation.runUntil((long) node * MILLI_NANOS);
            give(node, Kind.SYNC, 0, node + 1);
        }
    }

    private void give(int node, Kind kind, int cpuNanos, int bytes) {
        simulation.input(node, new Job(kind, simulation.nowNanos(), cpuNanos, bytes));
    }

    /** Gives Poisson arrivals to the replicas in turn, and runs until all are served. */
    private void offer(double meanGapNanos, LongFunction<Job> jobAt) {
        Distribution gaps = Distribution.exponential(meanGapNanos);
        for (int i = 0; i < ARRIVALS; i++) {
            simulation.runUntil(simulation.nowNanos() + (long) gaps.sample(Mix.mix(i, 1)));
            simulation.input(i % MANY, jobAt.apply(simulation.nowNanos()));
        }
        simulation.run();
        assertThat(served.size()).isEqualTo(ARRIVALS);
    }

    private double meanWaitNanos() {
        return served.stream().mapToLong(Served::waitNanos).average().orElseThrow();
    }

    private List<Double> millis() {
        return served.stream().map(job -> job.atNanos / (double) MILLI_NANOS).toList();
    }

    private double total(IntToLongFunction ofNode) {
        return IntStream.range(0, simulation.nodeCount()).mapToLong(ofNode).sum();
    }

    private final class Worker implements Node {
        @Override
        public void start(NodeContext context) {}

        @Override
        public void receive(NodeContext context, int from, Message message) {
            Job job = (Job) message;
            context.charge(CpuWork.NANOSECOND, job.cpuNanos);
            switch (job.kind) {
                case SYNC -> {
                    context.storage().append(job, job.bytes);
                    context.storage().sync(new Job(Kind.SYNCED, job.arrivedNanos, 0, 0));
                }
                case FORCE_TWICE -> {
                    context.storage().force();
                    context.storage().force();
                }
                case COMPUTE, SYNCED -> {
                    long nowNanos = context.monotonicNanos();
                    served.add(new Served(context.id(), nowNanos, nowNanos - job.arrivedNanos));
                }
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }
}
