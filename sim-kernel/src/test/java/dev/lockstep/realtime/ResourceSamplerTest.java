package dev.lockstep.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.host.DiskModel;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ResourceSamplerTest {

    @Tag("ci")
    @Test
    void eachSecondOfARunIsSampled() {
        RealTimeHost[] host = new RealTimeHost[1];
        host[0] = RealTimeHost.builder()
                .sample(sample -> host[0].stop())
                .operations(System::nanoTime)
                .build();
        host[0].addReplica(context -> new PingPong(1, true), DiskModel.INSTANT);
        host[0].addClient(context -> new PingPong(0, false));
        host[0].run(Duration.ofMinutes(5));

        assertThat(host[0].samples()).isNotEmpty();
        ResourceSample first = host[0].samples().get(0);
        assertThat(first.atNanos()).isGreaterThanOrEqualTo(1_000_000_000L);
        assertThat(first.figures())
                .containsKeys(ResourceFigure.REPLICAS_CPU, ResourceFigure.ALLOCATED, ResourceFigure.HEAP_USED);
        Map<ResourceFigure, Double> figures = first.figures();
        assertThat(figures)
                .containsKeys(ResourceFigure.LOCK_WAITS, ResourceFigure.COMPILING)
                .doesNotContainKeys(ResourceFigure.SOCKETS, ResourceFigure.FSYNCS, ResourceFigure.SAFEPOINTS);
        assertThat(figures.get(ResourceFigure.OPERATION_CPU))
                .isEqualTo(figures.getOrDefault(ResourceFigure.PROCESS_CPU, 0.0)
                        * 1e6
                        / figures.getOrDefault(ResourceFigure.OPERATIONS, 0.0));
        assertThat(first.figures().get(ResourceFigure.EVENTS)).isPositive();
        assertThat(first.figures().get(ResourceFigure.REPLICAS_CPU)).isPositive();
    }

    @Test
    void namesOfColumnsSayTheUnit() {
        assertThat(ResourceFigure.PROCESS_CPU.column()).isEqualTo("process_cpu_cores");
        assertThat(ResourceFigure.ALLOCATED.column()).isEqualTo("allocated_mib_per_second");
        assertThat(ResourceFigure.EVENTS.column()).isEqualTo("events_per_second");
        assertThat(ResourceFigure.THREADS.column()).isEqualTo("threads");
    }
}
