package dev.lockstep.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedFailureTest {

    @TempDir
    private Path directory;

    private Path capsule(String option) {
        Run run = Runner.prepare(Scenario.fromYaml("{protocol: echo, duration: 3s, options: {" + option + "}}"), 1);
        return Capsule.of(run, run.execute(ProgressListener.NONE)).write(directory);
    }

    /** Editing the options stands in for a change of the code. */
    private static Path edited(Path capsule, String before, String after) throws IOException {
        assertThat(capsule).content().contains(before);
        return Files.writeString(capsule, Files.readString(capsule).replace(before, after));
    }

    @Test
    void aCapsuleFailsWithItsExplanationWhileTheBugExists() {
        assertThatThrownBy(() -> Simulations.replay(capsule("breakAfter: 3")))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("violation of ", "the same run", "trace", "picture  ");
    }

    @Tag("ci")
    @Test
    void aCapsulePassesOnceTheBugIsFixed() throws IOException {
        Path violated = edited(capsule("breakAfter: 3"), "\"breakAfter\":3", "\"breakAfter\":1000000");
        assertThat(Simulations.replay(violated).status()).isEqualTo(CheckStatus.PASSED);

        Path thrown = edited(capsule("throwAfter: 3"), "\"throwAfter\":3", "\"throwAfter\":0");
        assertThat(Simulations.replay(thrown).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aCapsuleFailsIfItsCheckNoLongerRuns() throws IOException {
        Path unchecked = edited(capsule("breakAfter: 3"), "\"invariants\":true", "\"invariants\":false");

        assertThatThrownBy(() -> Simulations.replay(unchecked))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("is no longer checked");
    }

    @Test
    void theCapsuleOfAnAssertionReturnsItsResultUnlessACheckFails() throws IOException {
        Run run =
                Runner.prepare(Scenario.fromYaml("{protocol: echo, duration: 3s, options: {breakAfter: 1000000}}"), 1);
        Path file = Capsule.ofAssertion(run, run.execute(ProgressListener.NONE), "too slow")
                .write(directory);

        assertThat(Simulations.replay(file).fingerprint()).isEqualTo(run.fingerprint());

        edited(file, "\"breakAfter\":1000000", "\"breakAfter\":3");
        assertThatThrownBy(() -> Simulations.replay(file))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("violation of ");
    }
}
