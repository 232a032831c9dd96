package dev.lockstep.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.DiskModel;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.pbft.PbftProtocol;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.realtime.RealTimeHost;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.WorkloadDriver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that restart from their files must not mistake new requests for those of an earlier run. */
class RestartFromFilesTest {

    private static final String OWNER = "4 replicas of pbft";

    /** More batches than one regular retransmission has. */
    private static final int OPERATIONS = 40;

    /** No timer expires within a run, so recovery cannot rely on one. */
    private static final Scenario SCENARIO = Scenario.fromYaml("""
            protocol: pbft
            options: {statusInterval: 1h, viewChangeTimeout: 2h, clients: {retryTimeout: 1h}}
            nodes: 4
            clients: 1
            workload: {closedLoop: {start: 0s}}
            duration: 30s
            """);

    @TempDir
    private Path directory;

    @Tag("ci")
    @Test
    void eachRunIsServedWithLaterTimestampsAndNewOperationIds() {
        // the first client's clock is ahead, so the order of timestamps does not depend on how fast threads start
        List<PbftEvent.Answered> replies = new ArrayList<>(run(1, Duration.ofHours(1)));
        replies.addAll(run(2, Duration.ZERO));
        replies.addAll(run(3, Duration.ZERO));

        assertThat(replies).extracting(PbftEvent.Answered::timestamp).isSorted().doesNotHaveDuplicates();
        assertThat(replies)
                .extracting(PbftEvent.Answered::operationId)
                .isSorted()
                .doesNotHaveDuplicates();
    }

    @Test
    void aDirectoryIsRejectedBeforeItsClocksOverflow() throws IOException {
        String seeds =
                IntStream.range(0, 10_000).mapToObj(seed -> "\nseed " + seed).collect(Collectors.joining());
        Files.writeString(directory.resolve("owner.txt"), OWNER + seeds);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> FileDisks.in(directory, OWNER, -1))
                .withMessageContaining("10000 runs");
    }

    private List<PbftEvent.Answered> run(long seed, Duration clientClockAhead) {
        Cluster cluster = SCENARIO.cluster();
        PbftProtocol pbft = new PbftProtocol();
        PbftOptions options = (PbftOptions) SCENARIO.options();
        WorkloadDriver workload = new WorkloadDriver(SCENARIO.workload(), cluster, 1, false, seed, SCENARIO.duration());
        List<PbftEvent.Answered> replies = new ArrayList<>();
        AtomicReference<RealTimeHost> running = new AtomicReference<>();
        try (RealTimeHost host = RealTimeHost.builder()
                .seed(seed)
                .disks(FileDisks.in(directory, OWNER, seed))
                .observer(workload)
                .observer((timeNanos, node, event) -> {
                    if (event instanceof PbftEvent.Answered reply
                            && replies.add(reply)
                            && replies.size() == OPERATIONS) {
                        running.get().stop();
                    }
                })
                .build()) {
            running.set(host);
            for (int replica = 0; replica < cluster.replicas(); replica++) {
                host.addReplica(context -> pbft.replica(options, cluster, context), DiskModel.INSTANT);
            }
            int client = host.addClient(context -> pbft.client(options, cluster, context));
            host.schedule(0, at -> {
                at.crash(client, DiskFate.WIPE);
                at.stepClock(client, clientClockAhead.toNanos());
                at.restart(client);
            });
            workload.start(host, node -> host);
            host.run(SCENARIO.duration());
        }
        assertThat(replies).as("replies in run " + seed).hasSizeGreaterThanOrEqualTo(OPERATIONS);
        return replies;
    }
}
