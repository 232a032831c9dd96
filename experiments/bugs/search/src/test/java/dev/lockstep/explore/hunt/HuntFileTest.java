package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.node.RuntimeRevision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** The stored files lack {@code network.corruption}, as if a later version had added that field. */
class HuntFileTest {
    private static final HuntPlan STORED = plan("network: {loss: 0.01}");
    private static final HuntPlan REWORDED = plan("network: {loss: 0.01}, description: reworded");
    private static final HuntPlan DIFFERENT = plan("network: {loss: 0.01, corruption: 0.5}");

    private final ObjectNode content = (ObjectNode) LockstepMapper.json()
            .toTree(HuntFile.of(STORED, Trail.NONE, List.of(), false, null, RuntimeRevision.LATEST));

    @TempDir
    private Path directory;

    @Test
    void aNewFieldAndANewDescriptionDoNotChangeTheIdentity() throws IOException {
        Path file = Files.writeString(directory.resolve("hunt.json"), withoutField(content.toString()));

        assertThat(HuntFile.read(file, REWORDED).seeds()).isEqualTo("1..2");
        assertThatThrownBy(() -> HuntFile.read(file, DIFFERENT))
                .hasMessageContaining("network.corruption changed from 0.0 to 0.5");
        assertThatThrownBy(() -> HuntFile.read(
                        file,
                        plan("network: {loss: 0.01}, nodes: "
                                + STORED.scenario().nodes())))
                .hasMessageContaining("pinned fields changed");
    }

    @Test
    void anExplorationOfAnotherRevisionMayHaveHadOtherDefaults() throws IOException {
        content.withObject("/subject/scenario").put("runtimeRevision", 9);
        Path file = Files.writeString(directory.resolve("hunt.json"), content.toString());

        assertThat(HuntFile.read(file, DIFFERENT).revision()).isEqualTo(9);
    }

    private static String withoutField(String json) {
        String field = ",\"corruption\":0.0";
        assertThat(json).contains(field);
        return json.replace(field, "");
    }

    private static HuntPlan plan(String fields) {
        return Explorations.plan("{protocol: echo, " + fields + "}", StrategyName.SWARM, 2);
    }
}
