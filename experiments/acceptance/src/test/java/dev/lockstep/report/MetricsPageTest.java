package dev.lockstep.report;

import static dev.lockstep.manual.GeneratedFile.assertPageIsCurrent;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.store.CommandForm;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MetricsPageTest {

    @Test
    void theReferencePagesMatchTheRegistry() {
        Map<Boolean, String> sections = MetricTables.of(builtIn()).stream()
                .collect(partitioningBy(section -> section.startsWith("\n## Real threads"), joining()));

        assertPageIsCurrent(
                "metric-list",
                "List of metrics",
                "[Metrics](metrics.md) explains the names. Runs in real time have [further metrics](real-metric-list.md).\n"
                        + sections.get(false));
        assertPageIsCurrent(
                "real-metric-list",
                "Metrics of real runs",
                "A run in [real time](real-threads.md) has these in addition to the [common metrics](metric-list.md).\n"
                        + sections.get(true));
    }

    @Test
    void thePagesHaveEveryNameAndAlias() {
        assertThat(String.join("", MetricTables.of(builtIn())))
                .contains(builtInMetrics()
                        .flatMap(metric -> Stream.concat(Stream.of(metric.name()), metric.aliases().stream()))
                        .map(name -> "`" + name + "`")
                        .toList());
    }

    @Test
    void everyBuiltInMetricHasADirection() {
        assertThat(builtInMetrics()).noneMatch(metric -> metric.direction() == Metric.Direction.UNKNOWN);
    }

    private static Stream<Metric> builtInMetrics() {
        return builtIn().scopes().stream().flatMap(scope -> scope.metrics().stream());
    }

    private static MetricReference builtIn() {
        return new MetricReference(Protocols.all().stream()
                .filter(protocol -> CommandForm.isBuiltIn(protocol.getClass()))
                .filter(protocol -> !MetricRegistry.of(protocol).specific().isEmpty())
                .toList());
    }
}
