package dev.lockstep.workload;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An open-loop workload: operations arrive at a given rate, whether or not earlier ones have completed. Latency is
 * measured from the intended arrival time, which avoids coordinated omission when the system stalls.
 *
 * @param arrivals the arrival process
 * @param rate the offered load in operations per second, divided equally among the clients. Default: that of the
 *     default workload
 * @param start when clients start invoking operations. With {@code auto}, the load waits for the cluster
 * @param stop when clients stop invoking operations, or null to continue until the run ends
 * @param operations the operation mix, or one of {@code YCSB_A} to {@code YCSB_F}
 * @param gaps the distribution of the time between consecutive arrivals of all clients together, scaled so that the mean
 *     load is {@code rate}; it replaces the exponential gaps of Poisson arrivals. Null leaves the gaps to {@code arrivals}
 * @param unset internal: whether {@code start} is {@code auto}
 */
public record OpenLoop(
        Arrivals arrivals,
        Rate rate,
        @Automatic Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Nullable DurationDistribution gaps,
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
                null,
                UnsetFields.automatic(Workloads.START));
    }

    @Internal
    public OpenLoop {
        Workload.requireWindow(start, stop);
        if (gaps != null) {
            GapSequence.requireMean(gaps);
            if (arrivals == Arrivals.CONSTANT) {
                throw new IllegalArgumentException(
                        "gaps must not be set with arrivals=CONSTANT; set arrivals=POISSON, whose gaps it replaces");
            }
        }
    }

    /** Creates an open loop that starts at the given time, whether or not the cluster serves by then. */
    public OpenLoop(Arrivals arrivals, Rate rate, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(arrivals, rate, start, stop, operations, null, UnsetFields.NONE);
    }

    /** Creates an open loop with a constant rate, in operations per second. */
    public OpenLoop(Arrivals arrivals, double rate, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(arrivals, Rate.steady(rate), start, stop, operations);
    }

    /** Returns a copy that starts at the given time of the run, whether or not the cluster serves by then. */
    public OpenLoop startingAt(Duration time) {
        return new OpenLoop(arrivals, rate, time, stop, operations, gaps, UnsetFields.NONE);
    }

    /** Returns a copy that stops invoking operations at the given time of the run. */
    public OpenLoop until(Duration time) {
        return new OpenLoop(arrivals, rate, start, time, operations, gaps, unset);
    }

    /** Returns a copy with the given operation mix, such as {@link Workloads#uniformKeys}. */
    public OpenLoop withOperations(OperationMix mix) {
        return new OpenLoop(arrivals, rate, start, stop, mix, gaps, unset);
    }

    /** Returns a copy with the given arrival process, and without {@link #gaps}. */
    public OpenLoop withArrivals(Arrivals process) {
        return new OpenLoop(process, rate, start, stop, operations, null, unset);
    }

    /**
     * Returns a copy with the same rate, whose {@link #gaps} have the shape of the given distribution.
     *
     * @throws IllegalArgumentException unless its mean is positive and finite
     */
    public OpenLoop withGaps(DurationDistribution distribution) {
        return new OpenLoop(Arrivals.POISSON, rate, start, stop, operations, distribution, unset);
    }

    @Internal
    public OpenLoop withRate(Rate offered) {
        return new OpenLoop(arrivals, offered, start, stop, operations, gaps, unset);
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
        List<String> notes = new ArrayList<>(Ycsb.notes(operations));
        if (gaps != null && rate instanceof Rate.Steady steady) {
            GapSequence.scalingNote(gaps, steady.perSecond()).ifPresent(notes::add);
        }
        return notes;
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
