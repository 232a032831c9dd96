package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("ci")
final class MappedFileFaultsTest {
    /** Stores are recorded after 5 s, so a process that ends at 2 s records them at its exit. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "diskErrors | '' | 2s | KEEP | failed, found 2",
                "diskErrors | '' | 7s | KEEP | failed, found 2",
                "diskErrors | '' | 2s | LOSE_UNSYNCED | failed, found 0",
                "diskErrors | '' | 7s | LOSE_UNSYNCED | failed, found 0",
                "diskFull | '' | 2s | KEEP | forced, found 2",
                "diskFull | '' | 7s | LOSE_UNSYNCED | forced, found 1",
                "slow | diskFactor: 3000 | 2s | KEEP | found 1",
                "slow | diskFactor: 3000 | 2s | LOSE_UNSYNCED | found 0",
                "slow | diskFactor: 3000 | 7s | LOSE_UNSYNCED | forced, found 1"
            })
    void aStoreNeverFailsAndIsDurableOnlyOnceItsForceHasReturned(
            String fault, String fields, String crashAt, String disk, String lines) {
        LoggedRun run = LoggedRun.of(Scenario.fromYaml("""
                protocol: server
                nodes: 1
                clients: 0
                options: {mainClass: org.example.toyserver.MappedCounter, finalReads: 0s}
                disk: {fsync: 1ms}
                duration: 20s
                faults:
                  - %s: {node: 0, at: 500ms, lasts: 8s, %s}
                  - crash: {node: 0, at: %s, disk: %s, restartAfter: 8s}
                """.formatted(fault, fields, crashAt, disk)));

        assertThat(run.result().status()).as("%s", run.result().checks()).isEqualTo(CheckStatus.NOT_RUN);
        assertThat(run.lines())
                .filteredOn(line -> !line.contains("power failure"))
                .containsExactly(lines.split(", "));
    }
}
