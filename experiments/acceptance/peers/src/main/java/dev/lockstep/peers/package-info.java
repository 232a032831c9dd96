/**
 * A benchmark, for contributors, that compares the CPU cost of Lockstep's Raft with Kafka's Raft simulation and with a
 * minimal loop as a lower bound. It is built only with the {@code bench} profile. Start at
 * {@link dev.lockstep.peers.PeerBenchmark}.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.peers;

import org.jspecify.annotations.NullMarked;
