package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.hosting.LogLine;
import dev.lockstep.hosting.UnsupportedGuestException;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.ExternalSystem.Faults;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The report of a mistake in the setup of a server names its cause. */
final class ServerDiagnosisTest {
    @TempDir
    private Path classes;

    private Scenario toy(String id) {
        return Scenario.fromYaml("""
                protocol: server
                nodes: 1
                clients: 1
                options:
                  jars: ['%s']
                  mainClass: org.example.toyserver.ToyServer
                  arguments: [/toy.cfg, %s]
                  files: {/toy.cfg: server=node-0}
                  client: {className: org.example.toyserver.ToyClient, settings: {port: 7000}}
                duration: 2s
                """.formatted(classes, id));
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"ToyServer, 1", "ToyClient, 1", "ToyServer, 50"})
    void aClassForANewerJavaIsBadInput(String name, int releasesAhead) throws IOException {
        String file = "org/example/toyserver/" + name + ".class";
        try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream("/" + file))) {
            byte[] bytes = in.readAllBytes();
            ByteBuffer.wrap(bytes).putChar(6, (char) (44 + Runtime.version().feature() + releasesAhead));
            Files.createDirectories(classes.resolve("org/example/toyserver"));
            Files.write(classes.resolve(file), bytes);
        }

        assertThatThrownBy(() -> Runner.run(toy("0"), 1))
                .isInstanceOf(UnsupportedGuestException.class)
                .hasMessageFindingMatch(name + " (needs a newer JDK|was compiled for Java)");
    }

    @Tag("ci")
    @Test
    void anExceptionOfMainIsLocatedInTheServersCode() {
        assertThat(Runner.run(toy("first"), 1).violations().get(0).detail())
                .contains("NumberFormatException", "at org.example.toyserver.ToyServer.main");
    }

    private static FinalReadsCheck afterAWarning(Faults faults) {
        FinalReadsCheck check = new FinalReadsCheck(new Cluster(2, 1), Duration.ofSeconds(1), Duration.ofSeconds(2), 0);
        check.observe(0, 0, new LogLine(LogLine.Level.WARN, "peers", "main", "unknown host nod-1"));
        check.observe(0, 2, new LogLine(LogLine.Level.ERROR, "stderr", "operation", "get failed"));
        check.observe(0, 2, new ExternalSystem.FinalPhaseDue(faults, true, 1, List.of(0, 1, 2)));
        return check;
    }

    private static FinalReadsCheck withSilentServers(long exitSeconds, int... exited) {
        FinalReadsCheck check = new FinalReadsCheck(new Cluster(3, 1), Duration.ofSeconds(1), Duration.ofSeconds(2), 1);
        for (int server : exited) {
            check.observe(Duration.ofSeconds(exitSeconds).toNanos(), server, new NodeLifecycle.Failed("it exits"));
        }
        check.observe(
                Duration.ofSeconds(9).toNanos(),
                3,
                new ExternalSystem.FinalPhaseDue(Faults.NONE, false, 1, List.of(0, 1, 2, 3)));
        for (int server = 0; server < 3; server++) {
            check.observe(
                    Duration.ofSeconds(9).toNanos(), 3, new FinalReadEvent.FinalReadFailed(server, "k", "refused", 0));
        }
        return check;
    }

    @Test
    void anExitExcusesOtherServersOnlyIfItIsRecentOrCostsTheQuorum() {
        assertThatThrownBy(() -> withSilentServers(1, 0).finish(1))
                .hasMessageContaining("server 1 served no final read");
        withSilentServers(9, 0).finish(1);
        withSilentServers(1, 0, 1).finish(1);
    }

    @Test
    void valuesThatDifferOnlyInTheirPaddingAreShownWithTheirSizes() {
        FinalReadsCheck check = afterAWarning(Faults.SETTLED);
        check.observe(0, 2, new FinalReadEvent.FinalRead(0, "k", new Value("a", 900)));
        check.observe(0, 2, new FinalReadEvent.FinalRead(1, "k", new Value("a", 500)));

        assertThatThrownBy(() -> check.finish(1))
                .hasMessageContaining("\"a\" (900 bytes) on server 0 but \"a\" (500 bytes)");
    }

    @Test
    void keysThatAFaultKeepsFromBeingReadAreUndecidedWithTheRemedy() {
        FinalReadsCheck check = afterAWarning(Faults.ACTIVE);
        check.observe(0, 2, new ClientEvent.Invoked(0, new KeyValueOperation.Put("k", Value.of("a"))));

        assertThat(check.undecided().toString()).contains("backing off", "increase duration");
    }

    @Test
    void aDivergenceInAnInterruptedPhaseIsUndecided() {
        FinalReadsCheck check = afterAWarning(Faults.NONE);
        check.observe(0, 2, new ClientEvent.Invoked(0, new KeyValueOperation.Put("k", Value.of("a"))));
        check.observe(0, 2, new FinalReadEvent.FinalRead(0, "k", null));
        check.observe(0, 2, new FinalReadEvent.FinalRead(1, "k", Value.of("a")));

        check.finish(0);

        assertThat(check.undecided().toString()).contains("interrupted");
    }

    @Test
    void aServerThatServesNoReadIsReportedWithItsLog() {
        FinalReadsCheck check = afterAWarning(Faults.SETTLED);
        check.observe(0, 2, new FinalReadEvent.FinalReadFailed(0, "k", "timeout", 0));

        assertThatThrownBy(() -> check.finish(1))
                .hasMessageContaining("its log ends with:\n    WARN unknown host nod-1");
    }

    @ParameterizedTest
    @CsvSource({"NONE, true", "SETTLED, false"})
    void aDivergenceNamesTheLastWarningUnlessAFaultMayHaveCausedIt(Faults faults, boolean isNamed) {
        FinalReadsCheck check = afterAWarning(faults);
        check.observe(0, 2, new FinalReadEvent.FinalRead(0, "k", new Value("a", 1)));
        check.observe(0, 2, new FinalReadEvent.FinalRead(1, "k", null));

        assertThatThrownBy(() -> check.finish(1))
                .matches(violation -> String.valueOf(violation.getMessage()).contains("nod-1") == isNamed);
    }
}
