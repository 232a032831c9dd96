package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskModel;
import dev.lockstep.kernel.Probe;
import dev.lockstep.kernel.Probe.Text;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Detects executed work by the bytes that it allocates, which are at least those of a digest. */
class CryptographyTest {

    private static final int DIGEST_BYTES = 32;

    @ParameterizedTest
    @CsvSource({
        "DIGEST, 500, false",
        "MAKE_MAC, 500, false",
        "CHECK_MAC, 500, true",
        "SIGN, 3, true",
        "CHECK_SIGNATURE, 3, false"
    })
    void replicasAndClientsExecuteEachChargedUnitOnlyOnRequest(CpuWork kind, int times, boolean isClient) {
        assertThat(allocatedBytes(true, kind, times, isClient)).isGreaterThan(Math.max(10_000, times * DIGEST_BYTES));
        assertThat(allocatedBytes(false, kind, times, isClient)).isLessThan(10_000);
    }

    @ParameterizedTest
    @CsvSource({"APPLY", "SNAPSHOT_KIB", "NANOSECOND"})
    void otherWorkIsOnlyCounted(CpuWork kind) {
        assertThat(allocatedBytes(true, kind, 500, false)).isLessThan(10_000);
    }

    private static long allocatedBytes(boolean executes, CpuWork kind, int times, boolean isClient) {
        RealTimeHost host = RealTimeHost.builder().executeCryptography(executes).build();
        AtomicLong bytes = new AtomicLong(-1);
        Probe node = new Probe() {
            @Override
            public void receive(NodeContext context, int from, Message message) {
                // the first charge loads classes
                context.charge(kind, 1);
                ThreadUse before = ThreadUse.of(Thread.currentThread());
                context.charge(kind, times);
                ThreadUse after = ThreadUse.of(Thread.currentThread());
                bytes.set(Objects.requireNonNull(after.since(before).allocatedBytes()));
                host.stop();
            }
        };
        host.addReplica(context -> isClient ? new Probe() : node, DiskModel.INSTANT);
        host.addClient(context -> isClient ? node : new Probe());
        host.schedule(1_000_000, at -> at.input(isClient ? 1 : 0, Text.of("charge")));
        host.run(Duration.ofMinutes(5));

        assertThat(bytes.get()).isNotNegative();
        return bytes.get();
    }
}
