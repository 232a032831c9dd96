/**
 * SWIM membership and failure detection, as in Das, Gupta and Motivala, "SWIM: scalable weakly-consistent
 * infection-style process group membership protocol", DSN 2002 (cited by section), with the extensions of Dadgar,
 * Phillips and Currey, "Lifeguard: local health awareness for more accurate failure detection", DSN-W 2018.
 *
 * <ul>
 *   <li>{@link dev.lockstep.gossip.swim.SwimNode} handles joining and leaving, and connects the other components.
 *   <li>{@link dev.lockstep.gossip.swim.Prober} is the failure detector (§3.1), and
 *       {@link dev.lockstep.gossip.swim.ProbeOrder} its shuffled round-robin order (§4.3).
 *   <li>{@link dev.lockstep.gossip.swim.View} is a member's membership list, with the precedence rules of §4.2.
 *   <li>{@link dev.lockstep.gossip.swim.Suspicions} tracks suspected members until they refute or time out.
 *   <li>{@link dev.lockstep.gossip.swim.Dissemination} piggybacks membership updates (§4.1).
 *   <li>{@link dev.lockstep.gossip.swim.LocalHealth} is Lifeguard's local health multiplier.
 *   <li>{@link dev.lockstep.gossip.swim.PushPull}, {@link dev.lockstep.gossip.swim.TcpExchange} and
 *       {@link dev.lockstep.gossip.swim.EventBroadcast} implement the {@link dev.lockstep.gossip.swim.SwimExtensions}.
 * </ul>
 *
 * <p>A view stores only its differences from the initial membership, so ten thousand members fit in a laptop's memory.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.gossip.swim;

import org.jspecify.annotations.NullMarked;
