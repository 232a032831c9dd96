package dev.lockstep.study.suite;

import dev.lockstep.bench.Recommendation;
import dev.lockstep.node.Internal;

/**
 * A recommendation for a benchmark case, with the command that tries it.
 *
 * @param recommendation the proposed change and its evidence
 * @param command the shell command that applies it
 */
@Internal
public record Advice(Recommendation recommendation, String command) {}
