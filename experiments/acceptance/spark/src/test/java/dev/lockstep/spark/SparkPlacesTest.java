package dev.lockstep.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.corpus.CorpusStore;
import dev.lockstep.explore.hunt.Finding;
import dev.lockstep.explore.hunt.Hunt;
import dev.lockstep.explore.hunt.HuntListener;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.Hunter;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.explore.hunt.Trail;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.RunPlaces;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SparkPlacesTest {

    @Test
    void aSweepOnSparkIsTheSweepThatItIsHere() {
        try (RunPlace spark = RunPlaces.of("local[2]").open("local[2]", List.of())) {
            assertThat(spark.slots()).isEqualTo(2);
            assertThat(sweep().prepare().on(spark).run(SweepSink.NONE).fingerprint())
                    .isEqualTo(sweep().run(SweepSink.NONE).fingerprint());
        }
    }

    @Test
    void anExplorationOnSparkEqualsALocalOne() {
        Hunt local = explore(null);
        try (RunPlace spark = RunPlaces.of("local[2]").open("local[2]", List.of())) {
            Hunt remote = explore(spark);
            assertThat(remote.events()).isEqualTo(local.events());
            assertThat(remote.checks()).isEqualTo(local.checks());
            assertThat(remote.coverage()).isEqualTo(local.coverage());
        }
    }

    @Test
    void aRunThatSparkGivesUpIsAFailureThatCanBeTold() {
        try (RunPlace spark = RunPlaces.of("local[2]").open("local[2]", List.of())) {
            spark.stop();
            assertThatThrownBy(() -> spark.carryOut("{}")).isInstanceOf(IllegalStateException.class);
        }
        RunPlace closed = RunPlaces.of("local[2]").open("local[2]", List.of());
        closed.close();
        assertThatThrownBy(() -> closed.carryOut("{}")).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void aMasterThatDoesNotAnswerIsToldAtOnce() throws IOException {
        int port;
        try (ServerSocket closed = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = closed.getLocalPort();
        }
        String address = "spark://127.0.0.1:" + port;
        assertThatThrownBy(() -> RunPlaces.of(address).open(address, List.of()))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--on " + address + " must be a reachable Spark master: ");
    }

    private static Hunt explore(@Nullable RunPlace place) {
        HuntPlan plan = new HuntPlan(
                StartingPoint.of("raft"), Pins.NONE, StrategyName.GUIDED, Seeds.range(1, 20), null, 1, 0, 2);
        HuntListener silent = new HuntListener() {
            @Override
            public void ran(Hunt soFar) {}

            @Override
            public void found(Finding finding) {}
        };
        return Hunter.of(plan, Trail.NONE, CorpusStore.NONE, place, silent).run();
    }

    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: raft, nodes: 3, clients: 1, duration: 2s}"))
                .axis("nodes", "3", "5")
                .seeds(1, 2);
    }
}
