package dev.lockstep.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.disk.FileDisks;
import dev.lockstep.realtime.Threads;
import dev.lockstep.realtime.Transport;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.notes.RunNotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes in sockets and files follow the arithmetic of values and replicas. */
@Tag("full")
class SocketAndFileBytesTest {

    private static final int REPLICAS = 4;

    @TempDir
    private Path directory;

    /** Returns a scenario with writes from 1 s to 3 s, nearly all to new keys. */
    private static Scenario writes(String protocol, int rate, int bytes, String settings) {
        // frequent checkpoints, so that few writes follow the last one
        String options = protocol.equals("pbft") ? ", options: {log: {checkpointInterval: 8}}" : "";
        return Scenario.fromYaml("{duration: 7s, nodes: " + REPLICAS + ", protocol: " + protocol + options + settings
                + ", workload: {openLoop: {rate: " + rate + ", arrivals: CONSTANT, start: 1s, stop: 3s,"
                + " operations: {readShare: 0, valueSize: " + bytes + "B, keys: {count: 1000000}}}}}");
    }

    /** Returns the bytes that one write sends. */
    private static double sentPerWrite(String protocol, int valueBytes) {
        int others = REPLICAS - 1;
        return switch (protocol) {
            // the value goes to the leader, and in an append of 80 B to each follower, which replies with 32 B
            case "raft" -> valueBytes + others * (valueBytes + 80 + 32);
            // the client sends the value to all, with 100 B of header and MACs, and gets replies of 50 B;
            // each backup gets a pre-prepare of 152 B; prepares and commits have 108 B
            case "pbft" -> REPLICAS * (valueBytes + 100 + 50) + others * 152 + (others + REPLICAS) * others * 108;
            // the value goes to one replica, and from there once to each other; to find it, these compare about
            // 16 hashes of 8 B
            default -> valueBytes + others * (valueBytes + 16 * 8);
        };
    }

    /** Returns the bytes that one write adds to the file of a replica. */
    private static double storedPerWrite(String protocol, int valueBytes) {
        // all log the value once; PBFT logs it with its request's header and pre-prepare, and writes it again in a
        // checkpoint
        return protocol.equals("pbft") ? 2 * valueBytes + 100 + 152 : valueBytes;
    }

    private RealResult run(Scenario scenario, long seed, Transport transport) {
        FileDisks disks = FileDisks.in(directory, "test", seed);
        Machinery machinery = new Machinery(Threads.perReplica(), transport, disks, null);
        return new RealRun(scenario, seed, machinery, Duration.ZERO).execute();
    }

    private long fileBytes(int node) throws IOException {
        return Files.size(directory.resolve("node-" + node + ".log"));
    }

    @ParameterizedTest
    @CsvSource({
        "raft, 1000", "raft, 10000", "raft, 100000",
        "pbft, 1000", "pbft, 10000", "pbft, 100000",
        "gossip, 1000", "gossip, 10000", "gossip, 100000"
    })
    void aWriteCrossesSocketsAndReachesEachFile(String protocol, int valueBytes) throws IOException {
        TcpTransport transport = new TcpTransport(complaint -> {});
        RealResult result = run(writes(protocol, 100, valueBytes, ""), 1, transport);
        double writes = (double) result.operations().succeeded();
        double sockets = transport.socketBytes().orElseThrow() / (writes * sentPerWrite(protocol, valueBytes));
        double files = 0;
        for (int node = 0; node < REPLICAS; node++) {
            files += fileBytes(node) / (writes * REPLICAS * storedPerWrite(protocol, valueBytes));
        }
        System.out.println(protocol + ", " + valueBytes + " B: sockets " + sockets + ", files " + files);

        assertThat(List.of(sockets, files))
                .allSatisfy(ratio -> assertThat(ratio).isBetween(1 / 1.25, 1.25));
    }

    @ParameterizedTest
    @CsvSource({"raft", "pbft", "gossip"})
    void rewrittenAndRecoveredContentHasItsSize(String protocol) throws IOException {
        int valueBytes = 50_000;
        String crash = ", faults: [{crash: {node: 3, at: 6s, lasts: 200ms, disk: KEEP}}]";
        double values = (double) valueBytes
                * run(writes(protocol, 100, valueBytes, crash), 1, Transport.memory())
                        .operations()
                        .succeeded();
        // the content is appended once more at the crash
        double expected = storedPerWrite(protocol, valueBytes) / valueBytes + 1;
        assertThat(fileBytes(3) / values).isBetween(expected - 0.25, expected + 0.25);

        Scenario idle =
                Scenario.fromYaml("{duration: 1s, nodes: " + REPLICAS + ", clients: 0, protocol: " + protocol + "}");
        for (long seed = 2; seed <= 3; seed++) {
            run(idle, seed, Transport.memory());
            assertThat(fileBytes(3) / values).isBetween(1 / 1.25, 1.25);
        }
    }

    @Test
    void dropsAtAReceiverAreNotBlamedOnANic() {
        Scenario scenario = writes("raft", 100, 100, ", faults: [{pause: {node: 3, at: 1s, lasts: 2s}}]");
        Machinery machinery = new Machinery(Threads.perReplica(), new TcpTransport(complaint -> {}), null, 1);

        RealResult result = new RealRun(scenario, 1, machinery, Duration.ZERO).execute();

        assertThat(RunNotes.of(result.asRunResult()).all())
                .extracting(RunNote::kind)
                .contains(RunNote.Kind.FULL_INBOX)
                .doesNotContain(RunNote.Kind.FULL_QUEUE);
    }
}
