/**
 * Measures the replicas: their leaders, lag, failures and changes of members. {@link Quorum} decides which of them can make progress.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.cluster;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
