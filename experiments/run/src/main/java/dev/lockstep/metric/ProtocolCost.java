package dev.lockstep.metric;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.ResultRecorder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The metrics of what a protocol's own code costs the JVM in a simulation. A run measures them only on request. */
@Internal
public enum ProtocolCost implements ResultRecorder.Source {
    ALLOCATION_PER_OPERATION(Metric.of(
                    "protocolAllocatedBytesPerOperation",
                    Metric.Unit.BYTES,
                    "Bytes that the protocol's own code allocates per replica and successful operation in a simulation. A deployed"
                            + " replica also allocates for payloads, serialization, sockets and storage.")
            .titled("protocol's allocation per replica (B/op)")
            .absentWhen("no operation succeeded")),
    ALLOCATION_RATE(Metric.number(
                    "protocolAllocatedBytesPerSecond",
                    "Bytes that the protocol's own code allocates per replica and simulated second. A deployed replica also"
                            + " allocates for payloads, serialization, sockets and storage.")
            .titled("protocol's allocation per replica (B/s)")
            .absentWhen("no replica was up")),
    HEAP(Metric.of(
                    "protocolHeapBytes",
                    Metric.Unit.BYTES,
                    "Mean size of the objects that a replica's protocol state refers to at the end of a simulation, with the modeled"
                            + " sizes of values. A deployed replica also has buffers, storage and a JVM.")
            .titled("protocol's heap per replica (B)")
            .absentWhen("no replica is up, or one has more than five million references"));

    @SuppressWarnings("ImmutableEnumChecker") // a metric is immutable
    private final Metric description;

    ProtocolCost(Metric description) {
        this.description = description;
    }

    public Metric metric() {
        return description
                .lowerIsBetter()
                .acrossGroups(Metric.Aggregation.MEAN)
                .revised(1)
                .computedBy(this);
    }

    public static List<Metric> metrics() {
        return Stream.of(values()).map(ProtocolCost::metric).toList();
    }

    public static Optional<Metric> named(String name) {
        return metrics().stream().filter(metric -> metric.name().equals(name)).findFirst();
    }

    @Override
    public Class<? extends ProtocolEvent> type() {
        return ProtocolEvent.class;
    }

    @Override
    public ResultRecorder recorderOf(List<Metric> metrics) {
        return new MetricRecorder(Split.NONE, metrics);
    }
}
