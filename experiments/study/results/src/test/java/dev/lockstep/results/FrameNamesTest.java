package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FrameNamesTest {

    private static Frame table(String label, String... values) {
        return Frame.of(
                List.of(label),
                List.of(),
                Stream.of(values)
                        .map(value -> new Frame.Row(List.of(value), List.of(), ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults.0.crash.nodes | 20% | crashed nodes | crashed nodes=20%
            faults[1].partition.lasts | 2s | partition duration | partition duration=2s
            options.dissemination | FLOOD | dissemination | flood
            options.reads.mode | READ_INDEX | reads mode | read index
            options.authentication | MAC | authentication | MAC
            options.electionTimeoutMax | 2s | max election timeout | max election timeout=2s
            options.idontwant.enabled | false | idontwant | idontwant=false
            options.acme.leaseMillis | 50 | lease time (ms) | lease time=50 ms
            network.topology.mesh.delay | 1ms | network delay | network delay=1ms
            network.roundTrip | 1ms | round trip | round trip=1ms
            workload.openLoop.rate | 100 | offered load (op/s) | offered load=100 op/s
            costs.sign | 1ms | sign cost | sign cost=1ms
            logicalProcesses | 2 | logical processes | logical processes=2
            options | {k: 1} | options | options={k: 1}
            nodes | 3 | nodes | nodes=3
            arm | conf/zones.yaml | configuration | zones
            arm | options.exchange=PUSH_PULL,nodes=7 | configuration | push pull, nodes=7
            arm | FAST | configuration | FAST
            myLabel | SLOW | myLabel | SLOW
            """)
    void namesAreDerivedOnlyFromFields(String label, String value, String heading, String line) {
        FrameNames names = new FrameNames(table(label, value));

        assertThat(names.heading(label).title()).isEqualTo(heading);
        assertThat(names.rows(List.of(label), List.of(value))).isEqualTo(line);
    }

    @Test
    void aPageNamesAnArmAsItsTablesDo() {
        FrameNames names = new FrameNames(FrameNames.withArmsAsTyped(table("arm", "disk.fsync=5ms")));

        assertThat(names.value("arm", "disk.fsync=5ms")).isEqualTo("disk.fsync=5ms");
    }

    @ParameterizedTest
    @CsvSource({"protocol, raft", "arm, batched"})
    void theProtocolOrArmComesFirstAndSoSelectsTheColour(String label, String value) {
        List<String> labels = List.of("nodes", label, "clients");
        List<String> values = List.of("5", value, "2");
        FrameNames names = new FrameNames(Frame.of(labels, List.of(), List.of(new Frame.Row(values, List.of(), ""))));

        assertThat(names.rows(labels, values)).isEqualTo(value + ", nodes=5, clients=2");
    }

    @Test
    void namesThatWouldBecomeEqualStayApart() {
        List<String> labels = List.of("faults.0.crash.disk", "faults.1.crash.disk");
        FrameNames faults = new FrameNames(
                Frame.of(labels, List.of(), List.of(new Frame.Row(List.of("WIPE", "WIPE"), List.of(), ""))));

        assertThat(faults.rows(labels, List.of("", "WIPE"))).isEqualTo("faults.1.crash.disk=wipe");
        assertThat(new FrameNames(table("arm", "a/s.yaml", "b/s.yaml"))
                        .applied()
                        .valuesOf("arm"))
                .containsExactly("a/s.yaml", "b/s.yaml");
    }

    @Test
    void theNamesOfTheUserStayAsTheyAre() {
        Frame renamed = Reshaping.rename(
                Reshaping.rename(table("options.mode", "TREE", "FLOOD"), "TREE", "PLUMTREE"), "options.mode", "myMode");
        Frame shown = new FrameNames(renamed).applied();

        assertThat(shown.heading("options.mode")).isEqualTo("myMode");
        assertThat(shown.valuesOf("options.mode")).containsExactly("PLUMTREE", "flood");
    }
}
