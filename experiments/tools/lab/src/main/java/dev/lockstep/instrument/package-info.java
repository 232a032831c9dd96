/**
 * Adds branch counters to a copy of a protocol's classes. {@link dev.lockstep.instrument.BytecodeInstrumenter} finds the code
 * that nodes can call, numbers its branches, and loads the rewritten classes in a class loader of their own.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.instrument;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
