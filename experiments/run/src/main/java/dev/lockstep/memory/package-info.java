/**
 * The size of a node's state, field by field, and its trend. The leak check and the memory limit use it in virtual time,
 * and the heap probes on real threads.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.memory;

import org.jspecify.annotations.NullMarked;
