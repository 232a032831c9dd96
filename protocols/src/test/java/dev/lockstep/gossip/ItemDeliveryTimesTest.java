package dev.lockstep.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.protocol.LowerBound;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class ItemDeliveryTimesTest {
    private static final long SECOND = 1_000_000_000;

    private final ItemDeliveryTimes times = new ItemDeliveryTimes(5) {};

    private record Delivered(long item) implements Delivery {}

    @Test
    void aLaterCrashOfAMissedNodeDoesNotRaiseTheReach() {
        for (int node = 0; node < 4; node++) {
            times.observe(node * SECOND, node, new Delivered(7));
        }
        assertThat(report(4))
                .containsEntry("deliveryP50Seconds", bucketOf(2))
                .containsEntry("deliveryP99Seconds", LowerBound.when(true, 4.0))
                .containsEntry("reachedShare", 0.75);
        times.observe(5 * SECOND, 4, new NodeLifecycle.Crashed(DiskFate.WIPE));
        times.observe(6 * SECOND, 4, new Delivered(7));
        assertThat(report(9))
                .containsEntry("deliveryP99Seconds", LowerBound.when(true, bucketOf(5)))
                .containsEntry("reachedShare", 0.75);
    }

    @Test
    void aNodeThatCrashesWhileAnItemSpreadsIsLeftOut() {
        times.observe(0, 0, new Delivered(7));
        times.observe(1, 4, new NodeLifecycle.Crashed(DiskFate.WIPE));
        for (int node = 1; node < 4; node++) {
            times.observe(node * SECOND, node, new Delivered(7));
        }
        assertThat(report(4)).containsEntry("reachedShare", 1.0);
    }

    @Test
    void aLowerBoundHoldsIfTheYoungItemsFinishSoon() {
        times.observe(0, 0, new Delivered(0));
        for (int item = 1; item <= 3; item++) {
            times.observe(7 * SECOND, 0, new Delivered(item));
        }
        assertThat(report(8)).containsEntry("deliveryP50Seconds", LowerBound.when(true, bucketOf(1)));

        for (int item = 1; item <= 3; item++) {
            for (int node = 1; node < 5; node++) {
                times.observe(9 * SECOND, node, new Delivered(item));
            }
        }

        assertThat(report(10)).containsEntry("deliveryP50Seconds", bucketOf(2));
    }

    @Test
    void sampledItemsWeighAsMuchAsEarlierOnes() {
        for (int item = 0; item < 100_000; item++) {
            for (int node = 0; node < (item < 25_000 ? 5 : 1); node++) {
                times.observe(item, node, new Delivered(item));
            }
        }
        assertThat(times.reachedShare()).isBetween(0.24, 0.26);
    }

    private Map<String, Number> report(int seconds) {
        Map<String, Number> values = new TreeMap<>();
        times.report(seconds * SECOND, values::put);
        return values;
    }

    /** Returns the highest age that is equal to this one in three significant digits. */
    private static double bucketOf(int seconds) {
        return new Histogram(3).highestEquivalentValue(seconds * SECOND) / 1e9;
    }
}
