package dev.lockstep.report;

import dev.lockstep.bench.Recommendation;
import dev.lockstep.node.Internal;

/**
 * What may help a case, with the command that tries it.
 *
 * @param recommendation what may help, and why
 * @param command what a reader types
 */
@Internal
public record Advice(Recommendation recommendation, String command) {}
