package dev.lockstep.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class OrderedExecutorTest {
    private final OrderedExecutor<Integer> pool = new OrderedExecutor<>("test-worker", 1);
    private final CountDownLatch gate = new CountDownLatch(1);

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    void resultsAndFailuresArriveInSubmissionOrderWhenLaterTasksEndFirst() {
        pool.submit(this::awaitGate);
        pool.submit(() -> {
            throw new StackOverflowError("planted");
        });
        pool.submit(this::openGate);
        pool.growTo(2);

        assertThat(pool.take()).isEqualTo(-1);
        assertThatThrownBy(pool::take).isInstanceOf(StackOverflowError.class);
        assertThat(pool.take()).isEqualTo(-2);
    }

    @Test
    void discardedTasksDoNotStart() {
        AtomicInteger started = new AtomicInteger();
        pool.submitAll(List.of(this::awaitGate, started::incrementAndGet, started::incrementAndGet));
        pool.discard(2);
        gate.countDown();

        assertThat(pool.take()).isEqualTo(1);
        assertThat(pool.pending()).isZero();
    }

    @Test
    void aBatchIsHalfOfAFairShareAndStaysOnItsWorker() throws InterruptedException {
        CountDownLatch reserved = new CountDownLatch(1);
        List<Callable<Integer>> tasks = new ArrayList<>(Collections.nCopies(6, pool::worker));
        tasks.set(0, () -> {
            pool.reserve(100);
            reserved.countDown();
            return awaitGate();
        });
        tasks.set(5, this::openGate);
        pool.submitAll(tasks);
        reserved.await();
        pool.growTo(2);

        assertThat(Stream.generate(pool::take).limit(6)).containsExactly(-1, 0, 0, 1, 1, -2);
    }

    @Test
    void anInterruptedOwnerStopsWaitingAndKeepsItsFlag() {
        pool.submit(this::awaitGate);
        Thread.currentThread().interrupt();

        assertThatThrownBy(pool::take).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    private int awaitGate() throws InterruptedException {
        gate.await();
        return -1;
    }

    private int openGate() {
        gate.countDown();
        return -2;
    }

    @Test
    void aCallerCanStopWaitingForATaskThatNeverPolls() {
        assertThatThrownBy(() -> OrderedExecutor.callUnless(() -> true, new SynchronousQueue<String>()::take))
                .isInstanceOf(CancellationException.class);
    }
}
