package dev.lockstep.explore;

/**
 * A step of a replica at which a mutant can branch from its parent run.
 *
 * @param context a hash of the step's type, the type of the replica's previous step, and the replica's situation
 * @param peer the other end of a message, or -1
 * @param isAssertion whether the step satisfied a "sometimes" assertion, whose name is then the context
 */
public record BranchPoint(long context, int node, int peer, long timeNanos, boolean isAssertion) {}
