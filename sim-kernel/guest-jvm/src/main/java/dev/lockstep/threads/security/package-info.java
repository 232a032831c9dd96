/**
 * TLS and cryptography that repeat from a seed. The JDK's TLS and key store classes are copied and rewritten like a
 * library, so their locks, clocks, sockets, properties and randomness are the incarnation's. Ciphers, signatures and
 * certificate paths stay the JDK's own, and are given the randomness and the date. Nothing is installed in the JVM.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.threads.security;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
