package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.released.Program.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingsTest {

    @Test
    void noRecordingIsMissingOrAltered() throws IOException {
        List<String> names = Recordings.COMMITTED.names();
        for (String name : names) {
            Recordings.COMMITTED.verified(name);
        }
        assertThat(Release.ALL)
                .filteredOn(release -> !release.isNewest())
                .allMatch(release -> names.contains("sparse-" + release.commit() + ".jsonl.gz"));
    }

    @Test
    void aMissingOrAlteredRecordingFails(@TempDir Path directory) throws IOException {
        String name = "built-in-df2b22c.jsonl.gz";
        List<ReleasedRun> runs = Recordings.COMMITTED.read(name);
        Recordings copy = new Recordings(directory);
        Files.copy(Recordings.COMMITTED.directory().resolve("SHA256SUMS"), directory.resolve("SHA256SUMS"));

        assertThatThrownBy(() -> copy.read(name)).hasMessageContainingAll(name, "to exist");
        copy.write(name, runs.subList(1, runs.size()));
        assertThatThrownBy(() -> copy.read(name)).hasMessageContaining(name + " does not match");
    }

    @Test
    void aRunMustRepeatTheExitCodeTheFingerprintAndTheFields() {
        ReleasedRun run = ReleasedRun.of(1, "raft", "", outcome(0, "a", "from"));

        run.assertRepeatedBy(outcome(0, "a", "from"));
        for (Outcome other : List.of(outcome(1, "a", "from"), outcome(0, "b", "from"), outcome(0, "a", "since"))) {
            assertThatThrownBy(() -> run.assertRepeatedBy(other)).isInstanceOf(AssertionError.class);
        }
    }

    private static Outcome outcome(int exitCode, String fingerprint, String field) {
        return new Outcome(
                exitCode, "{\"fingerprint\": \"" + fingerprint + "\", \"window\": {\"" + field + "\": 1}}", "");
    }
}
