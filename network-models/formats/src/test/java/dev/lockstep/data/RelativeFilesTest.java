package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class RelativeFilesTest {

    @TempDir
    private Path folder;

    @Test
    void aTableIsFoundBesideTheFileThatNamesIt() throws IOException {
        Path document = folder.resolve("s.yaml");
        Path table = Files.writeString(folder.resolve("t.csv"), "at_s\n0\n");
        JsonNode tree = LockstepMapper.yaml()
                .readTree("workload: {phases: [{trace: {csv: t.csv}}, {trace: {csv: \"at_s\\n0\"}}]}\n"
                        + "other: {csv: t.csv}");
        RelativeFiles.resolve(tree, document);
        assertThat(tree.at("/workload/phases/0/trace/csv").stringValue(null)).isEqualTo(table.toString());
        assertThat(tree.at("/workload/phases/1/trace/csv").stringValue(null)).isEqualTo("at_s\n0");
        assertThat(tree.at("/other/csv").stringValue(null)).isEqualTo("t.csv");
    }

    @Test
    void aTableThatIsNowhereIsToldWithBothPlaces() {
        JsonNode tree = LockstepMapper.yaml().readTree("network: {topology: {regions: {csv: none.csv}}}");
        assertThatThrownBy(() -> RelativeFiles.resolve(tree, folder.resolve("s.yaml")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessage("network.topology.regions.csv=none.csv must be a readable file, but was not found in "
                        + folder + " (next to s.yaml) or in the working directory, "
                        + Path.of("").toAbsolutePath());
    }
}
