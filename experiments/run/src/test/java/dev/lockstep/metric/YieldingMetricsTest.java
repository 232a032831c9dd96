package dev.lockstep.metric;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class YieldingMetricsTest {

    /** The names that the manual has always refused to users. The list is closed. */
    private static List<String> reserved() throws IOException {
        return Resources.readLines(
                Resources.getResource(YieldingMetricsTest.class, "reserved-names.txt"), StandardCharsets.UTF_8);
    }

    @Test
    void everyBuiltInMetricYieldsUnlessItsNameIsReserved() throws IOException {
        List<String> reserved = reserved();
        List<Protocol<?>> builtIn =
                Protocols.all().stream().filter(YieldingMetricsTest::isBuiltIn).toList();

        assertThat(builtIn).extracting(Protocol::name).contains("raft", "gossip", "queue");
        for (Protocol<?> protocol : builtIn) {
            MetricRegistry registry =
                    MetricRegistry.of(protocol).with(CommonMetrics.OF_CHURN).with(List.of(CommonMetrics.NODE_FAILURES));
            for (Metric metric : registry.all()) {
                assertThat(YieldingMetrics.yields(metric))
                        .as("%s of %s is among YieldingMetrics.NAMES", metric.name(), protocol.name())
                        .isNotEqualTo(reserved.contains(metric.name()));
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
    void noFurtherNameIsReserved() throws IOException {
        assertThat(reserved())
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
