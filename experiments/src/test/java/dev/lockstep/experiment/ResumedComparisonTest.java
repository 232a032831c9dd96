package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepFolder;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ResumedComparisonTest {

    @Tag("ci")
    @Test
    void aComparisonResumesInTheRevisionOfTheReleaseThatBeganIt(@TempDir Path directory) {
        Scenario gossip =
                Scenario.fromYaml("{protocol: gossip, nodes: 3, workload: {openLoop: {rate: 20}}, duration: 4s}");
        Setup setup = new Setup(
                Grid.of(gossip).with(new Grid.Arm("five", (tree, fixed) -> tree.with(List.of("nodes=5")), false)));
        SweepFolder.create(directory, setup.prepare(Seeds.range(1, 2), 7).plan())
                .close();

        ExperimentResult resumed = Experiment.of(gossip)
                .compareWith("five", scenario -> scenario.nodes(5))
                .seeds(1, 2)
                .saveTo(directory)
                .resume()
                .run();

        assertThat(resumed.outcome().revisions()).containsExactly(7);
    }
}
