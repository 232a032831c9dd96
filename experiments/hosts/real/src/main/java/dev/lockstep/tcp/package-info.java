/**
 * A transport over loopback TCP sockets for runs on real threads. The entry point is
 * {@link dev.lockstep.tcp.TcpTransport}.
 *
 * <p>A connection starts with a {@code Handshake}, followed by frames. A frame contains a header, the message as
 * serialized by {@link dev.lockstep.coding.ObjectCoder}, and padding up to its modeled size.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.tcp;

import org.jspecify.annotations.NullMarked;
