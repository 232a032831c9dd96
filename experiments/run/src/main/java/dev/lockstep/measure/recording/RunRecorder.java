package dev.lockstep.measure.recording;

import dev.lockstep.measure.window.ObservedPeriod;
import dev.lockstep.measure.window.WindowBounds;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Receives the requests, events and messages of one run, once each and on one thread, without changing the run. An exception stops
 * the run, and is thrown to the caller that executes it. It is never a violation.
 */
@Internal
public interface RunRecorder {
    /**
     * What is known before the run.
     *
     * @param endNanos when the run is planned to end
     * @param warmUpNanos earlier requests do not count even if the measurement window stays empty
     * @param observed the scenario's {@code window}, or else the whole run
     * @param mayEmit false for the event types of other protocols
     * @param reach creates a gauge, to which the recorder must pass the events
     * @param deliveries creates such a gauge, which passes each pair of an item and a node to a listener
     * @param roles creates a tracker, to which the recorder must pass the events
     */
    record Start(
            String scenario,
            long seed,
            Cluster cluster,
            Topology topology,
            long endNanos,
            long warmUpNanos,
            WindowBounds bounds,
            ObservedPeriod observed,
            Predicate<Class<?>> mayEmit,
            Supplier<ReachGauge> reach,
            Function<SpreadMeasure.PairListener, ReachGauge> deliveries,
            Supplier<NodeRoles> roles) {}

    boolean needsEvents();

    boolean needsMessages();

    /** Returns whether the recorder needs {@link #costs}, which only a simulation has. It then needs the events too. */
    default boolean needsCosts() {
        return false;
    }

    default boolean needsSimulation() {
        return needsMessages() || needsCosts();
    }

    /** Returns the listener for the costs of the replicas, after {@link #begin}. */
    default Optional<CostListener> costs() {
        return Optional.empty();
    }

    /** Returns whether requests and the kinds and sizes of messages are all that it reads, so that a log can replace the run. */
    default boolean readsOnlyTraffic() {
        return false;
    }

    void begin(Start start);

    /** Offers the counters of a simulation, after {@link #begin}. */
    default void watch(UsageGauge.Source gauges) {}

    /** Returns when the simulation must next pause and call {@link #sample}. */
    default long nextSampleNanos() {
        return Long.MAX_VALUE;
    }

    default void sample(long nowNanos) {}

    /** Announces a request, which is later passed to {@link #request}. */
    default void invoked(long timeNanos) {}

    void request(RecordedRequest request);

    void event(long timeNanos, int node, ProtocolEvent event);

    void sent(long timeNanos, int node, int to, Message message);

    /**
     * Ends the recording, also after a violation.
     *
     * @param windowFromNanos the start of the period that the run's metrics describe
     */
    void end(long endNanos, long windowFromNanos);
}
