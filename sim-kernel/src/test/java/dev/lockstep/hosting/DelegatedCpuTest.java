package dev.lockstep.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class DelegatedCpuTest {

    @Test
    void aVirtualThreadReadsTheElapsedTime() throws InterruptedException, ExecutionException {
        FutureTask<Long> reading = new FutureTask<>(DelegatedCpu::includingOwnNanos);
        long beforeNanos = System.nanoTime();

        Thread.startVirtualThread(reading);

        assertThat(reading.get()).isBetween(beforeNanos, System.nanoTime());
    }
}
