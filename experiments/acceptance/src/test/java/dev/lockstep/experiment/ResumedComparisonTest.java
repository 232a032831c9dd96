package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.stored.EarlierRevision;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ResumedComparisonTest {

    @TempDir
    private Path directory;

    @Test
    void aFinishedComparisonOfAnotherRevisionIsReportedDespiteItsDefaultsButNotAfterAnEdit() throws IOException {
        comparison(20).run();
        EarlierRevision.imitateWithOtherRuns(directory);

        assertThat(comparison(20).resume().run().outcome().revisions()).containsExactly(EarlierRevision.NUMBER);
        assertThatThrownBy(() -> comparison(30).resume().run())
                .hasMessageContainingAll(RuntimeRevision.text(EarlierRevision.NUMBER), "rate changed from 20")
                .hasMessageNotContaining("costs");
    }

    private Experiment comparison(int rate) {
        return Experiment.of(Scenario.fromYaml(
                        "{protocol: gossip, nodes: 3, workload: {openLoop: {rate: " + rate + "}}, duration: 4s}"))
                .compareWith("five", scenario -> scenario.nodes(5))
                .seeds(1, 2)
                .saveTo(directory);
    }
}
