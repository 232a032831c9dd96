package org.example.guests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Transmission;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.random.Distribution;
import dev.lockstep.threads.GuestProgram;
import dev.lockstep.threads.scheduler.JdkInternals;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Pins the runs of the thread runtime.
 */
@Tag("golden")
class GoldenRunsTest {
    private static final String ROW =
            "threads=7dfb8b03 preempted=9450e30e files=b7afdbe3 sockets=7f91ff20 environment=82cdc6dc";

    private static final long STEP_NANOS = 1_000_000;
    private static final long FAULT_INTERVAL_NANOS = 900 * STEP_NANOS;
    private static final Duration SHORT = Duration.ofMillis(4500);

    /** Includes a writeback, and enough torn disks for their rarer outcomes. */
    private static final Duration LONG = Duration.ofSeconds(90);

    private static final DiskModel DISK = new DiskModel(Distribution.constant(STEP_NANOS), 1);

    @Test
    void theRecordedRunsRepeat() {
        int jdk = Runtime.version().feature();
        Assumptions.assumeTrue(JdkInternals.isSupported(jdk), "this JDK is not supported");
        GuestProgram threads = GuestProgram.of(GoldenGuests.Threads.class);
        GuestProgram sockets = GuestProgram.of(GoldenGuests.Sockets.class)
                .withPreemption(2)
                .withSocketBuffer(4096)
                .withShortTransfers(3);

        String row = "threads=" + digest(threads, SHORT)
                + " preempted=" + digest(threads.withPreemption(3), SHORT)
                + " files=" + digest(GuestProgram.of(GoldenGuests.Disk.class), LONG)
                + " sockets=" + digest(sockets, SHORT)
                + " environment=" + digest(GuestProgram.of(GoldenGuests.Environment.class), SHORT);

        assertThat(row).as("a change of behaviour needs a new runtime revision").isEqualTo(ROW);
    }

    /** Hashes the output as well, because the fingerprint does not cover the order of threads within an event. */
    private static String digest(GuestProgram program, Duration length) {
        Hasher hasher = Hashing.sha256().newHasher();
        Simulation simulation = Simulation.builder()
                .seed(1)
                .nodeFailures(NodeFailures.CRASH) // only a tolerated exit runs the shutdown hooks
                .network(GoldenRunsTest::delayOrDrop)
                .observer((timeNanos, node, event) -> {
                    if (event instanceof Script.Said said) {
                        hasher.putLong(timeNanos).putInt(node).putString(said.text(), UTF_8);
                    } else if (event instanceof NodeLifecycle.Failed failed) {
                        assertThat(failed.detail()).as("only the intended exit").contains("status 7");
                    }
                })
                .build();
        try {
            simulation.addNode(context -> program.withHosts(2).node(), CostModel.FREE, DISK);
            simulation.addNode(context -> program.withHosts(2).node(), CostModel.FREE, DISK);
            scheduleFaults(simulation, length);
            simulation.runUntil(length.toNanos());
            return hasher.putLong(simulation.fingerprint()).hash().toString().substring(0, 8);
        } finally {
            simulation.close();
        }
    }

    private static void delayOrDrop(Transmission message) {
        if (Math.floorMod(message.draw(0), 12) != 0) {
            message.deliver(message.sentNanos() + STEP_NANOS + Math.floorMod(message.draw(1), 20 * STEP_NANOS));
        }
    }

    private static void scheduleFaults(Simulation simulation, Duration length) {
        List<Runnable> faults = List.of(
                () -> simulation.crash(0, DiskFate.TORN_TAIL),
                () -> simulation.kill(0),
                () -> simulation.crash(0, DiskFate.LOSE_UNSYNCED),
                () -> simulation.crash(0, DiskFate.TORN_TAIL));
        for (int i = 1; i * FAULT_INTERVAL_NANOS < length.toNanos(); i++) {
            Runnable fault = faults.get((i - 1) % faults.size());
            simulation.schedule(i * FAULT_INTERVAL_NANOS, host -> fault.run());
            simulation.schedule(i * FAULT_INTERVAL_NANOS + 300 * STEP_NANOS, host -> host.restart(0));
        }
    }
}
