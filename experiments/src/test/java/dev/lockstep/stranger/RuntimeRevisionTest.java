package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.example.revision.WitnessProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stored runs of threaded guests repeat although the thread runtime changes. */
class RuntimeRevisionTest {
    private final ClassLoader usual = Thread.currentThread().getContextClassLoader();

    @TempDir
    private Path directory;

    private Path released;

    @BeforeEach
    void addProtocol() throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(Protocol.class.getName()), WitnessProtocol.class.getName());
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {directory.toUri().toURL()}, usual));
        released = directory.resolve("capsule.json");
        try (var in = getClass().getResourceAsStream("/released/formats/dc2fe39/capsule-threaded.json")) {
            Files.copy(in, released);
        }
    }

    @AfterEach
    void removeProtocol() {
        Thread.currentThread().setContextClassLoader(usual);
    }

    @Test
    void aReleasedCapsuleRepeatsWithItsFingerprint() {
        assumeTrue(Runtime.version().feature() == 17, "the capsule was written on JDK 17");
        Capsule capsule = Capsule.read(released);

        assertThat(Runner.run(capsule.resolvedScenario(), capsule.seed()).fingerprint())
                .isEqualTo(capsule.fingerprint());
    }

    @Test
    @Tag("ci")
    void theShrunkFilesOfAReleasedCapsuleKeepTheFirstRevision() throws IOException {
        assumeTrue(Runtime.version().feature() == 17, "the capsule was written on JDK 17");
        PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

        Lockstep.execute(new String[] {"shrink", released.toString(), "--runs", "5"}, ignored, ignored);

        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.filter(file -> file.toString().matches(".*([.]yaml|[.]java|shrunk[.]json)")))
                    .hasSize(3)
                    .allSatisfy(file -> assertThat(file).content().containsPattern("runtimeRevision\"?: ?1"));
        }
    }

    @Tag("ci")
    @Test
    void aNewRunUsesAndStoresTheLatestRevision() {
        Scenario first = Capsule.read(released).resolvedScenario();
        Run run = Runner.prepare(first.toBuilder().runtimeRevision(null).build(), 1);
        RunResult result = run.execute(ProgressListener.NONE);
        Scenario stored = RunFile.read(RunFile.of(run, result).write(directory)).resolvedScenario();

        assertThat(stored.runtimeRevision()).isEqualTo(RuntimeRevision.LATEST);
        assertThat(result.fingerprint())
                .isEqualTo(Runner.run(stored, 1).fingerprint())
                .isNotEqualTo(Runner.run(first, 1).fingerprint());
    }

    @Test
    void theLatestRevisionIsImpliedForAProtocolWithoutThreads() {
        Run run = Runner.prepare(Scenario.fromYaml("{protocol: raft, clients: 0, duration: 10ms}"), 1);

        assertThat(RunFile.of(run, run.execute(ProgressListener.NONE))
                        .resolvedScenario()
                        .runtimeRevision())
                .isNull();
    }

    @Test
    void aRevisionOfALaterReleaseIsRejected() {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: witness, runtimeRevision: 99}"))
                .hasMessageContaining("runtimeRevision=99 must be between 1 and");
    }
}
