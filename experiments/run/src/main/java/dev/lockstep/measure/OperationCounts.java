package dev.lockstep.measure;

/**
 * The operation counts of a run, by outcome.
 *
 * @param invoked all operations
 * @param succeeded operations that took effect and returned a response
 * @param failed operations that did not take effect
 * @param abandoned operations that their client gave up on, which may or may not have taken effect
 * @param pending operations that were still in flight when the run ended
 */
public record OperationCounts(long invoked, long succeeded, long failed, long abandoned, long pending) {}
