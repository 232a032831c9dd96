package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored runs of the built-in protocols repeat with the flow control of the release that wrote them. */
class ProtocolRevisionTest {

    private final Capsule released =
            Capsule.read(Path.of("src/test/resources/released/formats/df2b22c/capsule-pbft.json"));

    @Test
    void aReleasedPbftCapsuleWithRetriesAndAStateTransferRepeats() {
        assertThat(Runner.run(released.resolvedScenario(), released.seed()).fingerprint())
                .isEqualTo(released.fingerprint());
    }

    @Tag("ci")
    @Test
    void aNewCapsuleStoresTheLatestRevisionAndRepeats(@TempDir Path directory) {
        Scenario latest =
                released.resolvedScenario().toBuilder().runtimeRevision(null).build();
        Run run = Runner.prepare(latest, released.seed());

        Capsule stored =
                Capsule.read(Capsule.of(run, run.execute(ProgressListener.NONE)).write(directory));

        assertThat(stored.scenario().path("runtimeRevision").asInt()).isEqualTo(RuntimeRevision.LATEST);
        assertThat(Runner.run(stored.resolvedScenario(), stored.seed()).fingerprint())
                .isEqualTo(stored.fingerprint())
                .isNotEqualTo(released.fingerprint());
    }

    /** The fingerprints of revision 4 were recorded with release df2b22c. */
    @Tag("ci")
    @ParameterizedTest
    @Tag("golden")
    @CsvSource({
        "raft, 4, 3b4720c907b117a6", "raft, 5, b70d54b70ae6f852",
        "gossip, 4, 16ec741d6af60886", "gossip, 5, 6bdf0ce7542fd8ad",
        "rumor, 4, 8f53027481ec69a0", "rumor, 5, 87957f3de9c46388"
    })
    void anOverloadedClusterHasTheFingerprintOfItsRevision(String protocol, int revision, String fingerprint) {
        Scenario scenario = ScenarioTree.parse("protocol: " + protocol + "\nruntimeRevision: " + revision + """

                nodes: 4
                clients: 8
                costs: {receiveMessage: 1ms}
                workload: {openLoop: {rate: {spike: {base: 200, peak: 8000, at: 3s, lasts: 2s}}, operations: {readShare: 0.25}}}
                duration: 10s
                """)
                .bind();

        assertThat(Runner.run(scenario, 1).fingerprint()).isEqualTo(fingerprint);
    }
}
