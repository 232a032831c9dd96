package dev.lockstep.workload;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import dev.lockstep.data.UnsetFields;
import dev.lockstep.node.Automatic;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A closed-loop workload. Each client keeps a fixed number of operations in flight. When one completes, with any
 * outcome, the client waits for the think time and invokes the next.
 *
 * @param outstanding the number of operations in flight per client, from 1 to 1,000,000
 * @param thinkTime the time from a completion to the next invocation, sampled each time; negative samples count as 0
 * @param start when clients start invoking operations. With {@code auto}, the load waits for the cluster
 * @param stop when clients stop invoking operations, or null to continue until the run ends
 * @param operations the operation mix, or one of {@code YCSB_A} to {@code YCSB_F}
 * @param joinOver the ramp-up period over which the clients' start times are evenly spread; null to start all clients
 *     at once
 * @param unset internal: whether {@code start} is {@code auto}
 */
public record ClosedLoop(
        int outstanding,
        DurationDistribution thinkTime,
        @Automatic Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Nullable Duration joinOver,
        @Internal UnsetFields unset)
        implements Workload {

    /**
     * Returns the default closed loop: one operation in flight per client, no think time and the default mix, once the
     * cluster serves.
     */
    public static ClosedLoop defaults() {
        return new ClosedLoop(
                1,
                DurationDistribution.constant(Duration.ZERO),
                Duration.ofSeconds(1),
                null,
                OperationMix.defaults(),
                null,
                UnsetFields.automatic(Workloads.START));
    }

    @Internal
    public ClosedLoop {
        if (outstanding < 1 || outstanding > 1_000_000) {
            throw new IllegalArgumentException("outstanding=" + outstanding + " must be between 1 and 1000000");
        }
        Workload.requireWindow(start, stop);
        if (joinOver != null) {
            Quantities.requirePositive("joinOver", joinOver);
        }
    }

    /** Creates a closed loop whose clients all start at once. */
    public ClosedLoop(
            int outstanding,
            DurationDistribution thinkTime,
            Duration start,
            @Nullable Duration stop,
            OperationMix operations) {
        this(outstanding, thinkTime, start, stop, operations, null, UnsetFields.NONE);
    }

    /** Creates a closed loop with a constant think time. */
    public ClosedLoop(
            int outstanding, Duration thinkTime, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(outstanding, DurationDistribution.constant(thinkTime), start, stop, operations);
    }

    /** Returns a copy that starts at the given time of the run, whether or not the cluster serves by then. */
    public ClosedLoop startingAt(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, time, stop, operations, joinOver, UnsetFields.NONE);
    }

    /** Returns a copy that stops invoking operations at the given time of the run. */
    public ClosedLoop until(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, start, time, operations, joinOver, unset);
    }

    /** Returns a copy with the given operation mix, such as {@link Workloads#uniformKeys}. */
    public ClosedLoop withOperations(OperationMix mix) {
        return new ClosedLoop(outstanding, thinkTime, start, stop, mix, joinOver, unset);
    }

    /** Returns a copy in which a client waits for {@code time} between a response and its next operation. */
    public ClosedLoop withThinkTime(Duration time) {
        return withThinkTime(DurationDistribution.constant(time));
    }

    /** Returns a copy with think times sampled from the given distribution. */
    public ClosedLoop withThinkTime(DurationDistribution time) {
        return new ClosedLoop(outstanding, time, start, stop, operations, joinOver, unset);
    }

    /** Returns a copy whose clients start one by one, evenly spread over {@code time}. */
    public ClosedLoop joiningOver(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, start, stop, operations, time, unset);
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
        return false;
    }

    @Override
    public boolean isSteady() {
        return joinOver == null;
    }
}
