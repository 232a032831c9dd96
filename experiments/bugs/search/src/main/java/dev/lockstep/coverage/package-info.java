/**
 * Coverage of an exploration: branches, "sometimes" assertions, message types, option values and fault kinds. A
 * {@link dev.lockstep.coverage.CoverageSummary} describes one run or many. Branches are counted in an
 * {@link dev.lockstep.coverage.InstrumentedProtocol}, a copy of the protocol's classes that only exploration uses.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.coverage;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
