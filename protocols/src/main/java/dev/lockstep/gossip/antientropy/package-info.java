/**
 * Anti-entropy, as in sections 1.3 and 2 of Demers et al., "Epidemic algorithms for replicated database maintenance",
 * PODC 1987. Replicas of a map accept writes independently and converge by reconciling with random peers.
 *
 * <ul>
 *   <li>{@link dev.lockstep.gossip.antientropy.AntiEntropyNode} starts one exchange per period and serves clients from
 *       its local state.
 *   <li>{@link dev.lockstep.gossip.antientropy.ReplicaMap} stores the newest version of each key, with death
 *       certificates for deleted keys.
 *   <li>{@link dev.lockstep.gossip.antientropy.Certificates} configures how long death certificates stay active and
 *       dormant.
 *   <li>{@link dev.lockstep.gossip.antientropy.Exchange} compares two {@link dev.lockstep.gossip.antientropy.HashTree}s
 *       from the root down to the keys that differ, so its cost grows with the size of the difference.
 *   <li>{@link dev.lockstep.gossip.antientropy.EntryLog} keeps the map through a restart.
 * </ul>
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.gossip.antientropy;

import org.jspecify.annotations.NullMarked;
