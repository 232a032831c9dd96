package dev.lockstep.workload;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Operations arrive at a given rate, whether or not earlier ones are done. Latency counts from the intended arrival, so
 * a system that stalls is charged for all who would have come meanwhile.
 *
 * @param arrivals the spacing
 * @param rate operations per second over all clients, each of which has an equal share
 * @param start see {@link Workload#start()}
 * @param stop see {@link Workload#stop()}
 * @param operations what the clients ask for
 */
public record OpenLoop(
        Arrivals arrivals,
        Rate rate,
        Duration start,
        @Nullable Duration stop,
        OperationMix operations) implements Workload {

    /** Poisson arrivals of the default mix, 1,000 per second, from one second on. */
    public static OpenLoop defaults() {
        return new OpenLoop(Arrivals.POISSON, 1_000, Duration.ofSeconds(1), null, OperationMix.defaults());
    }

    /** Checks the window. */
    public OpenLoop {
        Workload.requireWindow(start, stop);
    }

    /** An open loop whose rate stays the same. */
    public OpenLoop(Arrivals arrivals, double rate, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(arrivals, Rate.steady(rate), start, stop, operations);
    }

    /** A copy that starts at this time of the run. */
    public OpenLoop startingAt(Duration time) {
        return new OpenLoop(arrivals, rate, time, stop, operations);
    }

    /** A copy that invokes no operations from this time of the run on. */
    public OpenLoop until(Duration time) {
        return new OpenLoop(arrivals, rate, start, time, operations);
    }

    /** A copy with other operations, such as {@link Workloads#uniformKeys}. */
    public OpenLoop withOperations(OperationMix mix) {
        return new OpenLoop(arrivals, rate, start, stop, mix);
    }

    /** A copy with another arrival process. */
    public OpenLoop withArrivals(Arrivals process) {
        return new OpenLoop(process, rate, start, stop, operations);
    }

    @Override
    public void requireGroups(int groups) {
        operations.requireGroups(groups);
    }

    @Override
    public List<String> notes(Duration runTime) {
        return Ycsb.notes(operations);
    }

    @Override
    public boolean isOpen() {
        return true;
    }

    @Override
    public boolean isSteady() {
        return rate instanceof Rate.Steady;
    }
}
