/**
 * Rumor mongering, as in section 1.4 of Demers et al., "Epidemic algorithms for replicated database maintenance", PODC
 * 1987.
 *
 * <p>An infective node sends a rumor to random peers. After enough contacts with peers that already know it, the node
 * stops (it is removed). {@link dev.lockstep.gossip.rumor.RumorOptions} has a field for each variant in the paper: push
 * or pull, feedback or blind, counter or coin, k, connection limit and hunting.
 *
 * <ul>
 *   <li>{@link dev.lockstep.gossip.rumor.RumorNode} implements the message exchange of a contact.
 *   <li>{@link dev.lockstep.gossip.rumor.HotRumors} tracks the rumors that a node is spreading and decides when to
 *       stop.
 *   <li>{@link dev.lockstep.gossip.PeerChoice} selects peers, and {@link dev.lockstep.gossip.rumor.ConnectionLimiter} limits
 *       connections.
 *   <li>{@link dev.lockstep.gossip.PublishingClient} turns workload operations into rumors.
 * </ul>
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.gossip.rumor;

import org.jspecify.annotations.NullMarked;
