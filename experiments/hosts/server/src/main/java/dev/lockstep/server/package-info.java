/**
 * The protocol {@code server}, which runs a whole server from its jars, main class and configuration files on simulated
 * threads, sockets and disks. The user writes only a {@link dev.lockstep.server.ServerClient}.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.server;

import org.jspecify.annotations.NullMarked;
