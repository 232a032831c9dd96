package dev.lockstep.control;

import dev.lockstep.protocol.Tunable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * What a {@link Controller} observes: the metrics of one interval, and the state of the cluster at its end. Replicas
 * have the ids of the run. Without shared machines, each replica is a machine with the same id.
 */
public interface Window {

    /** Returns the start of the interval, as a time of the run. */
    Duration start();

    /** Returns the end of the interval, which is the current time. */
    Duration end();

    /** Returns the number of operations that clients invoked. */
    long invoked();

    /** Returns the number of operations that clients invoked in one group. */
    long invokedIn(int group);

    /** Returns the number of operations that succeeded, whenever they were invoked. */
    long succeeded();

    /** Returns the number of operations that failed or were abandoned, whenever they were invoked. */
    long failed();

    /** Returns the number of operations in flight at the end. */
    long pending();

    /**
     * Returns the fraction of operations that succeeded within the scenario's {@code deadline}, among those that
     * completed and those in flight for longer than the deadline. It is empty if there are none.
     */
    OptionalDouble successRatio();

    /**
     * Returns a metric of the operations that completed, such as {@code throughput} or {@code latency.p99}, in the
     * metric's unit. It is empty if there was nothing to measure.
     *
     * @throws IllegalArgumentException if windows do not have this metric; the message lists those they have
     */
    OptionalDouble metric(String name);

    /** Returns the number of groups. */
    int groups();

    /** Returns the ids of a group's replicas. */
    List<Integer> replicasOf(int group);

    /** Returns the id of a group's leader, or empty if it has none. */
    OptionalInt leaderOf(int group);

    /** Returns whether a replica's process is running. */
    boolean isUp(int replica);

    /** Returns whether the protocol accepts a transfer of leadership to a replica, which it does not for a witness. */
    boolean mayLead(int replica);

    /** Returns the number of machines. */
    int machines();

    /** Returns the machine of a replica. */
    int machineOf(int replica);

    /** Returns the fraction of a machine's cores that was busy. Empty on real threads. */
    OptionalDouble cpuUtilization(int machine);

    /** Returns the fraction of the time in which a machine's disk was busy. Empty on real threads. */
    OptionalDouble diskUtilization(int machine);

    /** Returns the number of syncs that a machine's replicas started. It is 0 on real threads. */
    default long syncs(int machine) {
        return 0;
    }

    /**
     * Returns the mean latency of those syncs, or the age of the oldest sync that a fault still delays if that is longer.
     * Empty if there is neither, and on real threads.
     */
    default Optional<Duration> syncLatency(int machine) {
        return Optional.empty();
    }

    /**
     * Returns the mean CPU time that a machine took to receive a message of at most 256 bytes, without queueing and
     * handling it. Empty if it received none, and on real threads.
     */
    default Optional<Duration> receiveTime(int machine) {
        return Optional.empty();
    }

    /** Returns the earliest time of a machine's current or next graceful stop, or of its turn in a rolling restart with a health timeout. */
    default Optional<Duration> plannedStop(int machine) {
        return Optional.empty();
    }

    /** Returns the protocol's options that can change without a restart. */
    List<Tunable> liveOptions();

    /**
     * Returns the current value of an option in scenario syntax, such as {@code 64} or {@code 2ms}: the one that a
     * controller has set, or else the scenario's.
     *
     * @param path the path below {@code options}, such as {@code replication.maxBatchEntries}
     * @throws IllegalArgumentException if the protocol has no such option
     */
    String option(String path);

    /** Returns whether {@link Controls#setOption} would accept these values together. The keys are paths. */
    boolean acceptsOptions(Map<String, String> values);

    /** Returns whether clients invoke operations without waiting for earlier ones to complete. */
    boolean isOpenLoop();

    /** Returns the factor by which the workload's rate is currently multiplied; 1 until a controller changes it. */
    double loadFactor();
}
