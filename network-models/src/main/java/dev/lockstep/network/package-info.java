/**
 * The network model: links, topologies and inter-region latency matrices.
 *
 * <p>A {@link dev.lockstep.network.NetworkConfig} describes the network. A {@link dev.lockstep.network.ModeledNetwork}
 * passes each transmission through a pipeline of stages, each of which models one effect, such as delay or loss.
 * Randomness is keyed by seed, sender, receiver, send time and index among simultaneous sends, so messages affect each
 * other only through shared queues.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.network;

import org.jspecify.annotations.NullMarked;
