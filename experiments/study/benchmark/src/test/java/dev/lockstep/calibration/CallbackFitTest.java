package dev.lockstep.calibration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.host.CostModel;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.scenario.defaults.TypicalCosts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CallbackFitTest {

    private long clockNanos;

    private record Sized(String kindName, int sizeBytes) implements Message {}

    @Test
    void plantedPricesAreFoundWithoutTheTimeThatTheClockTakes() {
        NodeProbe probe = new NodeProbe(() -> clockNanos += 400);
        probe.measuringBegins();
        for (int i = 0; i < 210; i++) {
            probe.begins();
            for (int sent = 0; sent < i % 3; sent++) {
                probe.sends(new Sized("Any", 0));
            }
            probe.charges(CpuWork.APPLY, i % 5);
            int bytes = 100 * (i % 7);
            clockNanos += (i % 2 == 0 ? 1_000 : 4_000) + 700 * (i % 3) + 200 * (i % 5) + 2L * bytes;
            probe.handled(new Sized(i % 2 == 0 ? "Cheap" : "Dear", bytes), false);
        }
        CostModel costs = new CallbackFit(List.of(probe)).model(1, TypicalCosts.SERVER);
        assertThat(costs.receiveMessage()).hasNanos(1_000);
        assertThat(costs.handle()).isEqualTo(Map.of("Cheap", Duration.ZERO, "Dear", Duration.ofNanos(3_000)));
        assertThat(costs.receiveByteNanos()).isEqualTo(2);
        assertThat(costs.sendMessage()).hasNanos(700);
        assertThat(costs.apply()).hasNanos(200);
        assertThat(costs.snapshotKib()).as("nobody took a snapshot").isEqualTo(TypicalCosts.SERVER.snapshotKib());
    }

    @Test
    void noPriceIsNegative() {
        LeastSquares fit = new LeastSquares(2);
        fit.add(new double[] {1, 0}, 10);
        fit.add(new double[] {1, 1}, 8);
        assertThat(fit.solve()).containsExactly(new double[] {9, 0}, within(1e-9));
    }
}
