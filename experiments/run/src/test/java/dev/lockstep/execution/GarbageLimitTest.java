package dev.lockstep.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class GarbageLimitTest {

    private static final long LIVE = 100;

    private final AtomicLong used = new AtomicLong();
    private final GarbageLimit limit = new GarbageLimit(300, used::get, () -> used.set(LIVE));

    @Test
    void theHeapMayGrowByTwiceWhatIsAlive() {
        assertThat(collectsAt(300)).isFalse();
        assertThat(collectsAt(301)).isTrue();
        assertThat(collectsAt(500)).isFalse();
        assertThat(collectsAt(501)).isTrue();
    }

    @Test
    void noCollectionIsForcedWhileRealThreadsAreMeasured() {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 1m}");
        RealRun run = new RealRun(scenario, 1, Threads.perReplica(), Duration.ZERO);
        AtomicInteger spared = new AtomicInteger();

        run.executeQuietly((nowNanos, endNanos, events) -> {
            spared.addAndGet(collectsAt(1_000) ? 0 : 1);
            run.stop();
        });

        assertThat(spared).hasPositiveValue();
        assertThat(collectsAt(1_000)).isTrue();
    }

    @Test
    void theLimitReturnsWhenTheLastMeasurementEndsEvenIfItFails() {
        assertThatThrownBy(() -> GarbageLimit.suspendedDuring(() -> {
                    GarbageLimit.suspendedDuring(() -> 0);
                    assertThat(collectsAt(1_000)).isFalse();
                    throw new IllegalStateException();
                }))
                .isInstanceOf(IllegalStateException.class);

        assertThat(collectsAt(1_000)).isTrue();
    }

    private boolean collectsAt(long bytes) {
        used.set(bytes);
        limit.enforce();
        return used.get() == LIVE;
    }
}
