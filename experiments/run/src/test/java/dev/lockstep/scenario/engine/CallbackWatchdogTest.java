package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.kernel.SimulationHooks.Running;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallbackWatchdogTest {

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallbackThatWaitsIsAbortedUnlessADebuggerMayHaveStoppedIt(boolean isDebugged) {
        WaitingCallback callback = new WaitingCallback();
        CallbackWatchdog.Sampler sampler = new CallbackWatchdog.Sampler() {
            @Override
            public boolean mayBeSuspended() {
                return isDebugged;
            }
        };

        try (CallbackWatchdog watchdog =
                CallbackWatchdog.start(callback, Duration.ofMillis(100), stuck -> {}, sampler)) {
            Uninterruptibles.awaitUninterruptibly(callback.polls);

            assertThat(watchdog.violation() == null).isEqualTo(isDebugged);
        }
    }

    @Tag("ci")
    @Test
    void aCallbackThatSpinsOnAThreadWithoutCpuTimeIsAborted() {
        WaitingCallback callback = new WaitingCallback();
        CallbackWatchdog.Sampler virtual = new CallbackWatchdog.Sampler() {
            @Override
            public long cpuNanos(Thread thread) {
                return -1;
            }

            @Override
            public Thread.State state(Thread thread) {
                return Thread.State.RUNNABLE;
            }
        };

        // a wait would end in a native method, and count as one for input
        try (CallbackWatchdog watchdog =
                CallbackWatchdog.start(callback.spinning(), Duration.ofMillis(100), stuck -> {}, virtual)) {
            while (callback.polls.getCount() > 0) {
                Thread.onSpinWait();
            }

            assertThat(watchdog.violation()).isNotNull();
        }
    }

    private static final class WaitingCallback implements CallbackWatchdog.Callbacks {

        /** Twice the polls of one budget. */
        final CountDownLatch polls = new CountDownLatch(100);

        private boolean isAborted;
        private boolean isSpinning;

        WaitingCallback spinning() {
            isSpinning = true;
            return this;
        }

        @Override
        public Running runningOn(Thread thread) {
            if (isSpinning || thread.getState() == Thread.State.WAITING) {
                polls.countDown();
            }
            // ends when it is aborted, so that the watchdog does not stop the test's thread
            return isAborted ? null : new Running(0, 1);
        }

        @Override
        public String callerClass(Running call) {
            return "";
        }

        @Override
        public InvariantViolation abort(Running call, String caller, List<StackTraceElement> frames) {
            isAborted = true;
            return new InvariantViolation("hang", "does not return");
        }
    }
}
