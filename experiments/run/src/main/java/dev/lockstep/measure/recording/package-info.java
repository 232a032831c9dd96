/**
 * Passes the requests, messages and gauges of a run to each {@link RunRecorder}, for queries, signals and exports.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.recording;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
