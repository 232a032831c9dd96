package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NoDuplicateDeliveryTest {

    private final NoDuplicateDelivery check = new NoDuplicateDelivery();

    private record Delivered(long item) implements Delivery {}

    @ParameterizedTest
    @ValueSource(longs = {0, 5_000, 15_903, 15_904, 19_999})
    void aDuplicateFailsAtAnyAgeButAFirstDeliveryDoesNot(long late) {
        for (long item = 0; item < 20_000; item++) {
            deliver(0, item);
            deliver(1, item);
            if (item != late) {
                deliver(2, item);
            }
        }
        check.observe(0, 1, new NodeLifecycle.Crashed(DiskFate.KEEP));
        deliver(1, late);
        deliver(2, late);

        for (int node : new int[] {0, 1, 2}) {
            assertThatThrownBy(() -> deliver(node, late))
                    .isInstanceOf(InvariantViolation.class)
                    .hasMessageContaining("node " + node + " delivered " + late + " twice");
        }
    }

    private void deliver(int node, long item) {
        check.observe(0, node, new Delivered(item));
    }
}
