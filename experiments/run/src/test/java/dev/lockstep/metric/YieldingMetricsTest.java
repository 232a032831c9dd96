package dev.lockstep.metric;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import java.util.List;
import org.junit.jupiter.api.Test;

class YieldingMetricsTest {

    @Test
    void everyBuiltInMetricYieldsUnlessItsNameIsReserved() {
        List<Protocol<?>> builtIn =
                Protocols.all().stream().filter(YieldingMetricsTest::isBuiltIn).toList();

        assertThat(builtIn).extracting(Protocol::name).contains("raft", "gossip", "queue");
        for (Protocol<?> protocol : builtIn) {
            MetricRegistry registry =
                    MetricRegistry.of(protocol).with(CommonMetrics.OF_CHURN).with(List.of(CommonMetrics.NODE_FAILURES));
            for (Metric metric : registry.all()) {
                assertThat(YieldingMetrics.yields(metric))
                        .as("%s of %s yields", metric.name(), protocol.name())
                        .isNotEqualTo(ReservedNames.ALL.contains(metric.name()));
            }
        }
    }

    private static boolean isBuiltIn(Protocol<?> protocol) {
        return !locationOf(protocol.getClass()).equals(locationOf(YieldingMetricsTest.class));
    }

    private static String locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }

    @Test
    void noFurtherNameIsReserved() {
        assertThat(ReservedNames.ALL)
                .as("a program may already use the name of a new metric")
                .hasSize(316);
        assertThat(YieldingMetrics.names())
                .contains("diskBytes", "churnCrashes", "churnDownShare", "offlineWrites", "overlayParts");
    }

    @Test
    void aMetricOfTheUsersNeverYields() {
        assertThat(YieldingMetrics.yields(Metric.count("diskBytes", "Another definition.")))
                .isFalse();
        assertThat(YieldingMetrics.yields(Metric.count("bananas", "Unknown to Lockstep.")))
                .isFalse();
    }
}
