package dev.lockstep.experiment;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class SignalContextTest {
    private static final String GROUPS =
            "protocol: raft\nnodes: 6\ngroups: 2\nclients: 2\nduration: 4s\nworkload: {openLoop: {rate: 40}}\n";

    private final Query query = Query.of(Scenario.fromYaml(GROUPS), 1);

    @Test
    void theTimeAndNodeOfARequestAreThoseOfItsRow() {
        Metric node = Signal.of(Request.class, (request, at) -> at.node()).percentile("client", 50);
        Metric late = Signal.of(Request.class).share("late", (request, at) -> at.seconds() >= 3);

        DataTable table = query.between(ofSeconds(2), ofSeconds(4))
                .every(ofSeconds(1))
                .byNode()
                .table(node, late);

        assertThat(table.column(node)).containsExactly(6, 7, 6, 7);
        assertThat(table.column(late)).containsExactly(0, 0, 1, 1);
    }

    @Test
    void replicasAndClientsHaveRegionsIfTheNetworkDoes() {
        Metric west = Signal.of(Sent.class)
                .share("west", (sent, at) -> at.regionOf(at.node()).equals("us-west-2"));
        Metric none = Signal.of(Sent.class)
                .share("none", (sent, at) -> at.regionOf(sent.to()).isEmpty());
        Scenario regions = Scenario.fromYaml(
                GROUPS + "network: {topology: {regions: {names: [us-east-1, us-west-2], clients: [us-west-2]}}}");

        assertThat(Query.of(regions, 1).byNode().table(west).column(west)).containsExactly(0, 1, 0, 1, 0, 1, 1, 1);
        assertThat(query.table(none).column(none)).containsExactly(1);
    }

    @Test
    void anUnknownNodeHasNoRegion() {
        Metric bad =
                Signal.of(Sent.class).share("bad", (sent, at) -> at.regionOf(8).isEmpty());

        assertThatThrownBy(() -> query.table(bad)).hasMessageContainingAll("metric=bad", "id=8 must be from 0 to 7");
    }

    @Test
    void aReferenceToAnOverloadedMethodTakesOnlyTheEvent() {
        Metric large = Signal.of(Sent.class, SignalContextTest::size)
                .where(SignalContextTest::isLarge)
                .share("large", SignalContextTest::isLarge);

        assertThat(query.table(large).column(large)).containsExactly(1);
    }

    private static double size(Sent sent) {
        return size(sent, 66);
    }

    private static double size(Sent sent, double header) {
        return sent.bytes() + header;
    }

    private static boolean isLarge(Sent sent) {
        return isLarge(sent, 100);
    }

    private static boolean isLarge(Sent sent, int bytes) {
        return size(sent) > bytes;
    }
}
