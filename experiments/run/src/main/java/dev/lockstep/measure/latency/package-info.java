/**
 * Records latencies, and computes their statistics, also where some requests were never served.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.latency;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
