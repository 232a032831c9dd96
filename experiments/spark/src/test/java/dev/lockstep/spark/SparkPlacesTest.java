package dev.lockstep.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.RunPlace;
import dev.lockstep.sweep.RunPlaces;
import dev.lockstep.sweep.Sweep;
import dev.lockstep.sweep.SweepSink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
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

    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: raft, nodes: 3, clients: 1, duration: 2s}"))
                .axis("nodes", "3", "5")
                .seeds(1, 2);
    }
}
