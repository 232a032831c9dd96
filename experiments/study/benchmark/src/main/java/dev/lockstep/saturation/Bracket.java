package dev.lockstep.saturation;

import dev.lockstep.node.Internal;

/**
 * What an interrupted search knows about a seed.
 *
 * @param rates the highest passing and the lowest failing rate so far
 * @param hasShortRun whether one of them is known only from a short run
 */
@Internal
public record Bracket(SeedSaturation rates, boolean hasShortRun) {}
