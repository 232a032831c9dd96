package dev.lockstep.workload;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.Quantities;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Each client keeps a number of operations under way and invokes the next one a think time after one has completed, in
 * whatever way it did.
 *
 * @param outstanding operations under way per client, from 1 to 1,000,000
 * @param thinkTime from a completion to the next invocation; drawn anew each time, below 0 counts as 0
 * @param start see {@link Workload#start()}
 * @param stop see {@link Workload#stop()}
 * @param operations what the clients ask for
 * @param joinOver the clients begin one after the other, evenly over this time; null if all begin at the start
 */
public record ClosedLoop(
        int outstanding,
        DurationDistribution thinkTime,
        Duration start,
        @Nullable Duration stop,
        OperationMix operations,
        @Nullable Duration joinOver)
        implements Workload {

    /** One operation of the default mix at a time without a pause, from one second on. */
    public static ClosedLoop defaults() {
        return new ClosedLoop(1, Duration.ZERO, Duration.ofSeconds(1), null, OperationMix.defaults());
    }

    /** Checks the number and the window. */
    public ClosedLoop {
        if (outstanding < 1 || outstanding > 1_000_000) {
            throw new IllegalArgumentException("outstanding=" + outstanding + " must be between 1 and 1000000");
        }
        Workload.requireWindow(start, stop);
        if (joinOver != null) {
            Quantities.requirePositive("joinOver", joinOver);
        }
    }

    /** A closed loop whose clients all begin at the start. */
    public ClosedLoop(
            int outstanding,
            DurationDistribution thinkTime,
            Duration start,
            @Nullable Duration stop,
            OperationMix operations) {
        this(outstanding, thinkTime, start, stop, operations, null);
    }

    /** A closed loop whose clients always think as long. */
    public ClosedLoop(
            int outstanding, Duration thinkTime, Duration start, @Nullable Duration stop, OperationMix operations) {
        this(outstanding, DurationDistribution.constant(thinkTime), start, stop, operations);
    }

    /** A copy that starts at this time of the run. */
    public ClosedLoop startingAt(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, time, stop, operations, joinOver);
    }

    /** A copy that invokes no operations from this time of the run on. */
    public ClosedLoop until(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, start, time, operations, joinOver);
    }

    /** A copy with other operations, such as {@link Workloads#uniformKeys}. */
    public ClosedLoop withOperations(OperationMix mix) {
        return new ClosedLoop(outstanding, thinkTime, start, stop, mix, joinOver);
    }

    /** A copy in which a client waits this long between a response and its next operation. */
    public ClosedLoop withThinkTime(Duration time) {
        return withThinkTime(DurationDistribution.constant(time));
    }

    /** A copy with random think times. */
    public ClosedLoop withThinkTime(DurationDistribution time) {
        return new ClosedLoop(outstanding, time, start, stop, operations, joinOver);
    }

    /** A copy whose clients start one by one, evenly spread over this time. */
    public ClosedLoop joiningOver(Duration time) {
        return new ClosedLoop(outstanding, thinkTime, start, stop, operations, time);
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
