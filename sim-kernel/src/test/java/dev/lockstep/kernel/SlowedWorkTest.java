package dev.lockstep.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class SlowedWorkTest {

    private static final int WORK_NANOS = 10_000;
    private static final int FACTOR = 10;
    private static final DiskModel DISK = new DiskModel(Distribution.constant(WORK_NANOS), 0);

    enum Step {
        COMPUTE,
        SYNC,
        FORCE
    }

    private record Job(List<Step> steps, int sizeBytes) implements Message {}

    private record Done(long position, int sizeBytes) implements Message {}

    /** Runs jobs, and checks that its syncs complete in order and are durable. */
    private static final class Worker implements Node {
        private final List<Long> times = new ArrayList<>();
        private long durable;
        private int pending;

        @Override
        public void start(NodeContext context) {
            assertThat(context.storage().endPosition()).isGreaterThanOrEqualTo(durable);
            pending = 0;
            context.charge(CpuWork.NANOSECOND, context.hostServices().isRestart() ? WORK_NANOS : 0);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            times.add(context.monotonicNanos());
            if (message instanceof Done done) {
                assertThat(done.position).isGreaterThan(durable);
                durable = done.position;
                pending--;
                return;
            }
            for (Step step : ((Job) message).steps) {
                context.storage().append(step, 0);
                switch (step) {
                    case COMPUTE -> context.charge(CpuWork.NANOSECOND, WORK_NANOS);
                    case FORCE -> context.storage().force();
                    case SYNC -> {
                        pending++;
                        context.storage().sync(new Done(context.storage().endPosition(), 0));
                    }
                }
            }
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {}
    }

    @Property(seed = "1")
    void workEndsWhenTheIntegralOfItsSpeedSays(
            @ForAll @Size(max = 8) List<Step> steps,
            @ForAll @IntRange(min = 1, max = 500_000) int cpuEnd,
            @ForAll @IntRange(min = 1, max = 500_000) int diskEnd,
            @ForAll boolean hangs) {
        Worker worker = new Worker();
        Simulation simulation = Simulation.builder().build();
        simulation.addNode(context -> worker, CostModel.FREE, DISK);
        simulation.runUntil(0);
        simulation.setCpuFactor(0, FACTOR);
        simulation.setDiskFactor(0, FACTOR);
        simulation.setDiskHung(0, hangs);
        simulation.schedule(cpuEnd, host -> host.setCpuFactor(0, 1));
        simulation.schedule(diskEnd, host -> host.setDiskHung(0, false));
        simulation.schedule(diskEnd, host -> host.setDiskFactor(0, 1));
        simulation.input(0, new Job(steps, 0));
        simulation.input(0, new Job(List.of(), 0));
        simulation.run();

        assertTimes(
                worker,
                steps,
                start -> endOfWork(start, cpuEnd),
                start -> endOfWork(Math.max(start, hangs ? diskEnd : 0), diskEnd));
    }

    /** The functions give the end of one step from its start. */
    private static void assertTimes(
            Worker worker, List<Step> steps, LongUnaryOperator compute, LongUnaryOperator sync) {
        long cpu = 0;
        long disk = 0;
        List<Long> due = new ArrayList<>(List.of(0L));
        for (Step step : steps) {
            disk = step == Step.COMPUTE ? disk : sync.applyAsLong(Math.max(cpu, disk));
            switch (step) {
                case COMPUTE -> cpu = compute.applyAsLong(cpu);
                case FORCE -> cpu = disk;
                case SYNC -> due.add(disk);
            }
        }
        assertThat(worker.times).hasSize(due.size() + 1);
        for (int i = 0; i < due.size(); i++) {
            assertThat(worker.times.get(i + 1)).isCloseTo(Math.max(cpu, due.get(i)), within(20L));
        }
    }

    @Property(seed = "1")
    void aHangHoldsTheSyncsInProgress(
            @ForAll @Size(max = 8) List<Step> steps,
            @ForAll @IntRange(min = 1, max = 80_000) int hangStart,
            @ForAll @IntRange(min = 1, max = 100_000) int hangNanos) {
        Worker worker = new Worker();
        Simulation simulation = Simulation.builder().build();
        simulation.addNode(context -> worker, CostModel.FREE, DISK);
        simulation.expectDiskHang(0);
        simulation.runUntil(0);
        simulation.schedule(hangStart, host -> host.setDiskHung(0, true));
        simulation.schedule(hangStart + hangNanos, host -> host.setDiskHung(0, false));
        simulation.input(0, new Job(steps, 0));
        simulation.input(0, new Job(List.of(), 0));
        simulation.run();

        assertTimes(worker, steps, start -> start + WORK_NANOS, start -> {
            boolean isHeld = start + WORK_NANOS > hangStart && start < hangStart + hangNanos;
            return isHeld ? Math.min(start, hangStart) + hangNanos + WORK_NANOS : start + WORK_NANOS;
        });
    }

    @Property(seed = "1")
    void aSyncThatAHangHoldsIsNeitherConfirmedNorDurable(
            @ForAll boolean isShared, @ForAll boolean blocks, @ForAll boolean crashes) {
        Worker worker = new Worker();
        Simulation simulation = Simulation.builder().build();
        if (isShared) {
            simulation.hooks().shareMachines(new Placement(1, 1, 1, 1, Collections.emptySortedMap()), 1);
        }
        simulation.addNode(context -> worker, CostModel.FREE, DISK);
        simulation.expectDiskHang(0);
        simulation.runUntil(0);
        simulation.input(0, new Job(List.of(blocks ? Step.FORCE : Step.SYNC, Step.SYNC), 0));
        simulation.runUntil(WORK_NANOS / 2);
        simulation.setDiskHung(0, true);
        simulation.runUntil(100 * WORK_NANOS);

        assertThat(worker.durable).isZero();
        assertThat(simulation.hungSyncs(0)).isEqualTo(2);
        if (crashes) {
            simulation.crash(0, DiskFate.LOSE_UNSYNCED);
        }
        simulation.setDiskHung(0, false);
        simulation.runUntil(102 * WORK_NANOS);
        assertThat(worker.durable).isEqualTo(crashes ? 0 : 2);
        assertThat(simulation.hooks().storage(0).endPosition()).isEqualTo(crashes ? 0 : 2);
    }

    private static long endOfWork(long startNanos, long faultEndNanos) {
        long slowNanos = Math.max(0, Math.min(faultEndNanos - startNanos, FACTOR * WORK_NANOS));
        return startNanos + slowNanos + WORK_NANOS - slowNanos / FACTOR;
    }

    @Property(seed = "1")
    void allWorkCompletesSoonAfterAnyFaults(@ForAll long seed, @ForAll boolean isShared) {
        int actions = 100;
        Random random = new Random(seed);
        List<Worker> workers = List.of(new Worker(), new Worker(), new Worker());
        Simulation simulation = Simulation.builder().build();
        if (isShared) {
            simulation.hooks().shareMachines(new Placement(1, 3, 1, 1, Collections.emptySortedMap()), 2);
        }
        workers.forEach(worker -> simulation.addNode(context -> worker, CostModel.FREE, DISK));
        IntStream.range(0, random.nextInt(4)).forEach(simulation::expectDiskHang);
        for (int i = 0; i < actions; i++) {
            simulation.runUntil(simulation.nowNanos() + random.nextInt(3) * (long) WORK_NANOS);
            act(simulation, random.nextInt(3), random);
        }
        for (int node = 0; node < 3; node++) {
            simulation.restart(node);
            simulation.setCpuFactor(node, 1);
            simulation.setDiskFactor(node, 1);
            simulation.setDiskHung(node, false);
        }
        simulation.runUntil(simulation.nowNanos() + 5L * actions * WORK_NANOS);

        for (int node = 0; node < 3; node++) {
            simulation.input(node, new Job(List.of(), 0));
            assertThat(workers.get(node).times).endsWith(simulation.nowNanos());
            assertThat(workers.get(node).pending).isZero();
            assertThat(simulation.cpuNanos(node)).isBetween(0L, simulation.nowNanos());
            assertThat(simulation.diskNanos(node)).isBetween(0L, simulation.nowNanos());
        }
    }

    private static void act(Simulation simulation, int node, Random random) {
        double factor = List.of(1.0, 3.0, 1e6).get(random.nextInt(3));
        switch (random.nextInt(10)) {
            case 0 -> simulation.crash(node, random.nextBoolean() ? DiskFate.KEEP : DiskFate.LOSE_UNSYNCED);
            case 1, 2 -> simulation.restart(node);
            case 3 -> simulation.setCpuFactor(node, factor);
            case 4 -> simulation.setDiskFactor(node, factor);
            case 5 -> simulation.setDiskHung(node, random.nextInt(3) == 0);
            case 6 -> {
                simulation.pause(node);
                simulation.schedule(simulation.nowNanos() + 5 * WORK_NANOS, host -> host.resume(node));
            }
            default ->
                simulation.input(
                        node,
                        new Job(
                                random.ints(4, 0, 3)
                                        .mapToObj(step -> Step.values()[step])
                                        .toList(),
                                0));
        }
    }
}
