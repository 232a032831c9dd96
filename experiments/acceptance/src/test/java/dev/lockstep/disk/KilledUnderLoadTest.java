package dev.lockstep.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.raft.LogEntry;
import dev.lockstep.realtime.DiskWrite;
import dev.lockstep.statemachine.Command.Execute;
import dev.lockstep.testing.RecordingStorage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A process is killed in the middle of its work, and another one goes on from its files. */
@Timeout(600)
@Tag("slow")
@Tag("full")
class KilledUnderLoadTest {

    /** More are a matter of patience: {@code -Dkills=50}. */
    private static final int KILLS = Integer.getInteger("kills", 2);

    private static final int ANSWERS = 500;
    private static final int SERVERS = 3;

    @TempDir
    private Path folder;

    @Test
    void nothingThatWasAcknowledgedIsLost() throws Exception {
        Set<String> acknowledged = new HashSet<>();
        for (int seed = 1; seed <= KILLS; seed++) {
            int before = acknowledged.size();
            runAndKill(seed, acknowledged);
            assertThat(acknowledged.size() - before)
                    .as("operations of run " + seed)
                    .isGreaterThanOrEqualTo(ANSWERS);

            Map<String, Integer> copies = copies();
            assertThat(acknowledged)
                    .allSatisfy(operation -> assertThat(copies.getOrDefault(operation, 0))
                            .as("logs that have operation " + operation)
                            .isGreaterThan(SERVERS / 2));
        }
    }

    private void runAndKill(int seed, Set<String> acknowledged) throws IOException, InterruptedException {
        Process victim = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Victim.class.getName(),
                        folder.toString(),
                        Integer.toString(seed))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader answers =
                new BufferedReader(new InputStreamReader(victim.getInputStream(), StandardCharsets.US_ASCII))) {
            int read = 0;
            String line = answers.readLine();
            while (line != null) {
                String next = answers.readLine();
                if (next != null) {
                    // the last line may be a part of one
                    acknowledged.add(line);
                }
                if (++read == ANSWERS + 1) {
                    // not by the process itself, which would close the stream
                    victim.toHandle().destroyForcibly();
                }
                line = next;
            }
        } finally {
            victim.destroyForcibly().waitFor();
        }
    }

    /** On how many disks each operation is. */
    private Map<String, Integer> copies() throws IOException {
        Map<String, Integer> copies = new HashMap<>();
        for (int server = 0; server < SERVERS; server++) {
            RecordingStorage storage = new RecordingStorage();
            for (DiskWrite write : Recovery.of(folder.resolve("node-" + server + ".log"))) {
                write.applyTo(storage);
            }
            for (long position = storage.firstPosition(); position < storage.endPosition(); position++) {
                if (((LogEntry) storage.read(position)).command() instanceof Execute execute) {
                    copies.merge(execute.session() + " " + execute.sequence(), 1, Integer::sum);
                }
            }
        }
        return copies;
    }
}
