package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.workload.Workloads;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class InterruptedExperimentTest {

    private static final Experiment ENDLESS = Experiment.of(
                    "echo",
                    scenario -> scenario.workload(Workloads.openLoop(1_000)).duration(Duration.ofDays(1)))
            .vary("nodes", 3, 5);

    @Test
    void aSweepStopsAndCanBeResumed(@TempDir Path directory) throws Exception {
        assertStops("sweep-worker", ENDLESS.saveTo(directory)::run);
        assertThat(directory.resolve("cells.csv")).exists();
        assertStops("sweep-worker", ENDLESS.saveTo(directory).resume()::run);
    }

    @Test
    void aCapacitySearchStops() throws Exception {
        assertStops("capacity-worker", ENDLESS::capacity);
    }

    @Test
    void aScorecardStops() throws Exception {
        assertStops("scorecard-worker", Scorecard.of("raft", "pbft")::run);
    }

    /** Interrupts a call once it has started a worker of this name. */
    private static void assertStops(String worker, Runnable call) throws Exception {
        ThreadGroup group = new ThreadGroup("interrupted");
        FutureTask<List<String>> remaining = new FutureTask<>(() -> {
            assertThatThrownBy(call::run).isInstanceOf(CancellationException.class);
            assertThat(Thread.interrupted()).isTrue();
            return names(group);
        });
        Thread caller = new Thread(group, remaining, "caller");
        caller.start();
        while (caller.isAlive() && !names(group).contains(worker)) {
            Thread.yield();
        }
        caller.interrupt();

        // the watchdog's timer is shared by all runs, and exits when idle
        assertThat(remaining.get())
                .filteredOn(name -> !name.equals("lockstep-callback-watch"))
                .containsExactly("caller");
    }

    private static List<String> names(ThreadGroup group) {
        Thread[] threads = new Thread[group.activeCount() + 1];
        return Arrays.stream(threads, 0, group.enumerate(threads))
                .map(Thread::getName)
                .toList();
    }
}
