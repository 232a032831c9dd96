package dev.lockstep.explore.hunt;

/**
 * The extent of an exhaustive search.
 *
 * @param depth the number of initial messages and timers that were reordered
 * @param isExhausted whether every order that leads to a distinct state was tried
 * @param overtaken if the search is not exhausted, the bound up to which it is complete: every order in which messages
 *     are overtaken at most this many times was tried
 * @param orders the number of orders tried
 */
public record Scope(int depth, boolean isExhausted, int overtaken, long orders) {}
