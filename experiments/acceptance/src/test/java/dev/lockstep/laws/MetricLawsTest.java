package dev.lockstep.laws;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.laws.MetricLaws.Law;
import dev.lockstep.metric.CommonMetrics;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.ResourceMetrics;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.store.CommandForm;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricLawsTest {

    @Test
    void everyMetricHasALawOrAReasonAndEveryLawNamesMetrics() {
        List<Protocol<?>> builtIn = Protocols.all().stream()
                .filter(protocol -> CommandForm.isBuiltIn(protocol.getClass()))
                .toList();

        assertThat(builtIn)
                .isNotEmpty()
                .allSatisfy(protocol -> assertThat(new MetricLaws(protocol.name()).covered())
                        .as("the metrics of %s in metric-laws.txt", protocol.name())
                        .containsExactlyInAnyOrderElementsOf(MetricRegistry.of(protocol)
                                .with(List.of(CommonMetrics.NODE_FAILURES))
                                .with(CommonMetrics.OF_CHURN)
                                .with(CommonMetrics.OF_HEAP)
                                .with(CommonMetrics.OF_SCALING)
                                .with(CommonMetrics.OF_HISTORY)
                                .with(ResourceMetrics.REGISTERED)
                                .names()));
    }

    @Test
    void everyMetricDeclaresItsInvariance() {
        assertThat(Protocols.all().stream()
                        .flatMap(protocol -> new MetricLaws(protocol.name()).covered().stream())
                        .distinct()
                        .filter(metric -> Change.declaredBy(metric).isEmpty()))
                .as("missing from metric-invariance.txt")
                .isEmpty();
    }

    @Test
    void aLawDetectsValuesThatViolateIt() {
        assertThat(new Law("2 * a + 1", "=", "7").violation(name -> 3)).isEmpty();
        assertThat(new Law("a", "=", "3.001").violation(name -> 3)).isPresent();
        assertThat(new Law("a", "~", "3.001").violation(name -> 3)).isEmpty();
        assertThat(new Law("a", "~", "3.1").violation(name -> 3)).isPresent();
        assertThat(new Law("a", "<=", "4").violation(name -> 3)).isEmpty();
        assertThat(new Law("a", "<=", "2").violation(name -> 3)).isPresent();
    }
}
