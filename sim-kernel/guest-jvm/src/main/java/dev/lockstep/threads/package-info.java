/**
 * Runs an unmodified library that starts threads, sleeps, locks and writes files as a deterministic {@link dev.lockstep.node.Node}.
 *
 * <pre>{@code
 * public Node replica(Options options, Cluster cluster, NodeContext context) {
 *     return GuestProgram.of(Server.class, options, cluster).node();
 * }
 * }</pre>
 *
 * <p>The {@link dev.lockstep.threads.ThreadedGuest} and everything it uses, except the JDK and Lockstep, is loaded again and rewritten.
 * Its threads run one at a time in an order that follows from the seed, its clocks are the node's, its files are on the node's storage,
 * and each incarnation of each node has its own static fields.
 *
 * <p>The subpackages are layers, each of which uses only those before it: {@code substitution}, {@code scheduler}, {@code jdk.rewritten},
 * {@code files}, {@code jdk}, {@code security}, {@code net.guest}, {@code net}, {@code http}, {@code process}, {@code management}, and then
 * {@code loader}, {@code defined} and {@code reflection} together. This package and {@code guest} are on top.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.threads;

import org.jspecify.annotations.NullMarked;
