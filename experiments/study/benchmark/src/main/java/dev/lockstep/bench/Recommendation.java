package dev.lockstep.bench;

import dev.lockstep.bottleneck.Proposal;

/**
 * A change that may bring a case closer to its target.
 *
 * @param name the name of the case
 * @param grade the current grade of the case
 * @param limit a short name for the suspected bottleneck
 * @param evidence the observations that point to the bottleneck
 * @param proposal the change that would confirm it
 */
public record Recommendation(String name, Grade grade, String limit, String evidence, Proposal proposal) {}
