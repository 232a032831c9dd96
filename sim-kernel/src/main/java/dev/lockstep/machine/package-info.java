/**
 * The parts of a node's machine that both hosts share: storage that loses unsynced writes in a crash, a drifting clock,
 * keys for random values, and traffic counters. The host supplies the time, so they behave the same in virtual and real
 * time. The classes are not thread-safe.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.machine;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
