package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.FaultImpact;
import dev.lockstep.scenario.FaultWindow;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FaultRowsTest {

    @Test
    void theSameFaultOnManyNodesHasOneRow() {
        List<FaultWindow> windows = IntStream.range(0, 8)
                .mapToObj(node -> new FaultWindow("crash node " + node + " at 1s", 1, node < 7 ? 2 : 3))
                .toList();
        assertThat(FaultRows.of(windows))
                .map(FaultWindow::fault)
                .containsExactly("crash [0..6] at 1s", "crash node 7 at 1s");
    }

    @Test
    void onlyEqualImpactsShareARow() {
        List<FaultImpact> impacts = IntStream.range(0, 6)
                .mapToObj(node -> new FaultImpact("pause node " + node, node < 5 ? 1 : 2, null, false, false))
                .toList();
        assertThat(FaultRows.ofImpacts(impacts))
                .map(FaultImpact::fault)
                .containsExactly("pause [0..4]", "pause node 5");
    }
}
