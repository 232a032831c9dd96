/**
 * Broadcast over partial views. Each node knows a few peers, and messages spread by flooding, as rumors, or along a
 * self-repairing tree.
 *
 * <p>{@link dev.lockstep.gossip.broadcast.Overlay} implements HyParView (Leitão, Pereira and Rodrigues, "HyParView: a
 * membership protocol for reliable gossip-based broadcast", DSN 2007). {@link dev.lockstep.gossip.broadcast.Tree}
 * implements Plumtree (same authors, "Epidemic broadcast trees", SRDS 2007).
 * {@link dev.lockstep.gossip.broadcast.BroadcastNode} joins the overlay, maintains its links and forwards messages.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.gossip.broadcast;

import org.jspecify.annotations.NullMarked;
