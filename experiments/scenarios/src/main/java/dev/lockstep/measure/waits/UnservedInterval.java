package dev.lockstep.measure.waits;

/** An interval in which a client of a group was starved, unless overload explains it. */
public record UnservedInterval(GroupNodes group, long fromNanos, long untilNanos) {}
