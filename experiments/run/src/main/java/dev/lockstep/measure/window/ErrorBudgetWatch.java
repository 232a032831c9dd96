package dev.lockstep.measure.window;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.OperationSummary;
import dev.lockstep.measure.OperationTracker;
import dev.lockstep.measure.latency.ErrorBudget;

/** Charges the requests of the measurement window to an {@link ErrorBudget}. */
public final class ErrorBudgetWatch implements OperationTracker.Listener {

    /** Histograms round a latency by less than this factor. */
    private static final double ROUNDING = 1.002;

    private final ErrorBudget budget;
    private final ClientMeasure source;
    private final Runnable exceeded;
    private double spent;

    private ErrorBudgetWatch(ErrorBudget budget, ClientMeasure source, Runnable exceeded) {
        this.budget = budget;
        this.source = source;
        this.exceeded = exceeded;
    }

    /** Reports each request of a run that ends beyond the limit. One unit is spare, because ranks are rounded. */
    public static void start(ErrorBudget budget, ClientMeasure source, Runnable exceeded) {
        source.tracker().addListener(new ErrorBudgetWatch(budget, source, exceeded));
    }

    @Override
    public void ended(long timeNanos, int client, OperationSummary operation) {
        if (source.bounds().measures(operation.startNanos, timeNanos)) {
            double millis = (timeNanos - operation.startNanos) / ROUNDING / NANOS_PER_MILLI;
            spent += budget.cost().applyAsDouble(operation.isSuccess() ? millis : Double.POSITIVE_INFINITY);
            if (spent > budget.limit() + 1) {
                exceeded.run();
            }
        }
    }

    @Override
    public void invoked(long timeNanos, int client, long operationId, boolean isReadOnly) {}

    @Override
    public void crashed(long timeNanos, int client) {}
}
