/**
 * Messages of runs on real threads as bytes on loopback sockets. {@link dev.lockstep.tcp.TcpTransport} is the door; whoever does not
 * use it needs neither Netty nor Kryo.
 *
 * <p>A connection begins with a {@code Greeting}, then come frames: length, sender, receiver, time of arrival, and
 * the message as {@link dev.lockstep.coding.ObjectCoder} writes it.
 *
 * <p>Its types are for users.
 */
@NullMarked
package dev.lockstep.tcp;

import org.jspecify.annotations.NullMarked;
