package dev.lockstep.scenario.real;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResourceValuesTest {

    @ParameterizedTest
    @CsvSource({
        "resources.live_heap_max_mib, false",
        "resources.threads_max, false",
        "process.max.live_heap_mib, false",
        "process.node0.heap_trend_mib_per_minute, false",
        "process.max.threads, false",
        "process.max.allocated_mib_per_second, true",
        "process.max.cpu_seconds, true",
        "resources.gc_paused_ms, true",
        "latencyP99Millis, true"
    })
    void aBusyMachineDistortsAllButTheAmountsOfMemoryAndThreads(String metric, boolean isDistorted) {
        assertThat(ResourceValues.dependsOnSpeed(metric)).isEqualTo(isDistorted);
    }
}
