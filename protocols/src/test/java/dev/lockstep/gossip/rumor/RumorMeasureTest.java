package dev.lockstep.gossip.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RumorMeasureTest {

    @ParameterizedTest
    @CsvSource({"0, 3.5", "10, 2.5"})
    void aRumorIsChargedOnlyForTheMessagesOfNodesAtWhichItIsHot(long injectedNanos, double copies) {
        RumorMeasure measure = new RumorMeasure(RumorOptions.DEFAULTS, new Cluster(2, 0));
        measure.restrictTo(startNanos -> startNanos == injectedNanos);
        measure.observe(0, 0, new RumorEvent.Delivered(1, 0));
        measure.observe(1, 0, new RumorEvent.Told(1)); // the first rumor
        measure.observe(2, 1, new RumorEvent.Delivered(1, 0));
        measure.observe(10, 1, new RumorEvent.Delivered(2, 0));
        measure.observe(11, 0, new RumorEvent.Told(1)); // the first
        measure.observe(12, 1, new RumorEvent.Told(2)); // both
        measure.observe(13, 1, new RumorEvent.Told(1)); // half of each
        measure.observe(14, 0, new RumorEvent.InterestLost(1));
        measure.observe(14, 1, new RumorEvent.InterestLost(1));
        measure.observe(15, 1, new RumorEvent.Told(1)); // the second

        Map<String, Double> values = new TreeMap<>();
        measure.report(100, (name, value) -> values.put(name, value.doubleValue()));
        assertThat(values).containsEntry("trafficPerNode", copies / 2);
    }
}
