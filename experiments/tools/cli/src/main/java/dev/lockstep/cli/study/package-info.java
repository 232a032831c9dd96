/**
 * Commands that run many scenarios: sweeps, comparisons, benchmarks and searches.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cli.study;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
