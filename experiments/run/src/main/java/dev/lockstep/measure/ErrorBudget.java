package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.node.Internal;
import java.util.function.DoubleUnaryOperator;

/**
 * What the requests of the measurement window may cost before a bound is lost, however well the remaining ones do. With at most 1,000
 * requests, {@code latency.p99<5ms} allows 10 that are slower.
 *
 * @param cost maps the latency of a request in milliseconds, which is infinite if it did not succeed, to a cost of at least 0
 */
@Internal
public record ErrorBudget(DoubleUnaryOperator cost, double limit) {

    /** Histograms round a latency by less than this factor. */
    private static final double ROUNDING = 1.002;

    /** Charges the requests of a run, and reports each that ends beyond the limit. One unit is spare, because ranks are rounded. */
    public void watch(ClientMeasure source, Runnable exceeded) {
        source.tracker().addListener(new OperationTracker.Listener() {
            private double spent;

            @Override
            public void ended(long timeNanos, int client, OperationSummary operation) {
                if (source.bounds().measures(operation.startNanos, timeNanos)) {
                    double millis = (timeNanos - operation.startNanos) / ROUNDING / NANOS_PER_MILLI;
                    spent += cost.applyAsDouble(operation.isSuccess() ? millis : Double.POSITIVE_INFINITY);
                    if (spent > limit + 1) {
                        exceeded.run();
                    }
                }
            }

            @Override
            public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {}

            @Override
            public void crashed(long timeNanos, int client) {}
        });
    }
}
