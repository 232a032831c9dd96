/**
 * Runs code that was not written for Lockstep, such as a published library, as a {@link dev.lockstep.node.Node}.
 *
 * <p>A {@link dev.lockstep.hosting.Guest} receives {@link dev.lockstep.hosting.Services} that resemble its production
 * environment: an executor, a clock, a random generator, futures and a disk. They are backed by the node's time,
 * randomness and storage, so the same guest runs in virtual time and on real threads.
 *
 * <pre>{@code
 * Node node = Hosting.node(services -> {
 *     Server server = new Server(services.executor(), services.clock(), services.random("elections"));
 *     return (from, message) -> server.handle(from, message);
 * });
 * }</pre>
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.hosting;

import org.jspecify.annotations.NullMarked;
