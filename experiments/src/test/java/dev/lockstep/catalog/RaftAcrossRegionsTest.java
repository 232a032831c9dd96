package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftAcrossRegionsTest {
    private static final Scenario SCENARIO = new RaftAcrossRegions().scenario();
    private static final String OLD = "runtimeRevision=5";

    @Test
    void anEarlierRevisionHasTheReleasedScenario() {
        Scenario released = with(
                "network.congestionControl=null", "workload.openLoop.rate=2000", "faults.2.degrade.loss=0.02", OLD);

        assertThat(with().network().congestionControl()).isEqualTo(CongestionControl.CUBIC);
        assertThat(with(OLD)).isEqualTo(released);
        assertThat(ScenarioTree.of(SCENARIO).asOfRelease(5).bind()).isEqualTo(released);
        assertThat(SCENARIO.toBuilder().runtimeRevision(5).build()).isEqualTo(released);
    }

    @Test
    void anAssignedFieldKeepsItsValueInAnEarlierRevision() {
        assertThat(with("network.congestionControl=CUBIC", OLD).network()).isEqualTo(SCENARIO.network());
        assertThat(with(OLD, "workload.openLoop.rate=1000").workload()).isEqualTo(SCENARIO.workload());
        assertThat(with("faults=[]", OLD).faults().faults()).isEmpty();
        assertThat(with("network.loss=0.01", OLD).network().congestionControl()).isNull();
    }

    @Test
    @Tag("ci")
    void theShardsOfASweepWithAnEarlierRevisionMerge(@TempDir Path directory) {
        String sweep =
                "sweep raft-across-regions --history none --seeds 1..2 --set faults=[] --set duration=5100ms --set "
                        + OLD;

        assertThat(execute(sweep + " --shard 1/2 --out", directory.resolve("a")))
                .isZero();
        assertThat(execute(sweep + " --shard 2/2 --out", directory.resolve("b")))
                .isZero();
        assertThat(execute("merge --out", directory.resolve("all"), directory.resolve("a"), directory.resolve("b")))
                .isZero();
        assertThat(execute(sweep + ",6 --shard 1/2 --out", directory.resolve("c")))
                .isEqualTo(2);
    }

    private static int execute(String command, Path... paths) {
        Stream<String> words = Stream.concat(
                Stream.of(command.split(" ", -1)), Stream.of(paths).map(Path::toString));
        return Lockstep.execute(words.toArray(String[]::new), System.out, System.err);
    }

    private static Scenario with(String... assignments) {
        return ScenarioTree.of(SCENARIO).with(List.of(assignments)).bind();
    }
}
