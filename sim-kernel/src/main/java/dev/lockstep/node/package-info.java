/**
 * The contract between a protocol's nodes and their host.
 *
 * <p>A {@link dev.lockstep.node.Node} is a deterministic state machine with three callbacks. All its side effects go
 * through a {@link dev.lockstep.node.NodeContext}, so the same class runs in virtual time, on real threads, and in a
 * unit test that invokes the callbacks directly.
 *
 * <p>What only Lockstep's own nodes need from a host belongs in {@code HostServices}, not in the context. A node that
 * wraps another implements {@code NodeWrapper}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.node;

import org.jspecify.annotations.NullMarked;
