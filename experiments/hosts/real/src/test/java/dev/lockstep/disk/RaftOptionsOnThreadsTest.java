package dev.lockstep.disk;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.tcp.TcpTransport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Forwarded requests, transfers and a witness's entries and snapshots must survive serialization to sockets and files. */
class RaftOptionsOnThreadsTest {

    private static final int OPERATIONS = 100;

    private static final Scenario SCENARIO = Scenario.fromYaml("""
            protocol: raft
            nodes: 3
            clients: 2
            options:
              witnesses: [1]
              tickTimers: true
              leaderPriorities: [1, 0, 2]
              initialState: {term: 1, leader: 0}
              heartbeatInterval: 50ms
              retryTimeout: 200ms
              snapshots: {everyEntries: 10, trailingEntries: 0}
              requests: {forwarding: true, members: [0, 2], timeout: 2s, maxUncommitted: 50, maxBackoff: 1s}
            workload: {openLoop: {rate: 100, start: 0s}}
            checks: {linearizability: true}
            faults:
              - stop: {node: 1, at: 400ms, lasts: 300ms}
            duration: 60s
            """);

    @Tag("full")
    @Test
    void aClusterWithAWitnessAndAttachedClientsServesOverTcpAndFiles(@TempDir Path directory) {
        List<String> complaints = new CopyOnWriteArrayList<>();
        Machinery machinery = new Machinery(
                Threads.perReplica(), new TcpTransport(complaints::add), FileDisks.in(directory, "raft", 1), null);
        RealRun run = new RealRun(SCENARIO, 1, machinery, Duration.ZERO);

        RealResult result = run.execute((nowNanos, endNanos, events) -> {
            // on a busy machine, the leader sheds forwarded writes, and progress allows one miss in 100
            if (run.operations().succeeded()
                    >= OPERATIONS + 100 * run.operations().abandoned()) {
                run.stop();
            }
        });

        assertPassed(result);
        assertThat(result.operations().succeeded()).isGreaterThanOrEqualTo(OPERATIONS);
        assertThat(result.measures().get("snapshotsTaken").longValue()).isPositive();
        assertThat(complaints).isEmpty();
    }
}
