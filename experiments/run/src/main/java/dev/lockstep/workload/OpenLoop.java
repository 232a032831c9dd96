package dev.lockstep.workload;

import dev.lockstep.data.Automatic;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An open-loop workload: operations arrive at a given rate, whether or not earlier ones have completed. Latency is
 * measured from the intended arrival time, which avoids coordinated omission when the system stalls.
 *
 * @param arrivals the arrival process
 * @param rate the offered load in operations per second, divided equally among the clients
 * @param start see {@link Workload#start()}
 * @param stop see {@link Workload#stop()}
 * @param operations the operation mix
 * @param unset internal: whether {@code start} is {@code auto}
 */
public record OpenLoop(
        Arrivals arrivals,
        Rate rate,
        @Automatic Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Internal UnsetFields unset)
        implements Workload {

    /** Returns the default open loop: 1,000 Poisson arrivals per second of the default mix, once the cluster serves. */
    public static OpenLoop defaults() {
        return new OpenLoop(
                Arrivals.POISSON,
                Rate.steady(1_000),
                Duration.ofSeconds(1),
                null,
                OperationMix.defaults(),
                UnsetFields.automatic(Workloads.START));
    }

    @Internal
    public OpenLoop {
        Workload.requireWindow(start, stop);
    }

    /** Creates an open loop that starts at the given time, whether or not the cluster serves by then. */
    public OpenLoop(Arrivals arrivals, Rate rate, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(arrivals, rate, start, stop, operations, UnsetFields.NONE);
    }

    /** Creates an open loop with a constant rate, in operations per second. */
    public OpenLoop(Arrivals arrivals, double rate, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(arrivals, Rate.steady(rate), start, stop, operations);
    }

    /** Returns a copy that starts at the given time of the run, whether or not the cluster serves by then. */
    public OpenLoop startingAt(Duration time) {
        return new OpenLoop(arrivals, rate, time, stop, operations);
    }

    /** Returns a copy that stops invoking operations at the given time of the run. */
    public OpenLoop until(Duration time) {
        return new OpenLoop(arrivals, rate, start, time, operations, unset);
    }

    /** Returns a copy with the given operation mix, such as {@link Workloads#uniformKeys}. */
    public OpenLoop withOperations(OperationMix mix) {
        return new OpenLoop(arrivals, rate, start, stop, mix, unset);
    }

    /** Returns a copy with the given arrival process. */
    public OpenLoop withArrivals(Arrivals process) {
        return new OpenLoop(process, rate, start, stop, operations, unset);
    }

    @Internal
    public OpenLoop withRate(Rate offered) {
        return new OpenLoop(arrivals, offered, start, stop, operations, unset);
    }

    @Internal
    @Override
    public boolean awaitsCluster() {
        return unset.contains(Workloads.START);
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
