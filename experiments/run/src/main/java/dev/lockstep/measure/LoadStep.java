package dev.lockstep.measure;

/**
 * The results of one step of a stepped load. An operation belongs to the step in which it was invoked, however late it
 * completed.
 *
 * @param fromSeconds the virtual time at which the step began
 * @param untilSeconds the virtual time at which it ended
 * @param askedPerSecond the offered load
 * @param donePerSecond the rate of operations that succeeded before the run ended
 * @param notDone the number of operations that did not
 * @param latency the latency of the successful operations
 */
public record LoadStep(
        double fromSeconds,
        double untilSeconds,
        double askedPerSecond,
        double donePerSecond,
        long notDone,
        LatencySummary latency) {}
